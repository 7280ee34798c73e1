/** Sweeps every span of every single fault. The slow tests and the golden files have a sample. */

import { expect, test } from 'vitest';
import { auditLive, auditSandbox } from './audit-live';
import { loadCoursePuzzles, loadSandboxes } from './course-puzzles.fixture';

const puzzles = (await loadCoursePuzzles()).flatMap(({ puzzle, module, solution }) =>
  module && puzzle.kind === 'live' ? { puzzle, module, solution } : [],
);

test.each(puzzles)('$puzzle.id explains each win and each plain repair', (loaded) => {
  expect(auditLive(loaded, 'all').problems).toEqual([]);
});

test.each(await loadSandboxes())('the sandbox of $lesson has an outcome for every try', (loaded) => {
  expect(auditSandbox(loaded, 'all').problems).toEqual([]);
});
