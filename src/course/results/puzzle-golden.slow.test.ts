/**
 * Pins what each lesson's puzzles show. After a deliberate change, run `npm run -s lab -- puzzles <slug> --record`
 * and read the diff. `format-puzzle.ts` explains the notation.
 */

import { expect, it } from 'vitest';
import { getGoldenPath } from '../node/golden/golden-path';
import { formatPuzzleGolden } from '../node/golden/puzzle-golden';
import { sampledLessons } from './lesson-results.fixture';

it.each(sampledLessons)('the puzzles of %s match their golden file', async (slug) => {
  await expect(await formatPuzzleGolden('.', slug)).toMatchFileSnapshot(
    getGoldenPath('.', slug, 'puzzles.txt'),
  );
});
