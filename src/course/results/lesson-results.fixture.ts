/** Runs the result oracle over the lessons. */

import { groups } from 'd3-array';
import { expect } from 'vitest';
import { formatResult } from '#/engine/results/result';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { isQuickRun } from '#/engine/sim/testing/sample.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { LearnerTrials } from './learner-trials.fixture';
import type { NamedRun } from './puzzle-runs.fixture';
import { type LearnerTrial, ResultOracle } from './result-oracle.fixture';
import { StageOracle } from './stage-oracle.fixture';

const modules = import.meta.glob<{ default: unknown }>('/lessons/*/scenario.ts', { eager: true });

/** Set by `npm run lesson`. */
const onlySlug = process.env.FAULTLINE_CHECKED_LESSON;

export const lessons = Object.entries(modules).flatMap(([path, { default: data }]) => {
  const slug = path.split('/')[2] as string;
  return onlySlug === undefined || slug === onlySlug ? [[slug, schema.parse(data)] as const] : [];
});

/** In a quick run, leaves out the lesson with the longest runs. */
export const sampledLessons = lessons.filter(([slug]) => !isQuickRun || slug !== 'cascading');

/** Fails with the first few trials whose results the oracle rejects. */
export async function expectTrueResults(
  scenario: Scenario,
  selectTrials: (generator: LearnerTrials) => readonly LearnerTrial[],
): Promise<void> {
  const module = await loadProtocol(scenario.protocol);
  const oracle = new ResultOracle(scenario, module);
  const stageOracle = new StageOracle(scenario, module);
  const trials = selectTrials(new LearnerTrials(scenario, module));
  const failures = trials.flatMap((trial) => {
    const { result, errors } = oracle.check(trial);
    errors.push(...stageOracle.check(trial));
    return errors.length === 0
      ? []
      : [{ errors, result: formatResult(result), trial: JSON.stringify(trial) }];
  });
  expect(trials.length).toBeGreaterThan(0);
  expect(failures.slice(0, 3)).toEqual([]);
}

/** Like `expectTrueResults`, for runs of puzzles, whose scenarios differ in length. */
export async function expectTrueRuns(runs: readonly NamedRun[]): Promise<void> {
  for (const [, equal] of groups(runs, ({ scenario }) => scenario.stop.atUs))
    await expectTrueResults((equal[0] as NamedRun).scenario, () =>
      equal.map(({ scenario, ...trial }) => trial),
    );
}

/** @throws If no lesson has this slug. */
export function getLessonScenario(slug: string): Scenario {
  const lesson = lessons.find(([folder]) => folder === slug);
  if (!lesson) throw new Error(`There is no lesson called ${slug}.`);
  return lesson[1];
}
