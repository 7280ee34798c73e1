/** A learner's work in a drill. Each case keeps its own answers, so that no tab, link or level replaces another's. */

import type { Level } from '#/course/drills/case-code';
import { extendsResponses } from './answer';
import { compareText } from './exercise-progress';

export interface CaseProgress {
  /** Names the case. Only the drill's page can tell whether it is valid. */
  readonly code: string;
  readonly responses: readonly string[];
  readonly hints: number;
  /** Also in the code, but it must outlast a code that doesn't open. */
  readonly level: Level;
  /** A logical timestamp. */
  readonly updatedAtMs: number;
}

export interface DrillProgress {
  /** Oldest first, so the last is the present case. */
  readonly cases: readonly CaseProgress[];
  readonly solvedCount: number;
}

export const emptyCaseProgress: CaseProgress = {
  code: '',
  responses: [],
  hints: 0,
  level: 1,
  updatedAtMs: 0,
};
export const emptyDrillProgress: DrillProgress = { cases: [], solvedCount: 0 };

export const getCaseProgress = (drill: DrillProgress | undefined, code: string): CaseProgress =>
  drill?.cases.find((other) => other.code === code) ?? emptyCaseProgress;

/** Keeps the responses of `first`, unless `second` continues them. */
const mergeCases = (first: CaseProgress, second: CaseProgress): CaseProgress => ({
  ...first,
  responses: extendsResponses(second, first) ? second.responses : first.responses,
  hints: Math.max(first.hints, second.hints),
  updatedAtMs: Math.max(first.updatedAtMs, second.updatedAtMs),
});

/** Keeps every case, and the higher count. A sum would count the same cases again with every merge. */
export function mergeDrills(first: DrillProgress, second: DrillProgress): DrillProgress {
  const cases = new Map<string, CaseProgress>();
  for (const next of [...first.cases, ...second.cases]) {
    const earlier = cases.get(next.code);
    cases.set(next.code, earlier ? mergeCases(earlier, next) : next);
  }
  return {
    cases: [...cases.values()].sort((a, b) => a.updatedAtMs - b.updatedAtMs || compareText(a.code, b.code)),
    solvedCount: Math.max(first.solvedCount, second.solvedCount),
  };
}
