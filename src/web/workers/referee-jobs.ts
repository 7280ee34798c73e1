/** Referees attacks by hand. Judging one move can take a search of seconds. */

import { MAX_MOVES } from '#/course/puzzles/play-limits';
import { findNextMove } from '#/engine/cards/by-hand/find-next-move';
import { getMoveId, type Position, Referee } from '#/engine/cards/by-hand/referee';
import type { Move } from '#/engine/cards/moves';
import type { Program } from '#/engine/cards/program';
import { DesignError } from '#/engine/cards/schema';
import type { JobContext } from './jobs';

/** Without a worker, the page waits for the answer. */
const MAIN_THREAD_MAX_BYTES = 3_000_000;

export type Ruling = Position | 'illegal' | 'too large';

/** The last referee is kept, so that the next move explores only new states. */
let cache: { readonly key: string; readonly referee: Referee } | undefined;

/** Plays moves that may be damaged or hostile, in bounded memory. */
export function replayAttack(
  input: { program: Program; ids: readonly string[] },
  context: JobContext,
): Ruling {
  const { program, ids } = input;
  if (ids.length > MAX_MOVES) return 'illegal';
  const key = JSON.stringify([program.design, program.promisesSuccess]);
  const cached = cache?.key === key ? cache.referee : undefined;
  const referee = cached ?? new Referee(program, context.yieldToPage ? MAIN_THREAD_MAX_BYTES : undefined);
  cache = { key, referee };
  try {
    const position = referee.replay(ids);
    if (!position) return 'illegal';
    return position.moves.length > MAX_MOVES ? 'too large' : position;
  } catch (error) {
    cache = undefined;
    if (!(error instanceof DesignError)) throw error;
    // Earlier attacks may have used up the memory.
    return cached ? replayAttack(input, context) : 'too large';
  }
}

/** Returns the id of the next move, or else how many moves to keep to be back on the search's attack. */
export function findGuidance(input: { program: Program; position: Position; attack: readonly Move[] }): {
  moveId?: string;
  rewindTo?: number;
} {
  const { program, position, attack } = input;
  const ids = attack.map(getMoveId);
  const rewindTo = position.moves.findIndex((move, i) => getMoveId(move) !== ids[i]);
  const move = rewindTo < 0 ? attack[position.moves.length] : findNextMove(program, position);
  return move ? { moveId: getMoveId(move) } : { rewindTo };
}
