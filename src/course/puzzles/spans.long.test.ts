/** Sweeps every span of every single fault. The slow tests and the golden files have some spans of every puzzle. */

import { expect, test } from 'vitest';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { auditLive } from './audit-live';
import { loadCoursePuzzles } from './course-puzzles.fixture';

const puzzles = (await loadCoursePuzzles()).flatMap(({ puzzle, module, solution }) =>
  module && puzzle.kind === 'live' ? { puzzle, module, solution } : [],
);

test.each(sample(puzzles, 3))('$puzzle.id explains each win and each plain repair', (loaded) => {
  expect(auditLive(loaded, 'all').problems).toEqual([]);
});
