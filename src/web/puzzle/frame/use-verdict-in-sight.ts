import { type RefObject, useEffect, useEffectEvent, useRef } from 'react';

/** Scrolls as little as possible to show a panel's verdict, and its reason if both fit. */
function revealVerdict(panel: Element): void {
  const headline = panel.querySelector('[data-part=headline]');
  // In a higher window, the learner has chosen to scroll it away, and a slider must stay under the finger.
  if (!headline || !matchMedia('(height < 32rem)').matches) return;
  const { top, bottom } = headline.getBoundingClientRect();
  if (top >= 0 && bottom <= innerHeight) return;
  for (const part of [panel.querySelector('[data-part=feedback]'), headline])
    part?.scrollIntoView({ block: 'nearest' });
}

/**
 * Brings a new verdict into a low window, if the learner's last action was in this panel. The page never moves under a
 * held pointer, or once the learner has scrolled on.
 * @param verdict Its words, or undefined while there is none.
 */
export function useVerdictInSight(ref: RefObject<HTMLElement | null>, verdict: string | undefined): void {
  /** Where the page stood at that action. */
  const actionScrollY = useRef<number | null>(null);
  const isPending = useRef(false);
  const reveal = useEffectEvent(() => {
    if (!isPending.current || actionScrollY.current === null || !ref.current) return;
    isPending.current = false;
    const { top, bottom } = ref.current.getBoundingClientRect();
    // A panel may also have scrolled the page itself.
    const isCentred = top < innerHeight / 2 && bottom > innerHeight / 2;
    if (actionScrollY.current === scrollY || isCentred) revealVerdict(ref.current);
  });

  useEffect(() => {
    isPending.current = verdict !== undefined;
    reveal();
  }, [verdict]);

  useEffect(() => {
    const controller = new AbortController();
    const options = { capture: true, passive: true, signal: controller.signal };
    const startAction = () => {
      actionScrollY.current = null;
      isPending.current = false;
    };
    const endAction = () => {
      actionScrollY.current = scrollY;
      requestAnimationFrame(() => reveal());
    };
    for (const type of ['pointerdown', 'keydown', 'wheel']) addEventListener(type, startAction, options);
    for (const type of ['pointerup', 'keydown', 'click', 'change'])
      ref.current?.addEventListener(type, endAction, options);
    return () => controller.abort();
  }, [ref]);
}
