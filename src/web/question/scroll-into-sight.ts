/** Scrolls as little as possible to show a part of a question, unless the learner has scrolled away from its panel. */
export function scrollIntoSight(part: Element | null): void {
  const panel = part?.closest('[data-part=panel]')?.getBoundingClientRect();
  if (!part || !panel || panel.bottom < innerHeight / 4 || panel.top > (innerHeight * 3) / 4) return;
  part.scrollIntoView({
    block: part.clientHeight > innerHeight ? 'start' : 'nearest',
    behavior: matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth',
  });
}
