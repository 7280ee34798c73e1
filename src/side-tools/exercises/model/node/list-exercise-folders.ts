import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type ExerciseFolder, getStarterPath, parseExerciseFolder } from '../exercise-folders';

const readFolder = (path: string) => (existsSync(path) ? readdirSync(path, { withFileTypes: true }) : []);

const listSubfolders = (path: string): string[] =>
  readFolder(path)
    .flatMap((entry) => (entry.isDirectory() ? entry.name : []))
    .sort();

/**
 * Lists the exercises and the stages of projects.
 * @param content The absolute path of the `content` folder.
 * @throws If a file is missing, or a folder in a `project` isn't named like a stage.
 */
export function listExerciseFolders(content: string): ExerciseFolder[] {
  const entries = listSubfolders(content)
    .flatMap((lesson) => {
      const hasExercise = readFolder(join(content, lesson)).some(({ name }) => /\.[jt]s$/.test(name));
      const stages = listSubfolders(join(content, lesson, 'project')).map(
        (name) => `${lesson}/project/${name}`,
      );
      return hasExercise ? [lesson, ...stages] : stages;
    })
    .map(parseExerciseFolder);
  for (const entry of entries) {
    const names = [
      'exercise.ts',
      'solution.js',
      ...(entry.stage === null ? [] : ['guide.mdx', 'pictures.ts', 'thumbnail.ts']),
    ];
    const files = [getStarterPath(entry, entries), ...names.map((name) => `${entry.folder}/${name}`)];
    const missing = files.find((file) => !existsSync(join(content, file)));
    if (missing) throw new Error(`The exercises’ content has no ${missing}.`);
  }
  return entries;
}
