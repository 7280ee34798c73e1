/** Checks the results of single faults, moved faults and extreme settings, and of new random schedules for each `testSeed`. */

import { describe, it } from 'vitest';
import { sample, testSeed } from '#/engine/sim/testing/sample.fixture';
import { expectTrueResults, expectTrueRuns, lessons } from './lesson-results.fixture';
import { listSpanRuns, loadArticlePuzzles } from './puzzle-runs.fixture';

const STRIDE = 9;

describe.each(lessons)(`%s gives true results with seed ${testSeed}`, (slug, scenario) => {
  // One trial of this lesson costs as much as fifty of a typical one.
  const randomTrials = slug === 'cascading' ? 10 : 50;

  it('under single faults', () =>
    expectTrueResults(scenario, (generator) => sample(generator.singleFaults(), STRIDE)));

  it('with moved and repaired faults', async () => {
    for (const loaded of await loadArticlePuzzles(slug))
      await expectTrueRuns(sample(listSpanRuns(loaded, loaded.module.meter ? 20 : 150), 3));
  });

  it('at extreme settings', () =>
    expectTrueResults(scenario, (generator) => sample(generator.extremeSettings(), STRIDE)));

  it(`under ${randomTrials} random fault schedules`, () =>
    expectTrueResults(scenario, (generator) =>
      Array.from({ length: randomTrials }, (_item, i) => generator.randomTrial(1_000 * testSeed + i)),
    ));
});
