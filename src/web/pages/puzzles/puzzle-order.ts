/** The addresses of puzzles. */

import { type ListedPuzzle, puzzles } from 'virtual:lesson-puzzle-index';
import { findCurrent, listIds } from '#/course/grading/successors';

export interface Destination {
  readonly to: string;
  readonly label: string;
}

export const getPuzzlePath = ({ id }: Pick<ListedPuzzle, 'id'>): string => `/play/${id}/`;

/** Finds the puzzle that an address means, also if its id is retired, was cut short, or took in the punctuation after it. */
export function findPuzzle(
  address: string,
  candidates: readonly ListedPuzzle[] = puzzles,
): ListedPuzzle | undefined {
  const start = address.toLowerCase().replace(/[^a-z0-9-].*/, '');
  const matches = candidates.filter((puzzle) => listIds(puzzle).some((id) => id.startsWith(start)));
  return matches.length === 1 ? matches[0] : findCurrent(matches, start);
}

/** The parameters of 4.0's list, a harder goal's, and those that social sites and newsletters add to healthy links. */
const KNOWN_PARAMETER = /^(kind|topic|goal|utm_.+|mc_.+|.+clid|igsh.*|ref|ref_src|source|trk)$/;

/** A puzzle's address has no fragment, and no query but a harder goal. */
export const hasUnreadableSuffix = (search: string, hash: string): boolean =>
  hash !== '' || [...new URLSearchParams(search).keys()].some((key) => !KNOWN_PARAMETER.test(key));
