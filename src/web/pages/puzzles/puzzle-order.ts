/** Where puzzles are, and what follows each. */

import { chapterMinutes } from 'virtual:lesson-lab-index';
import { chapters, type ListedPuzzle, levels, puzzles } from 'virtual:lesson-puzzle-index';
import { findCurrent, listIds } from '#/course/grading/successors';
import type { Mark } from '#/web/progress';

export const GAME_TITLE = 'You are the network';
export const ENDING_PATH = '/play/end/';

export interface Destination {
  readonly to: string;
  readonly label: string;
}

export const getPuzzlePath = ({ id }: Pick<ListedPuzzle, 'id'>): string => `/play/${id}/`;
export const listLessonPuzzles = (slug: string) => puzzles.filter(({ lesson }) => lesson === slug);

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

/** A level leads on through its chapter to that chapter's ending, and any other puzzle through the course. */
export function findNext(puzzle: ListedPuzzle): Destination {
  const ended = chapters.find((chapter) => chapter.levels.at(-1) === puzzle.id);
  if (ended) return { to: `/play/${ended.ending}/`, label: 'Play the chapter’s ending' };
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
