/**
 * When a run ends. Every run is simulated until no event is left or its time limit is reached. Heartbeats and
 * the like never stop, so a run also counts as settled if nothing else is left.
 */

import type { ProtocolModule } from '#/engine/contracts';
import type { Entry, HistoryEvent, MessageView, Micros, View } from '#/engine/sim';

/** What could still happen after the end of a run. */
export interface PendingWork {
  /** Messages that are in flight, held or waiting at a paused node, other than routine ones. */
  readonly messages: readonly MessageView[];
  /** True if a running node has a timer that is not routine, such as a retry. */
  readonly hasTimers: boolean;
  /** True if no event at all is left. */
  readonly isIdle: boolean;
}

export function findPendingWork({ nodes, links, messages }: View, module: ProtocolModule): PendingWork {
  const timers = nodes.flatMap((node) => (node.status === 'running' ? node.timers : []));
  const canArrive = ({ from, to }: MessageView) =>
    !nodes.some(({ id, status }) => id === to && status === 'crashed') &&
    !links.some((link) => link.from === from && link.to === to && link.cut);
  return {
    messages: messages.filter((message) => canArrive(message) && !module.isRoutine?.(message)),
    hasTimers: timers.some(({ name }) => !module.isRoutineTimer?.(name)),
    isIdle: timers.length === 0 && !messages.some(({ status }) => status === 'in flight'),
  };
}

/**
 * Returns the time at which playback ends: after the last event that matters. The result at that time is the
 * result of the whole run.
 */
export function findPlaybackEnd(
  { trace, history, view }: { trace: readonly Entry[]; history: readonly HistoryEvent[]; view: View },
  module: ProtocolModule,
  isSettled: boolean,
): Micros {
  const { isIdle } = findPendingWork(view, module);
  const findLastEntry = () => {
    if (isIdle) return trace.findLast(({ type }) => type !== 'timer cancelled');
    if (isSettled) return trace.findLast((entry) => entry.type === 'delivered' && !module.isRoutine?.(entry));
    return findLastProgress(trace);
  };
  const lastEntry = findLastEntry();
  const lastRecordAt = history.at(-1)?.at ?? 0;
  const limit = lastRecordAt + (module.playbackTailUs ?? Number.POSITIVE_INFINITY);
  return Math.max(Math.min(lastEntry?.at ?? 0, limit), lastRecordAt);
}

/** Returns the last entry of an unsettled run, ignoring the retries at its end if all of them are lost. */
function findLastProgress(trace: readonly Entry[]): Entry | undefined {
  const lostRoutes = new Set<string>();
  let last: Entry | undefined;
  let endsWithLostRetry = false;
  for (const entry of trace) {
    if (entry.type !== 'delivered' && entry.type !== 'dropped') continue;
    const route = `${entry.from} ${entry.to} ${entry.kind}`;
    endsWithLostRetry = entry.type === 'dropped' && lostRoutes.has(route);
    if (!endsWithLostRetry) last = entry;
    if (entry.type === 'dropped') lostRoutes.add(route);
    else lostRoutes.delete(route);
  }
  return endsWithLostRetry ? last : trace.findLast(({ type }) => type !== 'timer cancelled');
}
