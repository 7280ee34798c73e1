/** The timeline's zoom level. It is reset to fit when a history is opened or the width changes. */

import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { EditorStore } from '../editor/editor-store';
import { type AxisScale, fitView, timeToX, xToTime } from './timeline-layout';

/** Used until the container has been measured. */
const DEFAULT_WIDTH = 680;
const ZOOM_FACTOR = 1.5;
const MAX_SCALE = 4_000;

const useIsomorphicLayoutEffect: typeof useLayoutEffect =
  typeof document === 'undefined' ? () => {} : useLayoutEffect;

export function useZoom(editor: EditorStore, openCount: number, scroller: RefObject<HTMLElement | null>) {
  const [view, setView] = useState<AxisScale>(() => fitView(editor.store.getState().draft, DEFAULT_WIDTH));
  const [width, setWidth] = useState(DEFAULT_WIDTH);
  /** The time that must stay at the same screen position while zooming. */
  const anchor = useRef<{ at: number; x: number } | null>(null);

  useEffect(() => {
    const element = scroller.current;
    if (!element || typeof ResizeObserver === 'undefined') return;
    const observer = new ResizeObserver(() => {
      if (element.clientWidth > 0) setWidth(element.clientWidth);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [scroller]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: `openCount` triggers a refit for each opened history.
  useEffect(() => {
    setView(fitView(editor.store.getState().draft, width));
  }, [editor, openCount, width]);

  useIsomorphicLayoutEffect(() => {
    const element = scroller.current;
    if (!element || !anchor.current) return;
    element.scrollLeft = timeToX(view, anchor.current.at) - anchor.current.x;
    anchor.current = null;
  }, [view, scroller]);

  function zoom(factor: number): void {
    const element = scroller.current;
    const x = view.labelWidth + ((element?.clientWidth ?? width) - view.labelWidth) / 2;
    anchor.current = { at: xToTime(view, (element?.scrollLeft ?? 0) + x), x };
    setView((previous) => ({ ...previous, scale: Math.min(MAX_SCALE, previous.scale * factor) }));
  }

  return {
    view,
    zoomIn: () => zoom(ZOOM_FACTOR),
    zoomOut: () => zoom(1 / ZOOM_FACTOR),
    fit: () => setView(fitView(editor.store.getState().draft, width)),
  };
}
