/** The one list of puzzles and dares: by topic, then easiest first, then in course order. */

import { dares } from 'virtual:lesson-practice-index';
import { type ListedPuzzle, puzzles } from 'virtual:lesson-puzzle-index';
import { getProgressId } from '#/course/cards/dares/dare';
import type { Replaceable } from '#/course/grading/successors';
import { hasLesson, type Topic, topics } from '#/web/pages/course/course-outline';
import { type Destination, getPuzzlePath } from './puzzle-order';

export const DIFFICULTIES = ['Easy', 'Medium', 'Hard'] as const;

/** Its id is the one under which its play is saved. */
export interface PuzzleEntry extends Replaceable, Pick<ListedPuzzle, 'title' | 'lesson' | 'difficulty'> {
  readonly path: string;
}

/** A dare follows the brief that prepares for it, and shares its difficulty. */
const entries = puzzles.flatMap((puzzle): PuzzleEntry[] => [
  { ...puzzle, path: getPuzzlePath(puzzle) },
  ...dares
    .filter(({ briefId }) => briefId === puzzle.id)
    .map((dare) => ({
      id: getProgressId(dare),
      title: dare.title,
      lesson: puzzle.lesson,
      difficulty: puzzle.difficulty,
      path: `/dare/${dare.id}/`,
    })),
]);

export const listEntries = (topic: Topic): PuzzleEntry[] =>
  DIFFICULTIES.flatMap((difficulty) =>
    entries.filter((entry) => entry.difficulty === difficulty && hasLesson(topic, entry.lesson)),
  );

export const getListAnchor = ({ id }: Topic): string => `puzzles-${id}`;

/**
 * Finds an entry's topic in the list, and what follows it there. The last of a topic leads back to the list.
 * @throws If the list has no such entry.
 */
export function findPlace(id: string) {
  for (const topic of topics) {
    const list = listEntries(topic);
    const index = list.findIndex((entry) => entry.id === id);
    if (index < 0) continue;
    const following = list[index + 1];
    const next: Destination = following
      ? { to: following.path, label: following.title }
      : { to: '/practice/#puzzles', label: 'See all puzzles' };
    return { list, index, next, listPath: `/practice/?topic=${topic.id}#${getListAnchor(topic)}` };
  }
  throw new Error(`The list of puzzles lacks ${id}.`);
}
