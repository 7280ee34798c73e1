/** Compares one lesson with its golden files. The slow tests beside this file compare all, and renew them. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { getGoldenPath } from '../node/golden/golden-path';
import { formatPuzzleGolden } from '../node/golden/puzzle-golden';
import { getLessonScenario } from './lesson-results.fixture';
import { formatStageGolden } from './stage-golden.fixture';

const SLUG = 'neither';

it('the stage matches its golden file', async () => {
  const golden = readFileSync(getGoldenPath('.', SLUG, 'stage.txt'), 'utf8');
  expect(await formatStageGolden(getLessonScenario(SLUG))).toBe(golden);
});

it('the puzzles match their golden file', async () => {
  const golden = readFileSync(getGoldenPath('.', SLUG, 'puzzles.txt'), 'utf8');
  expect(await formatPuzzleGolden('.', SLUG)).toBe(golden);
});
