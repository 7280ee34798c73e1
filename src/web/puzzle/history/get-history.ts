import { sum } from 'd3-array';
import type { TimedEnding } from '#/course/puzzles/timed-ending';
import { findTimedEvent } from '#/course/puzzles/timed-event';
import type { HistorySource } from './HistoryView';

/** Fewer calls are no load. */
const MIN_CHART_CALLS = 20;

/** Chooses the picture of a run that played in time: a chart under load, or else a diagram. */
export function getHistory(ending: TimedEnding): HistorySource {
  const { setup: runner, end: finished } = ending;
  const loads = finished.metrics?.buckets.flatMap(({ nodes }) => Object.values(nodes)) ?? [];
  if (sum(loads, (load) => load?.callsStarted) >= MIN_CHART_CALLS) return { kind: 'chart', finished };
  return { kind: 'diagram', runner, finished, decidingEvent: findTimedEvent(ending) };
}
