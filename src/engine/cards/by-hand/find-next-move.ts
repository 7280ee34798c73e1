import { isFailure, type Move } from '../moves';
import type { Program } from '../program';
import { DesignError } from '../schema';
import { type Position, Referee } from './referee';

/** Small, because a person waits for the answer. */
const MAX_BYTES = 2_000_000;

function findNearestBreak(referee: Referee, from: Position, failures: number): Position | undefined {
  // A map also iterates over the entries that are added meanwhile, so it is the queue too.
  const reached = new Map([['start', from]]);
  for (const position of reached.values()) {
    if (position.broken.length > 0) return position;
    const mayFail = from.failuresLeft - position.failuresLeft < failures;
    for (const move of position.legalMoves.filter((legal) => mayFail || !isFailure(legal))) {
      const next = referee.play(position, move);
      const key = `${next.stateId} ${next.failuresLeft}`;
      if (!reached.has(key)) reached.set(key, next);
    }
  }
  return undefined;
}

/** Returns the move that finishes an attack with the fewest failures and moves, if a short search finds any. */
export function findNextMove(program: Program, from: Position): Move | undefined {
  const referee = new Referee(program, MAX_BYTES);
  try {
    referee.start();
    for (let failures = 0; failures <= from.failuresLeft; failures++) {
      const end = findNearestBreak(referee, from, failures);
      if (end) return end.moves[from.moves.length];
    }
  } catch (error) {
    if (!(error instanceof DesignError)) throw error;
  }
  return undefined;
}
