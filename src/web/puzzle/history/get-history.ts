import { sum } from 'd3-array';
import type { LaneSource } from '#/course/pictures/timeline/lanes';
import type { FinishedRun } from '#/engine/runs/finished-run';
import { countMatches } from '#/engine/sim';
import type { HistorySource } from './HistoryView';

/** Fewer calls are no load. */
const MIN_CHART_CALLS = 20;
/** Nobody reads a longer diagram. */
const MAX_DIAGRAM_MESSAGES = 40;

/** Chooses the picture of a run that played in time. A long run without load metrics has none. */
export function getHistory(
  runner: LaneSource['runner'],
  finished: FinishedRun,
  faultLabel?: string,
): HistorySource | undefined {
  const loads = finished.metrics?.buckets.flatMap(({ nodes }) => Object.values(nodes)) ?? [];
  if (sum(loads, (load) => load?.callsStarted) >= MIN_CHART_CALLS)
    return { kind: 'chart', runner, finished, faultLabel };
  const isShort = finished.hasTrace && countMatches({ type: 'sent' }, finished.trace) <= MAX_DIAGRAM_MESSAGES;
  return isShort ? { kind: 'diagram', runner, finished } : undefined;
}
