/** Where puzzles are, and what follows each. */

import { type ListedPuzzle, levels, puzzles } from 'virtual:lesson-puzzle-index';
import { findCurrent, listIds } from '#/course/grading/successors';
import type { Mark } from '#/web/progress';

export const GAME_TITLE = 'You are the network';
export const FINALE_PATH = '/play/finale/';
export const ENDING_PATH = '/play/end/';

export interface Destination {
  readonly to: string;
  readonly label: string;
}

export const getPuzzlePath = ({ id }: Pick<ListedPuzzle, 'id'>): string => `/play/${id}/`;
export const listLessonPuzzles = (slug: string) => puzzles.filter(({ lesson }) => lesson === slug);

/** Returns a level of the game by its index from 0. After the last comes the ending. */
export function getLevelDestination(index: number): Destination {
  const level = levels[index];
  return level
    ? { to: getPuzzlePath(level), label: level.title }
    : { to: ENDING_PATH, label: 'See your results' };
}

/** A level leads on through the game to its finale, and any other puzzle through the course. */
export function findNext(puzzle: ListedPuzzle): Destination {
  if (puzzle === levels.at(-1)) return { to: FINALE_PATH, label: 'Now take your hands off' };
  if (levels.includes(puzzle)) return getLevelDestination(levels.indexOf(puzzle) + 1);
  const next = puzzles[puzzles.indexOf(puzzle) + 1];
  if (!next) return { to: '/puzzles/', label: 'See all puzzles' };
  return {
    to: getPuzzlePath(next),
    label: next.lesson === puzzle.lesson ? next.title : 'Try the next topic',
  };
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

/** Parameters that social sites and newsletters add to healthy links. */
const TRACKING_PARAMETER = /^(utm_.+|mc_.+|.+clid|igsh.*|ref|ref_src|source|trk)$/;

/** A puzzle's address has neither a query nor a fragment. */
export const hasUnreadableSuffix = (search: string, hash: string): boolean =>
  hash !== '' || [...new URLSearchParams(search).keys()].some((key) => !TRACKING_PARAMETER.test(key));

/**
 * Finds where a returning player goes on: at the level last played or, if that is solved, the next unsolved one.
 * @param plays One for each level.
 * @returns An index for `getLevelDestination`, or null if no level has been played.
 */
export function findResumeIndex(plays: readonly { mark: Mark; movedAtMs: number }[]): number | null {
  const latestMs = Math.max(...plays.map(({ movedAtMs }) => movedAtMs));
  if (latestMs <= 0) return null;
  const latest = plays.findLastIndex(({ movedAtMs }) => movedAtMs === latestMs);
  const index = plays.findIndex(({ mark }, i) => i >= latest && mark === 'open');
  return index < 0 ? plays.length : index;
}
