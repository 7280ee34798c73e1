/** Verifies a claim that needs many runs. Runs are not cached, since there can be thousands. */

import { evaluateCheck } from '#/engine/results/evaluate-check';
import { formatCheck } from '#/engine/results/format-check';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { Claim } from '../schema/claim';
import type { ScenarioRunner } from './scenario-runner';
import { failed, failIfAny, type VerificationResult } from './verification-result';

type Sweep = Extract<Claim, { kind: 'sweep' }>;
type Knobs = NonNullable<Variant['knobs']>;

const MAX_RUNS = 5_000;
/** The number of errors to include in a result. */
const MAX_REPORTED_ERRORS = 3;

const listSeeds = (last: number): readonly number[] => Array.from({ length: last }, (_, i) => i + 1);

function listCombinations(knobs: Sweep['knobs']): readonly Knobs[] {
  let result: Knobs[] = [{}];
  for (const [id, values] of Object.entries(knobs)) {
    result = result.flatMap((partial) => values.map((value) => ({ ...partial, [id]: value })));
  }
  return result;
}

const formatKnobs = (knobs: Knobs): string =>
  Object.entries(knobs)
    .map(([id, value]) => `${id} ${value}`)
    .join(', ') || 'the default settings';

const formatErrors = (errors: readonly string[]): string => {
  const omittedCount = errors.length - MAX_REPORTED_ERRORS;
  return (
    errors.slice(0, MAX_REPORTED_ERRORS).join('\n') + (omittedCount > 0 ? `\nAnd ${omittedCount} more.` : '')
  );
};

const formatSweepSize = (combinationCount: number, seedCount: number | undefined): string => {
  if (seedCount === undefined) return `${combinationCount} combinations of settings`;
  if (combinationCount === 1) return `${seedCount} runs with different random numbers`;
  return `${combinationCount} combinations of settings, each ${seedCount} times with different random numbers`;
};

export function verifySweep(runner: ScenarioRunner, claim: Sweep): VerificationResult {
  const combinations = listCombinations(claim.knobs);
  const seeds = claim.seeds === undefined ? [undefined] : listSeeds(claim.seeds);
  const runCount = combinations.length * seeds.length;
  if (runCount < 2) return failed('A sweep needs at least two runs.');
  if (runCount > MAX_RUNS) return failed(`${runCount} runs are more than ${MAX_RUNS}.`);
  const errors: string[] = [];
  for (const knobs of combinations) {
    for (const seed of seeds) {
      const { variant = {} } = claim;
      const combined = {
        ...variant,
        knobs: { ...variant.knobs, ...knobs },
        ...(seed === undefined ? {} : { seed }),
      };
      const run = runToEnd(runner.scenario, runner.module, combined);
      for (const check of claim.checks) {
        const { holds, actual } = evaluateCheck(check, run, runner.scenario, runner.module);
        const location = `${formatKnobs(knobs)}${seed === undefined ? '' : `, seed ${seed}`}`;
        if (!holds) errors.push(`At ${location}: expected: ${formatCheck(check)}. Actual: ${actual}.`);
      }
    }
  }
  if (errors.length > 0) return failed(formatErrors(errors));
  return failIfAny(
    [],
    `Tried ${formatSweepSize(combinations.length, claim.seeds)}. The claim holds in all ${runCount} runs.`,
  );
}
