import { type RefObject, useLayoutEffect, useState } from 'react';

/**
 * Tracks the width or height of an element in whole CSS pixels. Returns null before
 * the first measurement, as on the server, and 0 if the element has never been displayed.
 */
export function useElementSize(
  ref: RefObject<HTMLElement | null>,
  dimension: 'clientWidth' | 'clientHeight',
): number | null {
  const [size, setSize] = useState<number | null>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = () => {
      const pixels = element[dimension];
      // A hidden element has no size, so keep the previous one.
      setSize((previous) => (pixels > 0 ? pixels : (previous ?? 0)));
    };
    // Measure before the first paint, so that nothing is drawn at the wrong size.
    measure();
    if (typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref, dimension]);
  return size;
}
