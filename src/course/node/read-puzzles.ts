import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Solution } from '../puzzles/solution';
import type { Puzzle } from '../schema/puzzle';

export const getSolutionsPath = (root: string, lesson: string): string =>
  resolve(root, 'lessons', lesson, 'solutions.json');

/** Reads a lesson's puzzles, which may be none, with their recorded solutions. Nothing is validated. */
export async function readPuzzles(
  root: string,
  lesson: string,
): Promise<readonly { readonly puzzle: Puzzle; readonly solution: Solution | undefined }[]> {
  const [source, recording] = [
    resolve(root, 'lessons', lesson, 'puzzles.ts'),
    getSolutionsPath(root, lesson),
  ];
  if (!existsSync(source)) return [];
  const puzzles: readonly Puzzle[] = (await import(/* @vite-ignore */ pathToFileURL(source).href)).default;
  const solutions: Record<string, Solution> = existsSync(recording)
    ? JSON.parse(readFileSync(recording, 'utf8'))
    : {};
  return puzzles.map((puzzle) => ({ puzzle, solution: solutions[puzzle.id] }));
}
