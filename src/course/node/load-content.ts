/**
 * Loads lessons from `lessons/<slug>/` and scenarios from `src/protocols/<protocol>/scenarios/`.
 * A scenario is its file's default export. A lesson's `scenario.ts` also exports its variants, and
 * `lesson.ts` exports the rest of its data. `pictures.ts` is optional.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { getErrorMessage } from '#/engine/text';
import type { RawContent, RawLesson } from '../parse-content';
import { CourseError } from './course-error';
import { readCourse } from './read-course';
import { readPuzzles } from './read-puzzles';

export const projectRoot = fileURLToPath(new URL('../../../', import.meta.url));

/**
 * Imports all lessons and scenarios, without validating them.
 * @param onlySlug Leaves out the other lessons, if the course has this one.
 * @throws {CourseError} If a module fails to load, or `lessons/course.ts` disagrees with the folders.
 */
export async function loadRawContent(root = projectRoot, onlySlug?: string): Promise<RawContent> {
  const scenarios = await loadScenarios(root);
  return { lessons: await loadLessons(root, onlySlug), scenarios };
}

const listFolders = (path: string): string[] =>
  existsSync(path)
    ? readdirSync(path, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map((entry) => entry.name)
        .sort()
    : [];

/** Loads the lessons in course order. */
async function loadLessons(root: string, onlySlug: string | undefined): Promise<RawContent['lessons']> {
  const lessons: RawLesson[] = [];
  const { slugs, finalBreaks } = readCourse(root);
  for (const slug of onlySlug && slugs.includes(onlySlug) ? [onlySlug] : slugs) {
    lessons.push(await loadLesson(root, slug, finalBreaks));
  }
  return lessons;
}

/** Imports one lesson's folder, which the course need not list. */
export async function loadLesson(
  root: string,
  slug: string,
  finalBreaks: readonly string[],
): Promise<RawLesson> {
  const directory = join(root, 'lessons', slug);
  // If a file is missing, schema validation reports the missing fields later.
  const importIfPresent = async (file: string): Promise<Record<string, unknown>> =>
    existsSync(join(directory, file)) ? importModule(join(directory, file), `lessons/${slug}/${file}`) : {};
  const { default: scenario, ...variants } = await importIfPresent('scenario.ts');
  const data = { ...(await importIfPresent('lesson.ts')), scenario };
  const names = readdirSync(directory).filter((name) => /\.(?:ts|mdx)$/.test(name));
  const texts = Object.fromEntries(
    names.sort().map((name) => [name, readFileSync(join(directory, name), 'utf8')]),
  );
  return {
    slug,
    data,
    variants,
    pictures: await importIfPresent('pictures.ts'),
    playground: (await importIfPresent('playground.ts')).default as RawLesson['playground'],
    puzzles: await readPuzzles(root, slug).catch((error: unknown) => {
      throw new CourseError(
        `lessons/${slug}/puzzles.ts or its solutions.json cannot be read: ${getErrorMessage(error)}`,
      );
    }),
    finalBreaks,
    files: texts,
  };
}

async function loadScenarios(root: string): Promise<RawContent['scenarios']> {
  const scenarios: { source: string; data: unknown }[] = [];
  const directory = join(root, 'src/protocols');
  for (const protocol of listFolders(directory)) {
    const folder = join(directory, protocol, 'scenarios');
    if (!existsSync(folder)) continue;
    for (const file of readdirSync(folder).sort()) {
      if (!file.endsWith('.ts') || file.endsWith('.test.ts')) continue;
      const source = `src/protocols/${protocol}/scenarios/${file}`;
      scenarios.push({ source, data: (await importModule(join(folder, file), source)).default });
    }
  }
  return scenarios;
}

/** Returns the folder that the registry loads a protocol from, relative to the root, or null if it is not registered. */
export function findProtocolFolder(protocol: string, root = projectRoot): string | null {
  const registry = readFileSync(join(root, 'src/protocols/index.ts'), 'utf8');
  const folder = new RegExp(`^ +'?${protocol}'?: .*import\\('\\./([\\w-]+)`, 'm').exec(registry)?.[1];
  return folder === undefined ? null : `src/protocols/${folder}`;
}

/** Returns the path of the README in a protocol's folder, or null if it has none. */
export function findProtocolReadme(protocol: string, root = projectRoot): string | null {
  const folder = findProtocolFolder(protocol, root);
  return folder !== null && existsSync(join(root, folder, 'README.md')) ? `${folder}/README.md` : null;
}

async function importModule(path: string, displayPath: string): Promise<Record<string, unknown>> {
  try {
    return (await import(/* @vite-ignore */ pathToFileURL(path).href)) as Record<string, unknown>;
  } catch (error) {
    throw new CourseError(`${displayPath} cannot be read: ${getErrorMessage(error)}`);
  }
}
