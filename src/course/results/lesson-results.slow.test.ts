/** A sample of off-script runs in every lesson. `lesson-results.long.test.ts` has more. */

import { expect, it } from 'vitest';
import { sample, testSeed } from '#/engine/sim/testing/sample.fixture';
import { expectTrueResults, lessons, sampledLessons } from './lesson-results.fixture';
import { listPuzzleRuns, loadArticlePuzzles } from './puzzle-runs.fixture';

it.each(lessons)('%s suggests a moment, a downtime and a delay for faults', (_, { faultDefaults }) => {
  expect(faultDefaults).toBeDefined();
});

it.each(sampledLessons)('%s gives true results under a sample of faults', (_, scenario) => {
  // A run of a load scenario has up to a thousand times as many events.
  const count = { cascade: 1, service: 2, checkout: 2 }[scenario.protocol] ?? 8;
  return expectTrueResults(scenario, (generator) => {
    const singles = generator.singleFaults();
    return [
      ...sample(singles, Math.ceil(singles.length / count)),
      // The long test counts up from the same number, so the two share no trial.
      ...Array.from({ length: count }, (_item, i) => generator.randomTrial(1_000 * testSeed + 999 - i)),
    ];
  });
});

it.each(sampledLessons)('%s gives true results in a sample of its puzzles’ tries', async (slug) => {
  for (const loaded of await loadArticlePuzzles(slug)) {
    const runs = listPuzzleRuns(loaded, loaded.module.meter ? 3 : 12).map(({ scenario, ...trial }) => trial);
    if (runs.length > 0) await expectTrueResults(loaded.puzzle.scenario, () => runs);
  }
});
