/** Provides what the timeline draws for a run. Only a long or endless run's changes with the cursor. */

import { useMemo } from 'react';
import type { Subject } from '#/engine/contracts';
import { readTrace, type TraceModel } from '#/engine/presentation/read-trace';
import type { Entry } from '#/engine/sim';
import { type Run, useStateOfRun } from '../run';
import type { TimeRange } from './viewport';

export interface RunContent {
  readonly run: Run;
  readonly model: TraceModel;
  /** The part of the run around the cursor, or null if all of it is drawn. */
  readonly window: TimeRange | null;
  /** What the result at the cursor names as harmed. */
  readonly harmed: readonly Subject[];
}

/** A run with more entries is drawn in a window of this much playback, which moves by a quarter of its length. */
const MAX_ENTRIES = 6_000;
const WINDOW_SECONDS = 25;

function getWindow(run: Run): TimeRange | null {
  if ((run.lookahead()?.trace.length ?? Number.POSITIVE_INFINITY) <= MAX_ENTRIES) return null;
  const lengthUs = WINDOW_SECONDS * run.scenario.playbackUsPerSecond;
  const to = Math.max(lengthUs, (Math.ceil((4 * run.store.getState().at) / lengthUs) * lengthUs) / 4);
  return { from: to - lengthUs, to };
}

/**
 * Returns the entries from just before a window up to the cursor. They follow the older entries that may start a
 * crash, a partition, a leadership or an operation which lasts into the window.
 */
function getWindowEntries(run: Run, { from, to }: TimeRange): readonly Entry[] {
  const recent = run.trace().filter(({ at }) => at >= from - (to - from) / 4);
  const firstId = recent[0]?.id ?? Number.POSITIVE_INFINITY;
  const older = new Map<number, Entry>();
  for (const item of [...run.pinnedEntries(), ...run.history()])
    if (item.type !== 'recorded' && item.id < firstId) older.set(item.id, item);
  return [...[...older.values()].sort((a, b) => a.id - b.id), ...recent];
}

export function getRunContent(run: Run): RunContent {
  const window = getWindow(run);
  const { trace, view, end } = window
    ? { trace: getWindowEntries(run, window), view: run.view(), end: window.to }
    : (run.lookahead() as NonNullable<ReturnType<Run['lookahead']>>);
  return { run, model: readTrace(run, trace, view.messages, end), window, harmed: run.result().harmed };
}

export function useRunContent(run: Run): RunContent {
  const key = useStateOfRun(run, ({ revision, index }) => {
    const window = getWindow(run);
    const harm = run
      .result()
      .harmed.map((subject) => ('index' in subject ? subject.index : `${subject.node} ${subject.id}`));
    return [revision, run.userCommands().length, window && [index, window.to], harm].join();
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key tracks the run's trace and result.
  return useMemo(() => getRunContent(run), [run, key]);
}
