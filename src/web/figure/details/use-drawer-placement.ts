import type { RefObject } from 'react';
import { useElementSize } from '../use-element-size';
import { useIsPhone } from '../use-is-phone';

/** The narrowest figure in which the stage is still readable beside the drawer, in CSS pixels. */
const MIN_SPLIT_WIDTH = 640;

/** Returns where the Details drawer goes, relative to the stage. `ref` must be as wide as the figure. */
export function useDrawerPlacement(ref: RefObject<HTMLElement | null>): 'beside' | 'below' {
  const width = useElementSize(ref, 'clientWidth');
  const isPhone = useIsPhone();
  return isPhone || (width !== null && width < MIN_SPLIT_WIDTH) ? 'below' : 'beside';
}
