/** Keeps the text below a quiz still while the quiz loads, so that Next never moves from under the pointer. */

import { type RefObject, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';

/** Makes up for a change of height above the window, where the browser doesn't, as in Safari. */
function useScrollAnchor(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const quiz = ref.current;
    if (!quiz || CSS.supports('overflow-anchor', 'auto')) return;
    let lastHeight = quiz.getBoundingClientRect().height;
    const observer = new ResizeObserver(() => {
      const { top, height } = quiz.getBoundingClientRect();
      if (top + lastHeight < 0) scrollBy(0, height - lastHeight);
      lastHeight = height;
    });
    observer.observe(quiz);
    return () => observer.disconnect();
  }, [ref]);
}

/**
 * Tracks whether the quiz still has the room that the prerendered page gave it.
 * @param isResult Whether the quiz shows its result, which needs less room and gives the rest up.
 */
export function useReservedRoom(ref: RefObject<HTMLElement | null>, isResult: boolean) {
  const [isReserved, setIsReserved] = useState(true);
  useScrollAnchor(ref);
  useEffect(() => {
    const quiz = ref.current;
    if (!quiz || !isReserved || !isResult) return;
    // React can't flush within an effect.
    const frame = requestAnimationFrame(() => {
      const { bottom } = quiz.getBoundingClientRect();
      const next = document.querySelector('main a[rel=next]')?.getBoundingClientRect();
      flushSync(() => setIsReserved(false));
      if (bottom >= 0 && next && next.top < innerHeight)
        scrollBy(0, quiz.getBoundingClientRect().bottom - bottom);
    });
    return () => cancelAnimationFrame(frame);
  }, [ref, isReserved, isResult]);
  return { isReserved, release: () => setIsReserved(false) };
}
