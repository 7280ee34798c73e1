/**
 * Tracks a scroll container's viewport, with overscan. It is rounded to a grid, so that scrolling rarely
 * re-renders.
 */

import { type RefObject, useEffect, useState } from 'react';
import type { Viewport } from './timeline/timeline-layout';

const GRID_PX = 256;
const OVERSCAN_PX = 384;

/** Used on the server and in the first render. */
const INITIAL_VIEWPORT: Viewport = { left: 0, right: 1600, top: 0, bottom: 1200 };

const roundDown = (px: number) => Math.floor((px - OVERSCAN_PX) / GRID_PX) * GRID_PX;
const roundUp = (px: number) => Math.ceil((px + OVERSCAN_PX) / GRID_PX) * GRID_PX;

export function useViewport(scroller: RefObject<HTMLElement | null>): Viewport {
  const [viewport, setViewport] = useState(INITIAL_VIEWPORT);
  useEffect(() => {
    const element = scroller.current;
    if (!element) return;
    const update = () => {
      const { scrollLeft, scrollTop, clientWidth, clientHeight } = element;
      // The container has no size yet, or is hidden.
      if (clientWidth === 0) return;
      const next: Viewport = {
        left: roundDown(scrollLeft),
        right: roundUp(scrollLeft + clientWidth),
        top: roundDown(scrollTop),
        bottom: roundUp(scrollTop + clientHeight),
      };
      setViewport((previous) =>
        previous.left === next.left &&
        previous.right === next.right &&
        previous.top === next.top &&
        previous.bottom === next.bottom
          ? previous
          : next,
      );
    };
    update();
    element.addEventListener('scroll', update, { passive: true });
    const observer = typeof ResizeObserver === 'undefined' ? null : new ResizeObserver(update);
    observer?.observe(element);
    return () => {
      element.removeEventListener('scroll', update);
      observer?.disconnect();
    };
  }, [scroller]);
  return viewport;
}
