/** Plays a system with the learner's faults. Each change makes a new run. */

import { useMachine } from '@xstate/react';
import { useEffect, useMemo, useState } from 'react';
import { judgeTry, readTry, setUpTry } from '#/course/puzzles/live';
import { getLiveMoveId, type LiveMove } from '#/course/puzzles/live-moves';
import { findChartEnd } from '#/course/puzzles/timed-ending';
import type { LiveSystem } from '#/course/schema/sandbox';
import type { ProtocolModule } from '#/engine/contracts';
import type { Micros } from '#/engine/sim';
import type { Player } from '#/web/player';
import { useDragThrottle } from '#/web/stage/drag-throttle';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';
import { createTimedPlayer } from '../playback/create-timed-player';
import { type Playback, useTimedPlayback } from '../playback/playback';
import { LAST_FRAME, liveMachine, type Opening } from './live-machine';

/** How long the end of an untouched run stays, before it plays again. */
const LOOP_PAUSE_MS = 2_200;

interface LiveRunOptions {
  /** Must keep its identity between renders. */
  readonly system: LiveSystem;
  readonly module: ProtocolModule;
  readonly moveIds: readonly string[];
  readonly onChange: (moveIds: readonly string[]) => void;
  /** Plays the first moves from their start, because the learner hasn't seen them yet. */
  readonly playsFirstMoves?: boolean;
  /** Plays these moves first, in place of the learner's. */
  readonly initialSolution?: readonly string[] | undefined;
  /** Where the first run starts. Defaults to the end of saved moves, and otherwise to the start. */
  readonly initialOpening?: Opening | undefined;
}

/** Parses moves, and returns the same array while their ids are equal. */
function useMoves(system: LiveSystem, module: ProtocolModule, ids: readonly string[]) {
  const json = JSON.stringify(ids);
  return useMemo(() => readTry(system, module, JSON.parse(json)), [system, module, json]);
}

/** Plays a run again and again. The rest between two rounds counts as playing, so that Pause is always on offer. */
function useLoop(player: Player, playback: Playback, shouldLoop: boolean): Playback {
  const [stopped, setStopped] = useState<Player | null>(null);
  const isResting = !useReducedMotion() && shouldLoop && playback.state === 'ended' && stopped !== player;
  useEffect(() => {
    if (!isResting) return;
    const timer = setTimeout(player.play, LOOP_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [isResting, player]);
  return isResting ? { ...playback, state: 'playing', toggle: () => setStopped(player) } : playback;
}

export function useLiveRun(options: LiveRunOptions) {
  const { system, module, moveIds, onChange, playsFirstMoves, initialSolution } = options;
  const isRestored = moveIds.length > 0 && !initialSolution && !playsFirstMoves;
  const [flow, send] = useMachine(liveMachine, {
    input: {
      opening: options.initialOpening ?? (isRestored ? LAST_FRAME : {}),
      solution: initialSolution ?? null,
    },
  });
  const { opening, solution, preview, heldUs, undoStack, tool } = flow.context;
  const committed = useMoves(system, module, solution ?? moveIds);
  const { moves } = useMoves(system, module, preview ?? solution ?? moveIds);
  const setup = useMemo(() => setUpTry(system, module, moves), [system, module, moves]);
  const player = useMemo(() => createTimedPlayer(setup, module, opening.atUs), [setup, module, opening]);
  const { lab } = system;
  // The Lab has no healthy run to compare with, and no answer to hold back.
  const isUntouched = !lab && moves.every(({ type }) => type === 'moment');
  const stopUs = useMemo(() => {
    if (!system.chart || system.lab || isUntouched || player.store.getState().hasEnded) return null;
    const finished = player.finishedRun();
    const endUs = findChartEnd(finished, setup.scenario);
    // Only the run's own last frame marks lasting harm.
    const hasHarm = () => judgeTry(system, module, moves, finished).getResult().status === 'violated';
    return endUs === null || hasHarm() ? null : endUs;
  }, [system, module, moves, setup, player, isUntouched]);
  const timed = useTimedPlayback(player, stopUs, opening.isPaused) as Playback;
  const playback = useLoop(player, timed, isUntouched && !preview);
  const hasEnded = timed.state === 'ended';
  const [endedPlayer, setEndedPlayer] = useState<Player | null>(null);
  if (hasEnded && !opening.isKnown && endedPlayer !== player) setEndedPlayer(player);
  const isKnown =
    !isUntouched && (lab !== undefined || hasEnded || opening.isKnown === true || endedPlayer === player);
  // The lanes are laid out for the whole run before it plays.
  const needsEnd = isKnown || system.timeline !== undefined;
  const ending = useMemo(() => {
    if (!needsEnd) return null;
    const finished = player.finishedRun();
    return { finished, judge: judgeTry(system, module, moves, finished) };
  }, [needsEnd, system, module, moves, player]);
  const throttle = useDragThrottle();
  const hold = (atUs: Micros | null) => send({ type: 'hold', atUs });

  /** Where the Lab goes on after a change. Its runs are too long to watch from their start each time. */
  const resumeAt = (atUs: Micros | undefined): Opening =>
    lab && atUs !== undefined ? { atUs, isPaused: heldUs !== null && !hasEnded } : {};

  function stepWith(step: () => void): void {
    step();
    hold(Math.round(player.now()));
  }

  function change(next: readonly LiveMove[], from: Opening = {}): void {
    throttle.cancel();
    const ids = next.map(getLiveMoveId);
    const isSame = ids.join() === moveIds.join();
    send({ type: 'change', opening: from, undoStack: isSame ? undoStack : [...undoStack, moveIds] });
    onChange(ids);
  }

  return {
    system,
    setup,
    player,
    /** Where playback ends, or null for the end of the run. */
    stopUs,
    playback: {
      ...playback,
      toggle(): void {
        hold(timed.state === 'playing' ? Math.round(player.now()) : null);
        playback.toggle();
      },
      step: () => stepWith(playback.step),
      stepBack: () => stepWith(playback.stepBack),
    },
    /** Where a new fault begins, or null for the default. */
    heldUs: hasEnded && !preview ? null : heldUs,
    seek: (atUs: Micros) => stepWith(() => player.seek(atUs)),
    resumeAt,
    tool,
    send,
    /** Those on the stage. */
    moves,
    /** Without what is being dragged. */
    committedMoves: committed.moves,
    /** The saved moves that are left out, because they don't fit the system. */
    invalidIds: committed.invalidIds,
    ending,
    /** Set once the learner has seen the end of a run with a fault. */
    judge: isKnown ? (ending?.judge ?? null) : null,
    /** True while the stage shows the run's last frame. */
    hasEnded,
    isUntouched,
    isAiming: flow.matches('aiming'),
    isPreview: preview !== null,
    isSolution: solution !== null && preview === null,
    canUndo: solution !== null || undoStack.length > 0 || moveIds.length > 0,
    change,
    /** Ends a drag, and plays its run once. */
    release: (next: readonly LiveMove[]) => change(next, { isKnown: true }),
    preview(next: readonly LiveMove[] | null): void {
      // A preview stands at the end of its run, but the drag belongs to the moment at which it began.
      if (lab && !preview && (lab.isContinuous || !hasEnded)) hold(Math.round(player.now()));
      throttle.request(() => send({ type: 'preview', moves: next?.map(getLiveMoveId) ?? null }));
    },
    /** Takes back the last change. After a reload, that is the last move. */
    undo(): void {
      send({
        type: 'change',
        opening: resumeAt(Math.round(player.now())),
        undoStack: solution ? undoStack : undoStack.slice(0, -1),
      });
      if (!solution) onChange(undoStack.at(-1) ?? moveIds.slice(0, -1));
    },
  };
}

export type LiveRun = ReturnType<typeof useLiveRun>;
