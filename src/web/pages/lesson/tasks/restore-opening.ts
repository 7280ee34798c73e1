/** Puts a snapshot of a lesson's opening back on the stage. Loaded only if there is one. */

import { command, longMicros } from '#/engine/scenario/schema/command';
import { name, scalar, z } from '#/engine/scenario/schema/zod';
import type { PlayedTry, Player, Try } from '#/web/player';
import type { TaskRunner } from './task-runner';

export interface OpeningSnapshot {
  readonly active: number;
  /** Missing in what 1.0.0 stored. */
  readonly isAnswered?: boolean;
  readonly tries: readonly PlayedTry[];
  /** The story's last stop, −1 before the first, or null if the story is over. */
  readonly narrationStop: number | null;
  /** Null for a steady run that is too long to replay. `at` is null before the first play. */
  readonly run: (Try & { readonly at: number | null }) | null;
}

const commands = z.array(z.object({ at: longMicros, command })).check(z.maxLength(500));
const knobs = z.record(name, scalar);

const snapshotSchema = z.object({
  active: z.int().check(z.minimum(0)),
  isAnswered: z.optional(z.boolean()),
  narrationStop: z.nullable(z.int()),
  run: z.nullable(z.object({ knobs, commands, at: z.nullable(longMicros) })),
  tries: z.array(z.object({ knobs, commands, outcome: z.string(), limitUs: z.optional(longMicros) })),
});

/** Bounds the replay of a steady run. */
const MAX_EVENTS = 60_000;

function restoreRun(player: Player, { at, ...shown }: NonNullable<OpeningSnapshot['run']>): void {
  if (at === null) return player.restoreDefaults();
  if (player.tries) return player.tries.show(shown, at);
  player.recording.schedule(shown.commands);
  player.recording.advance(at, MAX_EVENTS);
  player.seek(player.recording.clampToRecorded(at));
}

/** Returns false, and leaves the opening at its start, if the snapshot is damaged or the lesson has changed since. */
export function restoreOpening(player: Player, runner: TaskRunner, stored: unknown): boolean {
  const snapshot = snapshotSchema.safeParse(stored).data as OpeningSnapshot | undefined;
  if (!snapshot || snapshot.active >= runner.tasks.length) return false;
  const { narrationStop, run, tries } = snapshot;
  try {
    player.tries?.restorePlayed(tries);
    if (narrationStop === null && run) restoreRun(player, run);
    else if (narrationStop === null) runner.start(snapshot.active);
    else if (narrationStop >= 0) player.goToNarrationStop(narrationStop);
    player.tries?.clearUndo();
    runner.resume(snapshot.active, snapshot.isAnswered ?? false);
    return true;
  } catch {
    player.tries?.restorePlayed([]);
    player.resetNarration();
    player.tries?.clearUndo();
    return false;
  }
}
