/** Sweeps every span of every single fault. The slow tests and the golden files have some spans of every puzzle. */

import { expect, test } from 'vitest';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { findLaneErrors } from '../results/lane-oracle.fixture';
import { auditLive, auditSandbox } from './audit-live';
import { loadCoursePuzzles, loadSandboxes } from './course-puzzles.fixture';

const puzzles = (await loadCoursePuzzles()).flatMap(({ puzzle, module, solution }) =>
  module && puzzle.kind === 'live' ? { puzzle, module, solution } : [],
);

const sandboxes = await loadSandboxes();

test.each(sample(puzzles, 3))('$puzzle.id explains each win and each plain repair', (loaded) => {
  expect(auditLive(loaded, 'all').problems).toEqual([]);
});

test.each(sample(sandboxes, 9))(
  'the sandbox of $lesson agrees with its spec and stage in every try',
  (loaded) => {
    const { problems } = auditSandbox(loaded, 'all', {}, (judge) =>
      findLaneErrors(loaded.lesson, loaded.sandbox, judge),
    );
    expect(problems).toEqual([]);
  },
);
