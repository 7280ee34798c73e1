/** Derives all that a Break shows from the saved play, the solver's outlook and the state of its flow. */

import { useMachine } from '@xstate/react';
import { useCallback, useMemo } from 'react';
import { isLossDue, meetsGoals, startBreak } from '#/course/puzzles/break';
import type { NetworkMove } from '#/course/puzzles/manual-network';
import { getBreakOutcome } from '#/course/puzzles/outcome';
import type { Play } from '#/course/puzzles/play';
import type { BreakPuzzle } from '#/course/schema/puzzle';
import { recordShownSolution } from '../frame/help';
import { type MovePlayback, useMovePlayback } from '../playback/playback';
import type { PuzzlePanelProps } from '../puzzle-panel-props';
import { formatInstruction, formatNextMove } from './break-feedback';
import { breakMachine } from './break-machine';
import { useOutlook } from './use-outlook';

const isWin = (puzzle: BreakPuzzle, play: Play) => meetsGoals(puzzle, play.createJudge());

export function useBreak(props: PuzzlePanelProps<BreakPuzzle>) {
  const { loaded, saved, onChange, isExam } = props;
  const { puzzle, module, solution } = loaded;
  const start = useMemo(() => startBreak(puzzle, module), [puzzle, module]);
  const instruction = useMemo(
    () => formatInstruction(start, start.replay(solution.moves)),
    [start, solution],
  );
  const { moves } = saved;
  const restored = useMemo(() => start.tryReplay(moves), [start, moves]);
  const play = restored ?? start;
  const outlook = useOutlook(loaded, play);
  const startsWithSolution = Boolean(props.startsWithSolution || (isExam && saved.hasGivenUp));
  const [flow, send] = useMachine(breakMachine, { input: { shown: play, startsWithSolution } });
  const { shown, cleared, readHints } = flow.context;

  function getWatched(): Play {
    if (flow.matches({ watching: 'solution' })) return start.replay(solution.moves);
    return flow.matches({ watching: 'oldTrick' }) ? start.replay(puzzle.oldTrick?.moves ?? []) : play;
  }
  const watched = getWatched();
  const demo = useMovePlayback(flow.matches('watching') ? watched : null);
  const review = useMovePlayback(demo ? null : play, 'ended');
  const playback = (demo ?? review) as MovePlayback;
  const isWatching = demo !== null || playback.state !== 'ended';

  const isWon = isWin(puzzle, play);
  const deadEnd = outlook?.type === 'dead end' ? outlook : null;
  const isLost =
    !isWon && (deadEnd ? isLossDue(puzzle, play, deadEnd.keptMoves) : play.listMoves().length === 0);
  const hasEnded = (isWatching ? playback.state === 'ended' : isWon || isLost) && shown === watched;
  const result = useMemo(
    () => (hasEnded ? getBreakOutcome(puzzle, watched) : undefined),
    [hasEnded, puzzle, watched],
  );

  const wantsHint = flow.matches({ playing: 'hint' });
  // An idea would mislead in a position that turns out to be lost.
  const idea = outlook ? puzzle.hints[readHints] : undefined;
  const undoTarget = play.previous ?? cleared;

  function save(target: Play): void {
    const best = saved.best && start.tryReplay(saved.best);
    const isBest = isWin(puzzle, target) && !(best && isWin(puzzle, best) && best.score <= target.score);
    onChange({ ...saved, moves: target.moveIds, best: isBest ? target.moveIds : saved.best });
  }

  return {
    puzzle,
    play,
    shown,
    flow,
    send,
    /** The play on the timeline: the learner's own, a solution or a failed try. */
    watched,
    playback,
    /** True unless the stage shows the learner's latest position. */
    isWatching,
    instruction,
    isWon,
    isLost,
    /** Set once the end of a play has been seen. */
    result,
    isDamaged: restored === null,
    /** The last position that could be won, if the learner is being told. */
    lastChance: deadEnd && (wantsHint || (result && !isExam)) ? play.path[deadEnd.keptMoves] : undefined,
    hint: wantsHint ? (idea ?? formatNextMove(play, outlook)) : null,
    suggestedMove: wantsHint && !idea && outlook?.type === 'winnable' ? outlook.moves[0] : undefined,
    canUndo: isWatching || (undoTarget !== null && !(isLost && isExam)),
    onShown: useCallback((next: Play) => send({ type: 'shown', play: next }), [send]),
    makeMove(move: NetworkMove): void {
      if (isWon || isLost) return;
      send({ type: 'move' });
      save(play.after(move));
    },
    undo(): void {
      if (demo) return send({ type: 'stop watching' });
      if (isWatching) return playback.skip();
      send({ type: 'move' });
      save(undoTarget ?? play);
    },
    goBack(target: Play): void {
      send({ type: 'go back' });
      save(target);
    },
    startOver(): void {
      send({ type: 'start over', play });
      save(start);
    },
    showHint(): void {
      send({ type: 'ask for hint' });
      onChange({ ...saved, hints: saved.hints + 1 });
    },
    askToGiveUp(): void {
      review?.skip();
      send({ type: 'ask to give up' });
    },
    showSolution(): void {
      if (flow.matches({ watching: 'solution' }) && playback.state === 'ended') playback.toggle();
      send({ type: 'show solution' });
      recordShownSolution(props, isWon);
    },
  };
}

export type BreakState = ReturnType<typeof useBreak>;
