import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type ExerciseFolder, parseExerciseFolder } from '../exercises/exercise-folders.ts';

/**
 * Lists a lesson's exercise and the stages of its project, under the project folder `root`.
 * @throws If a folder in `project` isn't named like a stage.
 */
export function listExerciseFolders(root: string, lesson: string): ExerciseFolder[] {
  const project = `lessons/${lesson}/project`;
  const stages = existsSync(join(root, project))
    ? readdirSync(join(root, project), { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map(({ name }) => `${project}/${name}`)
        .sort()
    : [];
  return [`lessons/${lesson}/exercise`, ...stages]
    .filter((folder) => existsSync(join(root, folder)))
    .map(parseExerciseFolder);
}
