/** Verifies claims that need many runs: sweeps and thresholds. Runs are not cached, since there can be thousands. */

import { evaluateCheck } from '#/engine/results/evaluate-check';
import { formatCheck } from '#/engine/results/format-check';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { capitalize } from '#/engine/text';
import type { Check, Claim } from '../schema/claim';
import type { ScenarioRunner } from './scenario-runner';
import { failed, failIfAny, type VerificationResult } from './verification-result';

type ClaimOf<K extends Claim['kind']> = Extract<Claim, { kind: K }>;
type Knobs = NonNullable<Variant['knobs']>;

const MAX_RUNS = 5_000;
/** The number of errors to include in a result. */
const MAX_REPORTED_ERRORS = 3;

const runAndCheck = (runner: ScenarioRunner, check: Check, variant: Variant) =>
  evaluateCheck(check, runToEnd(runner.scenario, runner.module, variant), runner.scenario, runner.module);

const listSeeds = (last: number): readonly number[] => Array.from({ length: last }, (_, i) => i + 1);

function listCombinations(knobs: ClaimOf<'sweep'>['knobs']): readonly Knobs[] {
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

export function verifySweep(runner: ScenarioRunner, claim: ClaimOf<'sweep'>): VerificationResult {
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

export function verifyThreshold(runner: ScenarioRunner, claim: ClaimOf<'threshold'>): VerificationResult {
  const { knob, from, to, step, check, rows } = claim;
  const stepCount = Math.floor((to - from) / step + 1e-9);
  if (rows.length * (stepCount + 1) > MAX_RUNS) return failed(`The claim needs more than ${MAX_RUNS} runs.`);
  // Round, so that steps of 0.1 don't accumulate floating-point error.
  const values = Array.from({ length: stepCount + 1 }, (_, i) => Math.round((from + i * step) * 1e6) / 1e6);
  const errors = rows.flatMap(({ label, variant, holdsFrom }) => {
    const belowCount = values.filter((value) => value < holdsFrom).length;
    if (belowCount === 0 || belowCount === values.length) {
      return [`${label}: ${holdsFrom} is not inside ${from} to ${to}, so there is no threshold to find.`];
    }
    return values.flatMap((value) => {
      const { holds, actual } = runAndCheck(runner, check, {
        ...variant,
        knobs: { ...variant.knobs, [knob]: value },
      });
      const expected = value >= holdsFrom;
      return holds === expected
        ? []
        : [`${label}: at ${value} it should ${expected ? '' : 'not '}hold; ${actual}.`];
    });
  });
  if (errors.length > 0) return failed(formatErrors(errors));
  const { label: name = knob, kind } = runner.scenario.knobs.find(({ id }) => id === knob) ?? {};
  const unit = typeof kind === 'object' && 'unit' in kind && kind.unit !== '' ? ` ${kind.unit}` : '';
  const thresholds = rows.map(({ label, holdsFrom }) => `from ${holdsFrom}${unit} on (${label})`).join(', ');
  return failIfAny(
    [],
    `Tried ${rows.length * values.length} runs, with “${name}” from ${from} to ${to}${unit} in steps of ${step}. ${capitalize(formatCheck(check))} ${thresholds}. Below that, it is the other way round.`,
  );
}
