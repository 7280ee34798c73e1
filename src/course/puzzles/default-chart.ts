import { sum, tickStep } from 'd3-array';
import type { FinishedRun } from '#/engine/runs/finished-run';
import type { Chart } from '../schema/puzzle';

/** Fewer calls are no load, and fit on lanes. */
const MIN_CALLS = 20;
/** More would show the noise of random arrivals. */
const BAR_COUNT = 25;

/** Returns a chart of how the calls end, for a run under load for which no author has chosen one. */
export function findDefaultChart({ metrics, view }: FinishedRun): Chart | undefined {
  const loads = metrics?.buckets.flatMap(({ nodes }) => Object.values(nodes)) ?? [];
  if (sum(loads, (load) => load?.callsStarted) < MIN_CALLS) return undefined;
  return {
    title: 'Calls',
    stepUs: tickStep(0, view.at, BAR_COUNT),
    max: 1,
    series: [
      { outcomes: ['ok'], label: 'served', tone: 'ok' },
      { outcomes: ['unknown'], label: 'timed out', tone: 'waiting' },
      { outcomes: ['failed'], label: 'failed', tone: 'plain' },
    ],
  };
}
