/**
 * Reads and grades the saved play of a dare. Its `prediction` says whether the learner expects an attack to be
 * possible. Its moves are those of the attack, then perhaps `REVEAL`, and then the reasons that were chosen.
 */

import type { Position } from '#/engine/cards/by-hand/referee';
import type { Program } from '#/engine/cards/program';
import { getFullRules } from '../../puzzles/full-rules';
import type { LoadedBrief, SavedPlay } from '../../puzzles/solution';
import { stripTerms } from '../../term-markup';
import { formatArrangement, parseArrangement } from '../briefs/arrangement';
import { compileBrief } from '../briefs/compile-brief';
import type { Dare } from './dare';

/** Ends the attack, and asks for the search's verdict. */
export const REVEAL = 'reveal';

const GENERAL_HINT =
  'Look at each gap between two cards. What if the flow stops there, or another flow gets in between?';

export interface LoadedDare {
  readonly dare: Dare;
  readonly program: Program;
}

/** Returns null if the cards can't run in their order. */
export function loadDare(dare: Dare): LoadedDare | null {
  const program = compileBrief(dare, dare.arrangement);
  return typeof program === 'string' ? null : { dare, program };
}

/** Makes a dare of a learner's design. Returns null unless `design` is the id of one that can run. */
export function loadSharedDare(
  { puzzle: brief, solution }: LoadedBrief,
  design: string,
  title = 'A colleague’s design',
): LoadedDare | null {
  const arrangement = parseArrangement(brief, design);
  if (!arrangement) return null;
  const id = formatArrangement(brief, arrangement);
  return loadDare({
    ...brief,
    id: `${brief.id}/${id}`,
    briefId: brief.id,
    brief,
    title,
    situation: stripTerms(getFullRules(brief)),
    arrangement,
    isSafe: solution.holding?.includes(id) ?? false,
    hint: GENERAL_HINT,
    // The brief's question is for the learner who builds the design.
    reasons: undefined,
  });
}

export function splitMoves(moves: readonly string[]) {
  const end = moves.includes(REVEAL) ? moves.indexOf(REVEAL) : moves.length;
  return {
    attack: moves.slice(0, end),
    isRevealed: end < moves.length,
    answers: moves.slice(end + 1).map(Number),
  };
}

const isRightReason = ({ reasons }: Dare, index: number): boolean =>
  reasons?.[index] !== undefined && reasons[index].rebuttal === undefined;

/**
 * A broken design takes a played attack, and a safe one its reason.
 * @param position Where the referee says that the attack in `moves` leads.
 */
export function isDareSolved(dare: Dare, moves: readonly string[], position: Position | null): boolean {
  const { isRevealed, answers } = splitMoves(moves);
  if (!dare.isSafe) return Boolean(position?.broken.length);
  return isRevealed && (!dare.reasons || answers.some((answer) => isRightReason(dare, answer)));
}

/** The first guess and failed attacks are free. A hint or a wrong reason is not. */
export const isDareUnaided = (dare: Dare, { hints, moves }: SavedPlay): boolean =>
  hints === 0 && splitMoves(moves).answers.every((answer) => isRightReason(dare, answer));
