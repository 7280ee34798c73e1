/** Where puzzles are, and what follows each. */

import { type ListedPuzzle, puzzles } from 'virtual:lesson-puzzle-index';
import { findCurrent, listIds } from '#/course/grading/successors';
import { formatFilter, listPuzzles, type PuzzleFilter, parseFilter } from './puzzle-filter';

export interface Destination {
  readonly to: string;
  readonly label: string;
}

export const getPuzzlePath = ({ id }: Pick<ListedPuzzle, 'id'>, filter: PuzzleFilter = {}): string =>
  `/play/${id}/${formatFilter(filter)}`;

/** Finds the list in which a puzzle is played: the one that the query names, if it has the puzzle, or else its own kind. */
export function findActiveFilter(puzzle: ListedPuzzle, search: string): PuzzleFilter {
  const filter = parseFilter(search);
  return (filter.kind || filter.topic) && listPuzzles(filter).includes(puzzle)
    ? filter
    : { kind: puzzle.kind };
}

/** Leads through a list, and at its end back to all puzzles. */
export function findNext(puzzle: ListedPuzzle, filter: PuzzleFilter): Destination {
  const list = listPuzzles(filter);
  const next = list[list.indexOf(puzzle) + 1];
  // Only a brief's button has a row of its own, with room for the word.
  const prefix = puzzle.kind === 'brief' ? 'Next: ' : '';
  return next
    ? { to: getPuzzlePath(next, filter), label: prefix + next.title }
    : { to: '/puzzles/', label: 'See all puzzles' };
}

/** Finds the puzzle that an address means, also if its id is retired, was cut short, or took in the punctuation after it. */
export function findPuzzle(
  address: string,
  candidates: readonly ListedPuzzle[] = puzzles,
): ListedPuzzle | undefined {
  const start = address.toLowerCase().replace(/[^a-z0-9-].*/, '');
  const matches = candidates.filter((puzzle) => listIds(puzzle).some((id) => id.startsWith(start)));
  return matches.length === 1 ? matches[0] : findCurrent(matches, start);
}

/** A filter's parameters, a harder goal's, and those that social sites and newsletters add to healthy links. */
const KNOWN_PARAMETER = /^(kind|topic|goal|utm_.+|mc_.+|.+clid|igsh.*|ref|ref_src|source|trk)$/;

/** A puzzle's address has no fragment, and no query but a filter and a harder goal. */
export const hasUnreadableSuffix = (search: string, hash: string): boolean =>
  hash !== '' || [...new URLSearchParams(search).keys()].some((key) => !KNOWN_PARAMETER.test(key));
