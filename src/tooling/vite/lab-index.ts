/** Generates `virtual:lesson-lab-index`: what the Lab shows of protocols and scenarios before it has loaded them. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { ListedPuzzle } from '../../course/puzzles/solution';
import type { LessonFolder } from './read-lessons';

/** The output of `scripts/print-lab-index.ts`. */
export interface LabIndex {
  readonly protocols: Record<string, { readonly title: string; readonly bugCount: number }>;
  /** In course order. */
  readonly puzzles: ListedPuzzle[];
  readonly chapterMinutes: number[];
  /** For each lesson, by slug. */
  readonly practiceMinutes: Record<string, number>;
  /** Those of the lessons come first, in course order. */
  readonly scenarios: readonly {
    name: string;
    protocol: string;
    term?: string | undefined;
    folder?: string | undefined;
  }[];
}

/**
 * Lists each lesson's scenario under the lesson's term, and each other scenario that has a `term` of its own.
 * @throws If one of them names a protocol that is not registered.
 */
export function listSystems(
  {
    protocols,
    scenarios,
  }: {
    protocols: Record<string, { readonly title: string }>;
    scenarios: LabIndex['scenarios'];
  },
  lessons: readonly Pick<LessonFolder, 'slug' | 'term'>[],
) {
  return scenarios.flatMap(({ name, protocol, term: ownTerm, folder }) => {
    const term = lessons.find(({ slug }) => slug === name)?.term ?? ownTerm;
    if (term === undefined) return [];
    if (!protocols[protocol])
      throw new Error(`The protocol ${protocol} of ${name} is not in src/protocols/index.ts.`);
    return [{ scenario: name, term, protocol, folder }];
  });
}

export async function computeLabIndex(root: string): Promise<LabIndex> {
  const args = ['--import', 'tsx', 'src/tooling/scripts/print-lab-index.ts'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root });
  return JSON.parse(stdout);
}

export function generateLabIndexModule(index: LabIndex, lessons: readonly LessonFolder[]): string {
  const protocols = Object.entries(index.protocols).map(([name, { title, bugCount }]) => ({
    name,
    title,
    bugCount,
  }));
  return [
    `export const protocols = ${JSON.stringify(protocols)};`,
    `export const chapterMinutes = ${JSON.stringify(index.chapterMinutes)};`,
    `export const systems = ${JSON.stringify(listSystems(index, lessons))};`,
  ].join('\n');
}
