/** How exercises are named and ordered. Node and the bundler find their folders, and share these rules. */

import { DIFFICULTIES, type Exercise } from './exercise';

export interface ExerciseFolder {
  /** The exercise's name in URLs, in the CLI, in progress and in assignments. */
  readonly slug: string;
  /** The slug of its lesson. */
  readonly lesson: string;
  /** Its position in the lesson's project, from 1. Null if it stands alone. */
  readonly stage: number | null;
  /** The path from `content`. */
  readonly folder: string;
}

export interface CatalogEntry extends ExerciseFolder {
  readonly exercise: Exercise;
}

/**
 * Names the exercise in a folder: `outbox` keeps its name, and `raft/project/1-election` is
 * `raft-election`.
 * @throws If the path has neither form.
 */
export function parseExerciseFolder(folder: string): ExerciseFolder {
  const [, lesson, stage, name] =
    /^([^/]+)(?:\/project\/([1-9]\d*)-([a-z0-9]+(?:-[a-z0-9]+)*))?$/.exec(folder) ?? [];
  if (lesson === undefined) throw new Error(`${folder} must be named like project/1-election.`);
  return stage === undefined
    ? { slug: lesson, lesson, stage: null, folder }
    : { slug: `${lesson}-${name}`, lesson, stage: Number(stage), folder };
}

/**
 * Returns the path of an exercise's starter code from `content`. After stage 1, that is the previous
 * stage's solution.
 * @throws If `folders` lacks the previous stage.
 */
export function getStarterPath(
  { folder, lesson, stage }: ExerciseFolder,
  folders: readonly ExerciseFolder[],
): string {
  if (stage === null || stage === 1) return `${folder}/starter.js`;
  const previous = folders.find((other) => other.lesson === lesson && other.stage === stage - 1);
  if (!previous) throw new Error(`${lesson}/project has no stage ${stage - 1}.`);
  return `${previous.folder}/solution.js`;
}

/**
 * Orders exercises by difficulty and then as their lessons are. The stages of projects come last.
 * @param lessons The lessons' slugs in course order.
 * @throws If an exercise that stands alone has no difficulty, or its name is taken.
 */
export function sortCatalog(entries: readonly CatalogEntry[], lessons: readonly string[]): CatalogEntry[] {
  const slugs: string[] = [];
  for (const { slug, folder, stage, exercise } of entries) {
    if (stage === null && !exercise.difficulty) throw new Error(`${folder}/exercise.ts has no difficulty.`);
    if (slugs.includes(slug)) throw new Error(`${folder} would be a second exercise called ${slug}.`);
    slugs.push(slug);
  }
  const getRank = ({ stage, exercise: { difficulty } }: CatalogEntry) =>
    stage === null && difficulty ? DIFFICULTIES.indexOf(difficulty) : DIFFICULTIES.length;
  return entries.toSorted(
    (a, b) =>
      getRank(a) - getRank(b) ||
      lessons.indexOf(a.lesson) - lessons.indexOf(b.lesson) ||
      (a.stage ?? 0) - (b.stage ?? 0),
  );
}
