/**
 * The cells of a grid as they are decided, one run after another, so that the page never stands still. Runs that were
 * made for other choices are used again.
 */

import { useEffect, useState } from 'react';
import { Grid, type GridCell, type Choice as GridChoice } from '#/course/grid';
import type { GridSpec } from '#/course/schema/grid';
import { useLesson } from '../page/LessonContext';

export interface GridRow {
  readonly world: string;
  /** Null until its run is made. */
  readonly cell: GridCell | null;
}

/** `isWanted`: nobody waits for cells that are out of sight. */
export function useGrid(spec: GridSpec, choice: GridChoice, isWanted: boolean): readonly GridRow[] {
  const { lab } = useLesson();
  const [grid] = useState(() => new Grid(lab.scenario, lab.module, spec));
  const [, decided] = useState(0);
  const missing = spec.worlds.values.find((world) => grid.known(choice, world) === null);
  useEffect(() => {
    if (!isWanted || missing === undefined) return;
    const timer = setTimeout(() => {
      grid.cell(choice, missing);
      decided((count) => count + 1);
    });
    return () => clearTimeout(timer);
  }, [grid, choice, missing, isWanted]);
  return spec.worlds.values.map((world) => ({ world, cell: grid.known(choice, world) }));
}
