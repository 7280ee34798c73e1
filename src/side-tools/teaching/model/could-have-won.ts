/** Checks a win of a retired puzzle as far as that is possible without its system, which the course doesn't keep. */

import { countMoves } from '#/course/puzzles/count-moves';
import { parseLiveMove } from '#/course/puzzles/live-moves';
import { RETIRED_PUZZLES, type RetiredPuzzle } from './retired-work';

type Retired<Kind> = Extract<RetiredPuzzle, { kind: Kind }>;

const hasNodes = ({ nodes }: Retired<'break' | 'live'>, a: string, b: string): boolean =>
  a !== b && nodes.includes(a) && nodes.includes(b);

/** Such as "deliver charge 1 browser>payment". Captures the sender and the receiver. */
const MESSAGE_MOVE = /^(?:deliver|drop) \S.* [1-9]\d* (\S+)>(\S+)$/;

function isBreakMove(puzzle: Retired<'break'>, id: string): boolean {
  const [, from = '', to = ''] = MESSAGE_MOVE.exec(id) ?? [];
  return id === 'wait' || hasNodes(puzzle, from, to);
}

function isLiveMove(puzzle: Retired<'live'>, id: string): boolean {
  const move = parseLiveMove(id);
  if (!move) return false;
  switch (move.type) {
    case 'crash':
      return puzzle.nodes.includes(move.node);
    case 'cut':
    case 'lose':
      return hasNodes(puzzle, move.a, move.b);
    case 'delay':
      return hasNodes(puzzle, move.a, move.b) && move.delayUs > 0;
    case 'drop':
      return hasNodes(puzzle, move.message.from, move.message.to) && MESSAGE_MOVE.test(id);
    case 'slider':
      return move.value >= puzzle.slider[0] && move.value <= puzzle.slider[1];
    // These count only if `otherMoves` lists them.
    case 'late':
    case 'action':
    case 'moment':
    case 'off':
    case 'command':
    case 'setting':
      return false;
  }
}

/**
 * Returns false if no release had this puzzle, or if these moves can't have won it.
 * @param moves As in `isSolvedBy`, and untrusted.
 */
export function couldHaveWon(id: string, moves: readonly string[]): boolean {
  const puzzle = Object.hasOwn(RETIRED_PUZZLES, id) ? RETIRED_PUZZLES[id] : undefined;
  if (!puzzle) return false;
  switch (puzzle.kind) {
    case 'design':
      return moves.some((move) => puzzle.wins.includes(move));
    case 'dilemma':
      return puzzle.designs.every((design) => moves.includes(design));
    case 'break':
      return (
        countMoves(moves) >= puzzle.par &&
        moves.every((move) => puzzle.otherMoves?.includes(move) || isBreakMove(puzzle, move))
      );
    case 'live':
      return (
        moves.length > 0 &&
        moves.every((move) => puzzle.otherMoves?.includes(move) || isLiveMove(puzzle, move))
      );
  }
}
