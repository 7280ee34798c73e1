import { describe, it } from 'vitest';
import { expectTrueResults, lessons } from './lesson-results.fixture';

const RANDOM_TRIALS = 500;

describe.each(lessons)('%s gives true results', { timeout: 1_800_000 }, (_, scenario) => {
  it('under every single fault', () => expectTrueResults(scenario, (generator) => generator.singleFaults()));

  it('at every extreme setting', () =>
    expectTrueResults(scenario, (generator) => generator.extremeSettings()));

  it(`under ${RANDOM_TRIALS} random fault schedules`, () =>
    expectTrueResults(scenario, (generator) =>
      Array.from({ length: RANDOM_TRIALS }, (_item, i) => generator.randomTrial(1_000 + i)),
    ));
});
