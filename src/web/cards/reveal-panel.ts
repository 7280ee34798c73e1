/** Brings what matters in a brief's or a dare's panel into the window, because their layouts differ in height. */
export function revealPanel(panel: HTMLElement): void {
  const find = (part: string) => panel.querySelector(`[data-part=${part}]`);
  if (panel.offsetHeight <= innerHeight) return panel.scrollIntoView({ block: 'nearest' });
  if (find('choices')) return panel.scrollIntoView({ block: 'end' });
  (find('board') ?? panel).scrollIntoView();
  // Where not everything fits, a question or a running replay takes the room of the goal.
  if (find('reason-question')) find('controls')?.scrollIntoView({ block: 'nearest' });
  else if (!find('headline')) find('design-stage')?.scrollIntoView({ block: 'nearest' });
}
