import { type RefObject, useEffect, useState } from 'react';

/**
 * Returns true once an element has been on screen, so that its code can be loaded then.
 * @param rootMargin Extends the window, in the syntax of `IntersectionObserver`.
 */
export function useHasBeenVisible(ref: RefObject<Element | null>, rootMargin = '0px'): boolean {
  const [hasBeenVisible, setHasBeenVisible] = useState(false);
  useEffect(() => {
    const element = ref.current;
    if (!element || hasBeenVisible) return;
    if (typeof IntersectionObserver === 'undefined') return setHasBeenVisible(true);
    const observer = new IntersectionObserver(
      (entries) => {
        if (entries.some(({ isIntersecting }) => isIntersecting)) setHasBeenVisible(true);
      },
      { rootMargin },
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref, rootMargin, hasBeenVisible]);
  return hasBeenVisible;
}
