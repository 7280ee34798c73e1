/** The sentence that says what a run has come to, from what the protocol's teller reads and the scenario's own words. */

import type { LoadSoFar, Outcome, ProtocolModule, Reading, Teller, Tone } from '#/protocols';
import type { OperationRecord, View } from '#/sim';
import { type MeasureName, measureNames } from './metrics/measures';
import type { Metrics } from './metrics/series';
import { measured } from './metrics/totals';
import type { Scenario } from './schema/scenario';

export interface Result {
  readonly outcome: string;
  readonly says: string;
  readonly tone: Tone;
}

/** The teller a scenario is told by; null where its protocol has none. */
export function tellerOf(scenario: Pick<Scenario, 'teller'>, module: ProtocolModule): Teller | null {
  const tellers = module.tellers ?? {};
  const name = scenario.teller ?? Object.keys(tellers)[0];
  return name !== undefined && Object.hasOwn(tellers, name) ? (tellers[name] ?? null) : null;
}

function loadSoFar(metrics: Metrics | null): LoadSoFar | null {
  if (!metrics) return null;
  return {
    of: (name, from, to, node) =>
      from < to && (measureNames as readonly string[]).includes(name)
        ? measured(metrics, name as MeasureName, from, to, node)
        : null,
    until: metrics.stretches.at(-1)?.toUs ?? 0,
  };
}

/** `{name}` is the number itself, `{name|charge|charges}` the number with its noun. */
export function resultText(says: string, numbers: Reading['numbers'] = {}): string {
  return says.replace(
    /\{([^{}|]+)(?:\|([^{}|]*)\|([^{}|]*))?\}/g,
    (whole, name: string, one?: string, many?: string) => {
      const value = Object.hasOwn(numbers, name) ? numbers[name] : undefined;
      if (value === undefined) return whole;
      return one === undefined ? String(value) : `${value} ${value === 1 ? one : many}`;
    },
  );
}

interface RunAt {
  readonly view: View;
  readonly operations: readonly OperationRecord[];
  readonly metrics: Metrics | null;
}

const readAt = (teller: Teller, { view, operations, metrics }: RunAt): Reading =>
  teller.read({ view, operations, load: loadSoFar(metrics) });

/** The numbers that the sentence about the run is made of, by their names; none where nobody tells. */
export function numbersAt(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunAt,
): NonNullable<Reading['numbers']> {
  const teller = tellerOf(scenario, module);
  return (teller && readAt(teller, run).numbers) ?? {};
}

/** What the run has come to at a moment; null where nobody tells. */
export function resultAt(scenario: Scenario, module: ProtocolModule, run: RunAt): Result | null {
  const teller = tellerOf(scenario, module);
  if (!teller) return null;
  const { outcome, numbers } = readAt(teller, run);
  const known: Outcome | undefined = Object.hasOwn(teller.outcomes, outcome)
    ? teller.outcomes[outcome]
    : undefined;
  const own =
    scenario.results && Object.hasOwn(scenario.results, outcome) ? scenario.results[outcome] : undefined;
  return {
    outcome,
    says: resultText(own ?? known?.says ?? outcome, numbers),
    tone: known?.tone ?? 'plain',
  };
}
