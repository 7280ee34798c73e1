/**
 * What moves with every frame is written straight into the page, and only where it has changed. After React has drawn
 * it may have written the same attributes, so that what was written before no longer counts.
 */

import { useCallback, useRef } from 'react';
import type { Micros } from '#/sim';
import { useDisplayCursor, useIsomorphicLayoutEffect } from '../../cursor-hooks';
import { useRun } from '../../run';

export type Write = (element: Element | null | undefined, attribute: string, value: string) => void;

/** Calls `paint` with the cursor on each frame while playing, after each jump, and after each render. */
export function useFrames(paint: (at: Micros, write: Write) => void): void {
  const run = useRun();
  const cursor = useDisplayCursor();
  const latest = useRef(paint);
  const written = useRef(new Map<Element, Map<string, string>>());
  const write: Write = useCallback((element, attribute, value) => {
    if (!element) return;
    let known = written.current.get(element);
    if (known?.get(attribute) === value) return;
    if (!known) {
      known = new Map();
      written.current.set(element, known);
    }
    known.set(attribute, value);
    element.setAttribute(attribute, value);
  }, []);
  useIsomorphicLayoutEffect(() => {
    latest.current = paint;
    written.current.clear();
    paint(cursor(), write);
  });
  useIsomorphicLayoutEffect(() => run.onPaint(() => latest.current(cursor(), write)), [run, cursor, write]);
}

/** A tenth of a pixel is less than anybody sees. */
export const tenths = (x: number): string => String(Math.round(x * 10) / 10);
