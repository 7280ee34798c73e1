/**
 * Loads lessons from `lessons/<slug>/` and scenarios from `src/protocols/<protocol>/scenarios/`.
 * A scenario is its file's default export. A lesson's `scenario.ts` also exports its variants, and
 * `lesson.ts` exports the rest of its data. `pictures.ts` is optional, also in the folder of a project's stage.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { listExerciseFolders } from '#/course/node/list-exercise-folders';
import { readCourse } from '#/course/node/read-course';
import { readPuzzles } from '#/course/node/read-puzzles';
import type { RawContent, RawGuide, RawLesson } from '#/course/parse-content';
import { getErrorMessage, UsageError, withUsageErrors } from './command';

export const projectRoot = fileURLToPath(new URL('../../', import.meta.url));

/**
 * Imports all lessons and scenarios, without validating them.
 * @param onlySlug Leaves out the other lessons, if the course has this one.
 * @throws {UsageError} If a module fails to load, or `lessons/course.ts` disagrees with the folders.
 */
export async function loadRawContent(root = projectRoot, onlySlug?: string): Promise<RawContent> {
  const scenarios = await loadScenarios(root);
  return { lessons: await loadLessons(root, scenarios, onlySlug), scenarios };
}

const listFolders = (path: string): string[] =>
  existsSync(path)
    ? readdirSync(path, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map((entry) => entry.name)
        .sort()
    : [];

/** Loads the lessons in course order. */
async function loadLessons(
  root: string,
  labScenarios: RawContent['scenarios'],
  onlySlug: string | undefined,
): Promise<RawContent['lessons']> {
  const scenarios = new Map(labScenarios.map(({ source, data }) => [basename(source, '.ts'), data]));
  const lessons: RawLesson[] = [];
  const { slugs, finalBreaks } = withUsageErrors(() => readCourse(root));
  for (const slug of onlySlug && slugs.includes(onlySlug) ? [onlySlug] : slugs) {
    lessons.push(await loadLesson(root, slug, scenarios, finalBreaks));
  }
  return lessons;
}

/**
 * Imports one lesson's folder, which the course need not list.
 * @param scenarios The lab's scenarios by name, for the guides of a project.
 */
export async function loadLesson(
  root: string,
  slug: string,
  scenarios: RawGuide['scenarios'],
  finalBreaks: readonly string[],
): Promise<RawLesson> {
  const directory = join(root, 'lessons', slug);
  // If a file is missing, schema validation reports the missing fields later.
  const importIfPresent = async (file: string): Promise<Record<string, unknown>> =>
    existsSync(join(directory, file)) ? importModule(join(directory, file), `lessons/${slug}/${file}`) : {};
  const { default: scenario, ...variants } = await importIfPresent('scenario.ts');
  const data = { ...(await importIfPresent('lesson.ts')), scenario };
  const stages = withUsageErrors(() => listExerciseFolders(root, slug))
    .filter(({ stage }) => stage !== null)
    .map((stage) => ({ slug: stage.slug, prefix: `project/${basename(stage.folder)}/` }));
  const guides: RawGuide[] = [];
  for (const { slug: stageSlug, prefix } of stages) {
    const pictures = await importIfPresent(`${prefix}pictures.ts`);
    guides.push({ slug: stageSlug, file: `${prefix}guide.mdx`, pictures, scenarios });
  }
  const names = ['', ...(stages.length > 0 ? ['project/'] : []), ...stages.map(({ prefix }) => prefix)]
    .flatMap((prefix) => readdirSync(join(directory, prefix)).map((name) => prefix + name))
    .filter((name) => /\.(?:ts|mdx)$/.test(name));
  const texts = Object.fromEntries(
    names.sort().map((name) => [name, readFileSync(join(directory, name), 'utf8')]),
  );
  return {
    slug,
    data,
    variants,
    pictures: await importIfPresent('pictures.ts'),
    guides,
    puzzles: await readPuzzles(root, slug).catch((error: unknown) => {
      throw new UsageError(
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
    throw new UsageError(
      `${displayPath} cannot be read: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}
