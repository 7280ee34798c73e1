/** Runs the result oracle over the lessons. */

import { expect } from 'vitest';
import { LearnerTrials } from './learner-trials.fixture';
import { loadProtocol } from './protocol';
import { formatResult } from './result';
import { ResultOracle, type Trial } from './result-oracle.fixture';
import { type Scenario, scenario as schema } from './schema/scenario';

const modules = import.meta.glob<{ default: unknown }>('/lessons/*/scenario.ts', { eager: true });

export const lessons = Object.entries(modules).map(
  ([path, { default: data }]) => [path.split('/')[2], schema.parse(data)] as const,
);

/** Fails with the first few trials whose results the oracle rejects. */
export async function expectTrueResults(
  scenario: Scenario,
  selectTrials: (generator: LearnerTrials) => readonly Trial[],
): Promise<void> {
  const module = await loadProtocol(scenario.protocol);
  const oracle = new ResultOracle(scenario, module);
  const trials = selectTrials(new LearnerTrials(scenario, module));
  const failures = trials.flatMap((trial) => {
    const { result, errors } = oracle.check(trial);
    return errors.length === 0
      ? []
      : [{ errors, result: formatResult(result), trial: JSON.stringify(trial) }];
  });
  expect(trials.length).toBeGreaterThan(0);
  expect(failures.slice(0, 3)).toEqual([]);
}
