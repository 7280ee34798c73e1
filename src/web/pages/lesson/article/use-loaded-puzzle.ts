import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { useLesson } from '../LessonContext';

/** @throws If the lesson has no such puzzle. */
export function useLoadedPuzzle(id: string): LoadedPuzzle {
  const loaded = useLesson().puzzles.find(({ puzzle }) => puzzle.id === id);
  if (!loaded) throw new Error(`The lesson has no puzzle with the id '${id}'.`);
  return loaded;
}
