import { useLayoutEffect } from 'react';

/**
 * Tells a page while the run of a saved answer is still playing, so that the page can hide the answer's mark.
 * It does so before the browser paints.
 */
export function usePendingResult(
  isPending: boolean,
  onChange: ((isPending: boolean) => void) | undefined,
): void {
  useLayoutEffect(() => {
    if (!isPending) return;
    onChange?.(true);
    return () => onChange?.(false);
  }, [isPending, onChange]);
}
