/** How wide or high the page lets a part of a figure be, in whole CSS pixels: null until it is measured, as on a server. */

import { type RefObject, useState } from 'react';
import { useBrowserLayout } from './timeline/tape/use-painted';

/** `least`: a picture that has less room is scaled, so that nothing has to overlap. 0 where it isn't shown. */
export function useMeasured(
  box: RefObject<HTMLElement | null>,
  side: 'clientWidth' | 'clientHeight',
  least = 1,
): number | null {
  const [size, setSize] = useState<number | null>(null);
  useBrowserLayout(() => {
    const element = box.current;
    if (!element) return;
    const measure = () => {
      const measured = element[side];
      // What is not shown has no size; it keeps the one it had.
      setSize((before) => (measured > 0 ? Math.max(least, measured) : (before ?? 0)));
    };
    // At once, so that nothing is painted in a size that it doesn't have.
    measure();
    if (typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [box, side, least]);
  return size;
}
