/** The load of a run up to a cursor, and what is measured of it. Fetched when a run is made whose nodes have workers. */

import type { ProtocolModule } from '#/protocols';
import { metricsAt, metricsFold, usualWidth } from '#/scenario/metrics/fold';
import type { LoadCount } from '#/scenario/metrics/load-count';
import type { Metrics } from '#/scenario/metrics/series';
import type { Scenario } from '#/scenario/schema/scenario';
import type { Micros, Recording } from '#/sim';

/** What is measured of a load, by its one definition. */
export { measured } from '#/scenario/metrics/totals';

/** Counts from now on, with all that has happened. Null where the protocol has no meter. */
export function measure(
  recording: Recording,
  module: ProtocolModule,
  scenario: Scenario,
): ((branch: number, at: Micros) => Metrics) | null {
  const fold = metricsFold(module, recording.config, usualWidth(scenario.stop.atUs));
  if (!fold) return null;
  (recording as Recording<LoadCount>).attach(fold);
  return (branch, at) => {
    // What is over by a time is the same wherever the frontier is, as long as it is not before that time.
    return metricsAt(recording.foldedAt(branch, recording.frontier(branch)) as LoadCount, at);
  };
}
