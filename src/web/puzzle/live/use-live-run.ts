/** Plays a system with the learner's faults. Each change makes a new run, and this decides where that starts. */

import { useMemo, useRef } from 'react';
import { getLiveMoveId, type LiveMove } from '#/course/puzzles/live-moves';
import type { Entry, Micros } from '#/engine/sim';
import { type Cue, LAST_FRAME, type MoveIds } from './live-machine';
import { prepareTry, type TryInput } from './prepare-try';
import { type EditOptions, useEdits } from './use-edits';
import { useTryPlayback } from './use-try-playback';

interface LiveRunOptions extends EditOptions {
  /** Must keep its identity between renders. */
  readonly getResult?: TryInput['getResult'];
  /** Plays each try before it is judged. Otherwise a change shows its result at once. */
  readonly delaysVerdict?: boolean;
}

export function useLiveRun(options: LiveRunOptions) {
  const { system, module, startIds = [], getResult, delaysVerdict } = options;
  const edits = useEdits(options);
  const { moves, cue, isPreview, send } = edits;
  const prepared = useMemo(
    () => prepareTry({ system, module, moves, cue, isPreview, getResult }),
    [system, module, moves, cue, isPreview, getResult],
  );
  const { player } = prepared;
  const playback = useTryPlayback(prepared, edits);
  const traceBeforeDrag = useRef<readonly Entry[]>([]);
  const getNow = () => Math.round(player.now());

  function getCue(ids: MoveIds, atUs: Micros | undefined): Cue {
    if (system.editsAtPlayhead) {
      const isPaused = atUs !== undefined && playback.pausedUs !== null && !playback.hasEnded;
      return { atUs, isPaused };
    }
    if (ids.join() === startIds.join()) return ids.length > 0 ? LAST_FRAME : {};
    return delaysVerdict ? { atUs } : { atUs: atUs ?? Infinity, showsResult: true };
  }
  const getRemovalCue = (ids: MoveIds) => getCue(ids, system.editsAtPlayhead ? getNow() : undefined);

  const actions = {
    /** @param atUs When the change takes effect, if playback should go on from there. */
    change(next: readonly LiveMove[], atUs?: Micros): void {
      const ids = next.map(getLiveMoveId);
      edits.commit(ids, getCue(ids, atUs));
    },
    remove(removed: readonly LiveMove[]): void {
      const ids = edits.committedMoves.filter((move) => !removed.includes(move)).map(getLiveMoveId);
      edits.commit(ids, getRemovalCue(ids));
    },
    /** Shows the end of the run that a held control would give. Null cancels that. */
    preview(next: readonly LiveMove[] | null): void {
      if (!isPreview) {
        traceBeforeDrag.current = player.recording.trace;
        // A preview stands at the end of its run, but the drag belongs to the moment at which it began.
        if (system.editsAtPlayhead && (system.isContinuous || !playback.hasEnded))
          send({ type: 'pause', atUs: getNow() });
      }
      send({ type: 'preview', moves: next?.map(getLiveMoveId) ?? null });
    },
    /** Ends a drag. */
    release(next: readonly LiveMove[]): void {
      const previousTrace = isPreview ? traceBeforeDrag.current : player.recording.trace;
      edits.commit(next.map(getLiveMoveId), delaysVerdict ? { previousTrace } : LAST_FRAME);
    },
    undo(): void {
      if (edits.undoIds) edits.undo(getRemovalCue(edits.undoIds));
    },
    /** Clears the faults. A sandbox's switches stay, because they describe the system. */
    reset(): void {
      const switchIds = edits.committedMoves.filter(({ type }) => type === 'off').map(getLiveMoveId);
      const ids = [...startIds, ...switchIds];
      send({ type: 'drop tool' });
      edits.commit(ids, getCue(ids, undefined));
    },
  };
  /** Null while the verdict waits. */
  const shownResult = playback.isEndKnown && !(delaysVerdict && isPreview) ? prepared.result : null;
  return { system, edits, prepared, playback, actions, shownResult };
}

export type LiveRun = ReturnType<typeof useLiveRun>;
