/** Derives all that a dare's panel shows from the saved play, and offers the learner's actions. */

import { useMemo, useState } from 'react';
import { isDareSolved, type LoadedDare, REVEAL, splitMoves, tryReplay } from '#/course/dares/dare-play';
import type { SavedPlay } from '#/course/puzzles/solution';
import { listChoices } from '#/engine/designs/by-hand/choices';
import { findNextMove } from '#/engine/designs/by-hand/find-next-move';
import { getMoveId, type Position } from '#/engine/designs/by-hand/referee';
import { describeRun } from '#/engine/designs/describe-run';
import type { Program } from '#/engine/designs/program';
import type { Attack } from '#/engine/designs/search/attacks';
import { createQuotedFormat } from './draw-design';
import { useDesignReport } from './use-design-report';
import { useReplay } from './use-replay';

/** The first hint says where to look. The second gives an attack, move by move. */
export const GUIDING_HINT = 2;

export interface DareSession {
  loaded: LoadedDare;
  saved: SavedPlay;
  onChange: (saved: SavedPlay) => void;
  /** The end of an attack that came in a link. It is shown instead of the saved play, and earns nothing. */
  sent: Position | null;
}

/** Returns the id of the next move, or else how many moves to keep to be back on the search's attack. */
function findGuidance(
  program: Program,
  position: Position,
  attack: Attack,
): { moveId?: string; rewindTo?: number } {
  const ids = attack.moves.map(getMoveId);
  const rewindTo = position.moves.findIndex((move, i) => getMoveId(move) !== ids[i]);
  const move = rewindTo < 0 ? attack.moves[position.moves.length] : findNextMove(program, position);
  return move ? { moveId: getMoveId(move) } : { rewindTo };
}

export function useDare({ loaded, saved, onChange, sent }: DareSession) {
  const { dare, referee } = loaded;
  const { program } = referee;
  const { attack: ids, isRevealed, answers } = splitMoves(sent ? [] : saved.moves);
  const hasVerdict = saved.prediction !== undefined;
  // As a text, so that saving a hint or a reason replays nothing.
  const attackText = hasVerdict ? ids.join(' ') : null;
  const position = useMemo(
    () => sent ?? (attackText === null ? null : tryReplay(referee, attackText.split(' ').filter(Boolean))),
    [sent, referee, attackText],
  );
  const result = useDesignReport(hasVerdict && !sent ? program : null);
  const report = result instanceof Error || result?.verdict === 'too large' ? null : result;
  const labAttack = isRevealed ? report?.attack : null;

  const formatValue = useMemo(() => createQuotedFormat(dare.looks), [dare]);
  const moves = labAttack?.moves ?? position?.moves;
  const run = useMemo(
    () => (moves ? describeRun(program, moves, formatValue) : null),
    [program, moves, formatValue],
  );
  // Only new events play. After Undo or a reload, the stage stands at the end.
  const [firstNewEvent, setFirstNewEvent] = useState(sent ? 1 : Infinity);
  const firstEvent = labAttack ? 1 : firstNewEvent;
  const replay = useReplay(run, firstEvent > (moves?.length ?? 0), firstEvent);
  const [hintNumber, setHintNumber] = useState(0);
  if (hintNumber > 0 && !hasVerdict) setHintNumber(0);
  const guide = hintNumber === GUIDING_HINT ? report?.attack : null;
  const guidance = useMemo(
    () => guide && position && findGuidance(program, position, guide),
    [program, position, guide],
  );

  function save(next: readonly string[], hints = saved.hints): void {
    setFirstNewEvent(position && next.length > saved.moves.length ? position.moves.length + 1 : Infinity);
    onChange({ ...saved, moves: next, hints, best: isDareSolved(loaded, next) ? next : saved.best });
  }

  return {
    dare,
    program,
    /** Null before the verdict, and if the saved moves can't be played. */
    position,
    choices: position ? listChoices(program, position, formatValue) : [],
    broken: labAttack?.property ?? position?.broken[0],
    report,
    hasSearchFailed: result !== null && report === null,
    run,
    replay,
    isRevealed,
    answers,
    hintNumber,
    guidance,
    commit: (prediction: SavedPlay['prediction']) => onChange({ ...saved, prediction }),
    /** Adds a move of the attack, or a reason. */
    play: (id: string) => save([...saved.moves, id]),
    undo: () => save(saved.moves.slice(0, -1)),
    /** Goes back to the position after this many moves. */
    rewind: (count: number) => save(position?.moves.slice(0, count).map(getMoveId) ?? []),
    /** Seeing the lab's attack counts as all hints. */
    reveal: () => save([...saved.moves, REVEAL], dare.isSafe ? saved.hints : GUIDING_HINT),
    showHint() {
      const number = Math.min(GUIDING_HINT, Math.max(hintNumber + 1, saved.hints));
      setHintNumber(number);
      if (number > saved.hints) onChange({ ...saved, hints: number });
    },
  };
}

export type DareState = ReturnType<typeof useDare>;
