/**
 * Builds the sentence that describes a run's result. The protocol's summarizer classifies the run and reports
 * values, which fill in a template.
 */

import type { LoadMetrics, Outcome, ProtocolModule, Summarizer, Summary, Tone } from '#/protocols';
import type { OperationRecord, View } from '#/sim';
import type { Metrics } from './metrics/buckets';
import { type MeasureName, measureNames } from './metrics/measures';
import { computeMeasure } from './metrics/totals';
import type { Scenario } from './schema/scenario';

export interface Result {
  readonly outcome: string;
  readonly text: string;
  readonly tone: Tone;
}

/** Returns the scenario's summarizer, or null if the protocol has none. */
export function getSummarizer(
  scenario: Pick<Scenario, 'summarizer'>,
  module: ProtocolModule,
): Summarizer | null {
  const summarizers = module.summarizers ?? {};
  const name = scenario.summarizer ?? Object.keys(summarizers)[0];
  return name !== undefined && Object.hasOwn(summarizers, name) ? (summarizers[name] ?? null) : null;
}

function toLoadMetrics(metrics: Metrics | null): LoadMetrics | null {
  if (!metrics) return null;
  return {
    measure: (name, from, to, node) =>
      from < to && (measureNames as readonly string[]).includes(name)
        ? computeMeasure(metrics, name as MeasureName, from, to, node)
        : null,
    untilUs: metrics.buckets.at(-1)?.toUs ?? 0,
  };
}

/** Fills in a template. `{name}` is a number, and `{name|charge|charges}` adds the singular or plural noun. */
export function formatResult(template: string, values: Summary['values'] = {}): string {
  return template.replace(
    /\{([^{}|]+)(?:\|([^{}|]*)\|([^{}|]*))?\}/g,
    (placeholder, name: string, singular?: string, plural?: string) => {
      const value = Object.hasOwn(values, name) ? values[name] : undefined;
      if (value === undefined) return placeholder;
      return singular === undefined ? String(value) : `${value} ${value === 1 ? singular : plural}`;
    },
  );
}

interface RunState {
  readonly view: View;
  readonly operations: readonly OperationRecord[];
  readonly metrics: Metrics | null;
}

const summarize = (summarizer: Summarizer, { view, operations, metrics }: RunState): Summary =>
  summarizer.summarize({ view, operations, load: toLoadMetrics(metrics) });

/** Returns the summarizer's values by name, or an empty object if there is no summarizer. */
export function getResultNumbers(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
): NonNullable<Summary['values']> {
  const summarizer = getSummarizer(scenario, module);
  return (summarizer && summarize(summarizer, run).values) ?? {};
}

/** Returns the result of a run so far, or null if there is no summarizer. */
export function getResult(scenario: Scenario, module: ProtocolModule, run: RunState): Result | null {
  const summarizer = getSummarizer(scenario, module);
  if (!summarizer) return null;
  const { outcome, values } = summarize(summarizer, run);
  const definition: Outcome | undefined = Object.hasOwn(summarizer.outcomes, outcome)
    ? summarizer.outcomes[outcome]
    : undefined;
  const override =
    scenario.results && Object.hasOwn(scenario.results, outcome) ? scenario.results[outcome] : undefined;
  return {
    outcome,
    text: formatResult(override ?? definition?.text ?? outcome, values),
    tone: definition?.tone ?? 'plain',
  };
}
