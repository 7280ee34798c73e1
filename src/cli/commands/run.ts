/**
 * `lab run <scenario> [--seed N] [--<knob> <value> …]`: one run, to its end. Exit 1 if a promise is broken.
 * `lab run <lesson> --world NAME`: the run of a world that the lesson speaks of, by its name in `scenario.ts`.
 */

import type { z } from 'zod';
import { worldConfig } from '#/scenario/build';
import { checksOf } from '#/scenario/checks';
import { wholeRun } from '#/scenario/metrics/whole-run';
import { numbersAt, resultAt } from '#/scenario/result';
import type { Variant } from '#/scenario/schema/scenario';
import { balances, digestText, type OperationRecord } from '#/sim';
import { type Answer, BadInput, columns } from '../answer';
import { type Asked, knobFlags, wholeFlag } from '../asked';
import { type House, scenarioOf, worldOf } from '../house';
import type { runOutput } from '../output';
import { metricsLines, shownMetrics } from './run-metrics';

type RunOutput = z.infer<typeof runOutput>;

export async function run(house: House, asked: Asked): Promise<Answer> {
  const name = asked.flags.get('world');
  const whole = { scenario: asked.words[1], world: {} as Variant };
  const { scenario: which, world } = name === undefined ? whole : worldOf(house, asked.words[1], name);
  const { scenario, module } = await scenarioOf(house, which);
  const seed = wholeFlag(asked, 'seed', 0, 4_294_967_295) ?? world.seed ?? scenario.seed;
  const knobs = { ...world.knobs, ...knobFlags(asked, scenario, ['seed', 'world']) };
  const variant: Variant = { ...world, seed, knobs };
  try {
    worldConfig(scenario, module, variant);
  } catch (error) {
    throw new BadInput(error instanceof Error ? error.message : String(error));
  }
  const { view, operations, metrics } = wholeRun(scenario, module, variant);
  const checks = checksOf(scenario, module, variant).map((property) => ({
    property,
    holds: module.properties[property]?.holds(view, operations) ?? false,
  }));
  const json: RunOutput = {
    scenario: scenario.name,
    seed,
    digest: digestText(view.digest),
    events: view.index,
    virtualMs: view.at / 1000,
    ledger: view.ledger,
    operations: operations.map(shown),
    outcome: module.observers[scenario.observe ?? '']?.(view) ?? null,
    result: resultAt(scenario, module, { view, operations, metrics })?.says ?? null,
    numbers: numbersAt(scenario, module, { view, operations, metrics }),
    checks,
    metrics: metrics && shownMetrics(metrics),
  };
  const holds = balances(view.ledger) && checks.every((c) => c.holds);
  return { json, lines: lines(json), exit: holds ? 0 : 1 };
}

const shown = (op: OperationRecord): RunOutput['operations'][number] => ({
  id: op.id,
  call: op.call ?? null,
  node: op.node,
  f: op.f,
  value: op.value as never,
  invokedMs: op.invokedAt / 1000,
  completedMs: op.completedAt === null ? null : op.completedAt / 1000,
  outcome: op.outcome,
  seen: op.seen as RunOutput['operations'][number]['seen'],
  late: op.late.length,
});

/** What whoever called saw: a value as it is, and else in what way it ended. */
function sawText({ seen, late }: RunOutput['operations'][number]): string {
  if (seen === null) return 'saw nothing yet';
  const value = seen.value ?? null;
  const what =
    seen.as === 'value' ? (value === null ? 'answered' : `saw ${JSON.stringify(value)}`) : `saw a ${seen.as}`;
  return `${what}${late > 0 ? `, ${late} late` : ''}`;
}

function lines({
  scenario,
  seed,
  digest,
  events,
  virtualMs,
  ledger,
  operations,
  outcome,
  result,
  numbers,
  checks,
  metrics,
}: RunOutput) {
  const said = operations.map((op) => [
    `  ${op.call ?? op.id}`,
    op.value === null ? op.f : `${op.f} ${JSON.stringify(op.value)}`,
    `${op.invokedMs} to ${op.completedMs ?? '?'} ms`,
    op.outcome,
    sawText(op),
  ]);
  const counted = Object.entries(numbers)
    .filter(([, value]) => value !== '')
    .map(([number, value]) => `${number} ${value}`)
    .join(', ');
  return [
    `${scenario}, seed ${seed}: ${events} events in ${virtualMs} ms of virtual time, digest ${digest}.`,
    `${ledger.sent} sent + ${ledger.duplicated} duplicated = ${ledger.delivered} delivered + ${ledger.inFlight} in flight + ${ledger.held} held + ${ledger.dropped} dropped`,
    ...(result === null ? [] : [`The page says: ${result}`]),
    ...(outcome === null ? [] : [`Its observer says: ${outcome}`]),
    ...(counted === '' ? [] : [`It counts: ${counted}`]),
    ...(metrics === null ? [] : metricsLines(metrics)),
    ...(said.length > 0 ? ['Operations:', ...columns(said)] : []),
    ...checks.map((c) => `${c.holds ? 'holds' : 'FAILS'}: ${c.property}`),
  ];
}
