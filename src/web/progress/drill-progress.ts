/** A learner's place in a drill. It earns no mark, and no assignment reads it. */

import type { Level } from '#/course/drills/case-code';

export interface DrillProgress {
  /** Names the present case. Only the drill's page can tell whether it is valid. */
  readonly code: string;
  readonly responses: readonly string[];
  readonly hints: number;
  /** Also in the code, but it must outlast a code that no longer opens. */
  readonly level: Level;
  readonly solvedCount: number;
  /** A logical timestamp. */
  readonly updatedAtMs: number;
}

export const emptyDrillProgress: DrillProgress = {
  code: '',
  responses: [],
  hints: 0,
  level: 1,
  solvedCount: 0,
  updatedAtMs: 0,
};

/** Keeps the later case, and the higher count. A sum would count the same cases again with every merge. */
export const mergeDrills = (first: DrillProgress, second: DrillProgress): DrillProgress => ({
  ...(second.updatedAtMs > first.updatedAtMs ? second : first),
  solvedCount: Math.max(first.solvedCount, second.solvedCount),
});
