/** A filter names a list of puzzles. It is in the query of the list's address, and of each puzzle opened from there. */

import { type ListedPuzzle, puzzles } from 'virtual:lesson-puzzle-index';
import { hasLesson, type Topic, topics } from '#/web/pages/course/course-outline';

/** In the order of the list. */
export const LISTED_KINDS = ['brief', 'dare', 'break', 'defend', 'live'] as const;
export type ListedKind = (typeof LISTED_KINDS)[number];

export const KIND_LABELS: Readonly<Record<ListedKind, string>> = {
  brief: 'Build',
  dare: 'Judge',
  break: 'Break',
  defend: 'Defend',
  live: 'Live',
};

const DIFFICULTY_RANKS = { Easy: 0, Medium: 1, Hard: 2 };

export interface PuzzleFilter {
  readonly kind?: ListedKind | undefined;
  readonly topic?: Topic | undefined;
}

/** Reads a query such as `?kind=break&topic=clocks`. Unknown values filter nothing. */
export function parseFilter(search: string): PuzzleFilter {
  const query = new URLSearchParams(search);
  return {
    kind: LISTED_KINDS.find((kind) => kind === query.get('kind')),
    topic: topics.find(({ id }) => id === query.get('topic')),
  };
}

/** Returns a query with its `?`, or nothing for an empty filter. */
export function formatFilter({ kind, topic }: PuzzleFilter): string {
  const query = new URLSearchParams({ ...(kind && { kind }), ...(topic && { topic: topic.id }) }).toString();
  return query && `?${query}`;
}

export const getListPath = (filter: PuzzleFilter): string => `/puzzles/${formatFilter(filter)}#list`;

/** Lists the lessons' puzzles by kind, then easiest first, then in course order. Dares belong to no lesson. */
export function listPuzzles({ kind, topic }: PuzzleFilter): readonly ListedPuzzle[] {
  return puzzles
    .filter((puzzle) => (!kind || puzzle.kind === kind) && (!topic || hasLesson(topic, puzzle.lesson)))
    .sort(
      (a, b) =>
        LISTED_KINDS.indexOf(a.kind) - LISTED_KINDS.indexOf(b.kind) ||
        DIFFICULTY_RANKS[a.difficulty] - DIFFICULTY_RANKS[b.difficulty],
    );
}

/** How many puzzles of each kind the list shows without a filter. */
const PREVIEW_COUNT = 9;

/** Takes the first puzzles of each difficulty in turn, and keeps their order. */
export function selectPreview(all: readonly ListedPuzzle[]): readonly ListedPuzzle[] {
  const getTurn = (puzzle: ListedPuzzle) =>
    all.filter(({ difficulty }) => difficulty === puzzle.difficulty).indexOf(puzzle);
  const selected = all.toSorted((a, b) => getTurn(a) - getTurn(b)).slice(0, PREVIEW_COUNT);
  return all.filter((puzzle) => selected.includes(puzzle));
}
