/** The saved moves of a brief are the ids of the designs that were attacked, and then perhaps a draft. */

import { MAX_MOVES } from '../../puzzles/play-limits';

const DRAFT_PREFIX = 'draft:';

export const listTriedDesigns = (moves: readonly string[]): string[] =>
  moves.filter((move) => !move.startsWith(DRAFT_PREFIX));

/** Returns the design on the board, or undefined before the first edit or attack. */
export const getCurrentDesign = (moves: readonly string[]): string | undefined =>
  moves.at(-1)?.replace(DRAFT_PREFIX, '');

export const withDraft = (moves: readonly string[], design: string): string[] =>
  [...listTriedDesigns(moves), DRAFT_PREFIX + design].slice(-MAX_MOVES);

export const withTriedDesign = (moves: readonly string[], design: string): string[] =>
  [...listTriedDesigns(moves).filter((other) => other !== design), design].slice(-MAX_MOVES);
