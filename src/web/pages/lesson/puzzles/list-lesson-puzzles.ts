import { type ListedPuzzle, puzzles } from 'virtual:lesson-puzzle-index';

/** Lists a lesson's puzzles without loading them. A lesson that has none has a challenge instead. */
export const listLessonPuzzles = (slug: string): readonly ListedPuzzle[] =>
  puzzles.filter(({ lesson }) => lesson === slug);
