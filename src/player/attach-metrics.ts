/** Load metrics for a recording. Loaded lazily, and only for protocols that have a meter. */

import type { ProtocolModule } from '#/protocols';
import type { Metrics } from '#/scenario/metrics/buckets';
import type { MetricsAccumulator } from '#/scenario/metrics/fold';
import { createMetricsFold, getDefaultBucketWidth, getMetricsAt } from '#/scenario/metrics/fold';
import type { Scenario } from '#/scenario/schema/scenario';
import type { Micros, Recording } from '#/sim';

export { computeMeasure } from '#/scenario/metrics/totals';

/**
 * Starts collecting metrics, including those of past events.
 * @returns A function that gives the buckets completed by a time, or null if the protocol has no meter.
 */
export function attachMetrics(
  recording: Recording,
  module: ProtocolModule,
  scenario: Scenario,
): ((branch: number, at: Micros) => Metrics) | null {
  const fold = createMetricsFold(module, recording.config, getDefaultBucketWidth(scenario.stop.atUs));
  if (!fold) return null;
  (recording as Recording<MetricsAccumulator>).attachFold(fold);
  return (branch, at) => {
    // Completed buckets never change, so they can be read at the frontier, as long as it is not before `at`.
    return getMetricsAt(recording.foldedAt(branch, recording.frontier(branch)) as MetricsAccumulator, at);
  };
}
