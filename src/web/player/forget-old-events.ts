/** Keeps an endless run's memory and work per frame bounded, by forgetting what lies far behind the cursor. */

import { compactHistory, compactPinnedEntries } from '#/engine/runs/compact-history';
import { MAX_INPUTS } from '#/engine/share-links/constants';
import type { Cursor } from './cursor';
import { WINDOW_MS } from './run-preview';
import type { RunReader } from './run-reader';
import type { Session } from './session';
import type { PlayerStore } from './store';

/** At least this many events before the cursor can be rewound: minutes of playback. */
const REWINDABLE_EVENTS = 1_500;
/** Forgetting reads the whole history, so heavy traffic does it in batches. */
const SLACK = 1.1;

export function forgetOldEvents(
  store: PlayerStore,
  session: Session,
  cursor: Cursor,
  reader: RunReader,
): void {
  const { recording, module } = session;
  const { index, at } = store.state;
  // The scrubber of the stage reaches back by a time, however many events that takes.
  const windowUs = (session.options.scenario.playbackUsPerSecond * WINDOW_MS) / 1000;
  const findFirstKept = (durationUs: number) =>
    Math.min(index - REWINDABLE_EVENTS, recording.indexAt(Math.max(0, at - durationUs)));
  // The recording forgets up to a checkpoint, so wait until the next one is old enough.
  const next = recording.checkpoints[1];
  if (!next || next.index >= findFirstKept(SLACK * windowUs)) return;
  // Judging remembers a violation, whose evidence may be about to go.
  reader.result();
  recording.forgetBefore(findFirstKept(windowUs), {
    compactHistory: (events) => compactHistory(events, module),
    compactPinnedEntries,
    maxInputs: MAX_INPUTS,
  });
  cursor.republish();
}
