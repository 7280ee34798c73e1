/** Generates the virtual modules for puzzles: an index of all, and a lazily loaded module per lesson. */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { listIds } from '../../course/grading/successors.ts';
import { COURSE_FILE } from '../../course/node/read-course.ts';
import type { ListedPuzzle } from '../../course/puzzles/solution';
import type { TermDefinitions } from '../../course/term-markup.ts';

/** Matches the name of a lesson's `solutions.json`, and its files that end in `puzzles.ts` or `brief.ts`. */
export const PUZZLE_FILE = /(puzzles\.ts|brief\.ts|^solutions\.json)$/;

/** Returns absolute paths. */
export const listPuzzleFiles = (root: string, slug: string): string[] =>
  readdirSync(join(root, 'lessons', slug))
    .filter((name) => PUZZLE_FILE.test(name))
    .sort()
    .map((name) => join(root, 'lessons', slug, name));

/**
 * @param finalIds The ids of the final test's Breaks, which are listed apart from the other puzzles.
 * @throws If two puzzles have or replace the same id, or a list repeats an id or has an unknown one.
 */
export function generatePuzzleIndexModule(all: readonly ListedPuzzle[], finalIds: readonly string[]): string {
  const puzzles = all.filter(({ id }) => !finalIds.includes(id));
  const findBreak = (id: string) => all.find((puzzle) => puzzle.id === id && puzzle.kind === 'break');
  const listRepeats = (list: readonly string[]) => list.filter((id, i) => list.indexOf(id) < i);
  const problems = [
    ...listRepeats(all.flatMap(listIds)).map(
      (id) => `Two puzzles have or replace the id '${id}'. Keep it in only one.`,
    ),
    ...listRepeats(finalIds).map((id) => `${COURSE_FILE} has '${id}' in \`finalBreaks\` twice.`),
    ...finalIds
      .filter((id) => !findBreak(id))
      .map((id) => `${COURSE_FILE} has '${id}' in \`finalBreaks\`, but no Break has that id.`),
  ];
  if (problems.length > 0) throw new Error(problems.join('\n'));
  return [
    `export const puzzles = ${JSON.stringify(puzzles)};`,
    `export const finalBreaks = ${JSON.stringify(finalIds.map(findBreak))};`,
  ].join('\n');
}

export function generatePuzzleLoadersModule(slugs: readonly string[]): string {
  const loaders = slugs.map(
    (slug) => `${JSON.stringify(slug)}: () => import('virtual:lesson-puzzles/${slug}')`,
  );
  return `export const puzzleLoaders = { ${loaders.join(', ')} };`;
}

/** Tolerates a missing recording, so that the rest of the site runs while a lesson's first puzzle is being written. */
export const generatePuzzlesModule = (
  root: string,
  slug: string,
  listedIds: readonly string[],
  definitions: TermDefinitions,
): string =>
  [
    `export const listedIds = ${JSON.stringify(listedIds)};`,
    `export const definitions = ${JSON.stringify(definitions)};`,
    `export { default as puzzles } from '/lessons/${slug}/puzzles.ts';`,
    `export const hasPlayground = ${existsSync(join(root, 'lessons', slug, 'playground.ts'))};`,
    existsSync(join(root, 'lessons', slug, 'solutions.json'))
      ? `export { default as solutions } from '/lessons/${slug}/solutions.json';`
      : 'export const solutions = {};',
  ].join('\n');

/**
 * Returns the code with which the development server swaps a lesson's puzzles, without bundling and reloading the
 * page. `web/app/entry.tsx` then renders the page again.
 */
export const generatePuzzlesHotUpdate = (slug: string): string => `
import { puzzleLoaders } from 'virtual:lesson-puzzle-loaders';
import.meta.hot.accept((saved) => {
  if (!saved) return;
  puzzleLoaders[${JSON.stringify(slug)}] = async () => saved;
  dispatchEvent(new Event('faultline:puzzles-saved'));
});`;
