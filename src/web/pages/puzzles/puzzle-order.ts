/** Where puzzles are, and what follows each. */

import { chapterMinutes } from 'virtual:lesson-lab-index';
import { chapters, type ListedPuzzle, levels, puzzles } from 'virtual:lesson-puzzle-index';
import { findCurrent, listIds } from '#/course/grading/successors';
import type { Mark } from '#/web/progress';
import { formatFilter, listPuzzles, type PuzzleFilter, parseFilter } from './puzzle-filter';

export const GAME_TITLE = 'You are the network';
export const ENDING_PATH = '/play/end/';

export interface Destination {
  readonly to: string;
  readonly label: string;
}

export const getPuzzlePath = ({ id }: Pick<ListedPuzzle, 'id'>, filter: PuzzleFilter = {}): string =>
  `/play/${id}/${formatFilter(filter)}`;

/** Returns a level of the game by its index from 0. After the last come the results. */
export function getLevelDestination(index: number): Destination {
  const level = levels[index];
  return level
    ? { to: getPuzzlePath(level), label: level.title }
    : { to: ENDING_PATH, label: 'See your results' };
}

/** Returns −1 for a puzzle that is no level. */
export const findChapterIndex = (id: string): number =>
  chapters.findIndex((chapter) => chapter.levels.includes(id));
export const listChapterLevels = (index: number) => levels.filter(({ id }) => findChapterIndex(id) === index);

/** Formats a chapter with a beginner's time: "Chapter 2: The bank · 8 min". */
export const formatChapter = (index: number): string =>
  `Chapter ${index + 1}: ${chapters[index]?.title} · ${chapterMinutes[index]} min`;

/** Returns the start of a chapter by its index from 0. After the last come the results. */
export function getChapterDestination(index: number): Destination {
  const [level] = listChapterLevels(index);
  return level
    ? { to: getPuzzlePath(level), label: formatChapter(index) }
    : getLevelDestination(levels.length);
}

/**
 * Finds the list in which a puzzle is played: the one that the query names, if it has the puzzle, or else its own kind.
 * @returns Undefined for a level that was opened from no list, and so is played in the game.
 */
export function findActiveFilter(puzzle: ListedPuzzle, search: string): PuzzleFilter | undefined {
  const filter = parseFilter(search);
  if ((filter.kind || filter.topic) && listPuzzles(filter).includes(puzzle)) return filter;
  return levels.includes(puzzle) ? undefined : { kind: puzzle.kind };
}

/** Leads through a list, and at its end back to all puzzles. Without a filter, leads through a chapter to its ending. */
export function findNext(puzzle: ListedPuzzle, filter?: PuzzleFilter): Destination {
  if (filter) {
    const list = listPuzzles(filter);
    const next = list[list.indexOf(puzzle) + 1];
    // Only a brief's button has a row of its own, with room for the word.
    const prefix = puzzle.kind === 'brief' ? 'Next: ' : '';
    return next
      ? { to: getPuzzlePath(next, filter), label: prefix + next.title }
      : { to: '/puzzles/', label: 'See all puzzles' };
  }
  const ended = chapters.find((chapter) => chapter.levels.at(-1) === puzzle.id);
  if (ended) return { to: `/play/${ended.ending}/`, label: 'Play the chapter’s ending' };
  return getLevelDestination(levels.indexOf(puzzle) + 1);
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
