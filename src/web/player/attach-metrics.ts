/**
 * Collects load metrics (rates, latencies and queue depths) from a recording. The player imports it lazily, and
 * only for protocols that define a `meter`.
 */

import type { ProtocolModule } from '#/engine/contracts';
import type { Metrics } from '#/engine/metrics/buckets';
import type { MetricsAccumulator } from '#/engine/metrics/fold';
import { createMetricsFold, getDefaultBucketWidth, getMetricsAt } from '#/engine/metrics/fold';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Micros, Recording } from '#/engine/sim';

export { computeMeasure } from '#/engine/metrics/totals';

/**
 * Starts collecting metrics, including those of past events.
 * @returns A function that gives the buckets completed by a time, or null if the protocol has no meter.
 */
export function attachMetrics(
  recording: Recording,
  module: ProtocolModule,
  scenario: Scenario,
): ((at: Micros) => Metrics) | null {
  const fold = createMetricsFold(module, recording.config, getDefaultBucketWidth(scenario.stop.atUs));
  if (!fold) return null;
  (recording as Recording<MetricsAccumulator>).attachFold(fold);
  return (at) => {
    // Read at the last simulated event, which avoids a replay. Buckets that were complete at `at` have not
    // changed since.
    return getMetricsAt(recording.foldState as MetricsAccumulator, at);
  };
}
