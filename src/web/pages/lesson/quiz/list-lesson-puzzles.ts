import { type ListedPuzzle, puzzles } from 'virtual:lesson-puzzle-index';

/** Lists a lesson's puzzles without loading them. */
export const listLessonPuzzles = (slug: string): readonly ListedPuzzle[] =>
  puzzles.filter(({ lesson }) => lesson === slug);
