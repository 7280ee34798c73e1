import { type CaseId, type Level, SEED_COUNT } from '#/course/drills/case-code';
import type { Drill } from '#/course/drills/drills';

/** Returns a random case of a drill's present version. */
export const drawCaseId = ({ version }: Drill, level: Level): CaseId => ({
  version,
  level,
  seed: Math.floor(Math.random() * SEED_COUNT),
});
