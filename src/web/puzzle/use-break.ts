/** Derives all that a Break shows from the saved play, the solver's outlook and the state of its flow. */

import { useMachine } from '@xstate/react';
import { useCallback, useMemo } from 'react';
import { isLossDue, meetsGoals, startBreak } from '#/course/puzzles/break';
import type { Move } from '#/course/puzzles/manual-network';
import { getBreakOutcome } from '#/course/puzzles/outcome';
import type { Play } from '#/course/puzzles/play';
import type { BreakPuzzle } from '#/course/schema/puzzle';
import { formatInstruction, formatNextMove } from './break-feedback';
import { breakMachine } from './break-machine';
import { useMovePlayback } from './playback';
import type { PuzzlePanelProps } from './puzzle-panel-props';
import { useOutlook } from './use-outlook';

const isWin = (puzzle: BreakPuzzle, play: Play) => meetsGoals(puzzle, play.createJudge());

export function useBreak({ loaded, saved, onChange, isExam }: PuzzlePanelProps<BreakPuzzle>) {
  const { puzzle, module, solution } = loaded;
  const start = useMemo(() => startBreak(puzzle, module), [puzzle, module]);
  const instruction = useMemo(
    () => formatInstruction(start, start.replay(solution.moves)),
    [start, solution],
  );
  // Giving up shows the solution in place of the learner's moves.
  const moves = saved.hasGivenUp ? solution.moves : saved.moves;
  const restored = useMemo(() => start.tryReplay(moves), [start, moves]);
  const play = restored ?? start;
  const outlook = useOutlook(loaded, play);
  const [flow, send] = useMachine(breakMachine, { input: play });
  const { shown, cleared, readHints } = flow.context;

  const watched = flow.matches({ watching: 'oldTrick' }) ? start.replay(puzzle.oldTrick?.moves ?? []) : play;
  const playback = useMovePlayback(flow.matches('watching') ? watched : null);

  const isWon = isWin(puzzle, play);
  const deadEnd = outlook?.type === 'dead end' ? outlook : null;
  const isLost = !isWon && (deadEnd ? isLossDue(play, deadEnd.keptMoves) : play.listMoves().length === 0);
  const hasEnded = (playback ? playback.state === 'ended' : isWon || isLost) && shown === watched;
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
    definitions: loaded.definitions,
    play,
    shown,
    flow,
    send,
    playback,
    instruction,
    isExam,
    isWon,
    isLost,
    /** Set once the end of a play has been seen. */
    result,
    isDamaged: restored === null,
    /** The last position that could be won, if the learner is being told. */
    lastChance: deadEnd && wantsHint ? play.path[deadEnd.keptMoves] : undefined,
    hint: wantsHint ? (idea ?? formatNextMove(play, outlook)) : null,
    suggestedMove: wantsHint && !idea && outlook?.type === 'winnable' ? outlook.moves[0] : undefined,
    canUndo: undoTarget !== null && !isLost,
    onShown: useCallback((next: Play) => send({ type: 'shown', play: next }), [send]),
    makeMove(move: Move): void {
      if (isWon || isLost) return;
      send({ type: 'move' });
      save(play.after(move));
    },
    undo(): void {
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
    askToGiveUp: () => send({ type: 'ask to give up' }),
    giveUp(): void {
      send({ type: 'move' });
      onChange({ ...saved, hasGivenUp: true });
    },
  };
}

export type BreakState = ReturnType<typeof useBreak>;
