/**
 * Pins what each lesson's stage shows: marks, messages, headline and reason. After a deliberate change, run
 * `npm run lesson -- <slug> --update` and read the diff. `stage-golden.fixture.ts` explains the notation.
 */

import { expect, it } from 'vitest';
import { getGoldenPath } from '../node/golden/golden-path';
import { lessons } from './lesson-results.fixture';
import { formatStageGolden } from './stage-golden.fixture';

it.each(lessons)('the stage of %s matches its golden file', async (slug, scenario) => {
  await expect(await formatStageGolden(scenario)).toMatchFileSnapshot(getGoldenPath('.', slug, 'stage.txt'));
});
