/**
 * Finds lessons and scenarios on the disk: `lessons/NN-slug/` and `src/protocols/<protocol>/scenarios/<name>.ts`.
 * A scenario is its file's default export. A lesson's `scenario.ts` also exports its worlds, and `lesson.ts` all the rest.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Found, FoundLesson } from '#/course/catalogue/read';
import type { Scenario } from '#/scenario/schema/scenario';
import { BadInput } from './answer';

export const projectRoot = fileURLToPath(new URL('../../', import.meta.url));

export async function findOnDisk(root = projectRoot): Promise<Found> {
  return { lessons: await findLessons(root), scenarios: await findScenarios(root) };
}

const foldersOf = (path: string): string[] =>
  existsSync(path)
    ? readdirSync(path, { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map((entry) => entry.name)
        .sort()
    : [];

/** In the order of their numbers. */
async function findLessons(root: string): Promise<Found['lessons']> {
  const lessons: FoundLesson[] = [];
  for (const folder of foldersOf(join(root, 'lessons'))) {
    const slug = /^\d{2}-(.+)$/.exec(folder)?.[1];
    if (slug === undefined) continue;
    const home = join(root, 'lessons', folder);
    // The schema says what is missing if a file is.
    const read = async (file: string): Promise<Record<string, unknown>> =>
      existsSync(join(home, file)) ? load(join(home, file), `lessons/${folder}/${file}`) : {};
    const { default: scenario, ...worlds } = await read('scenario.ts');
    const data = { ...(await read('lesson.ts')), scenario };
    const names = readdirSync(home).filter((name) => /\.(?:ts|mdx)$/.test(name));
    const texts = Object.fromEntries(
      names.sort().map((name) => [name, readFileSync(join(home, name), 'utf8')]),
    );
    lessons.push({ slug, data, worlds, texts });
  }
  return lessons;
}

async function findScenarios(root: string): Promise<Found['scenarios']> {
  const scenarios: { from: string; data: unknown }[] = [];
  const home = join(root, 'src/catalogue');
  for (const protocol of foldersOf(home)) {
    const folder = join(home, protocol, 'scenarios');
    if (!existsSync(folder)) continue;
    for (const file of readdirSync(folder).sort()) {
      if (!file.endsWith('.ts') || file.endsWith('.test.ts')) continue;
      const from = `src/catalogue/${protocol}/scenarios/${file}`;
      scenarios.push({ from, data: (await load(join(folder, file), from)).default });
    }
  }
  return scenarios;
}

export interface Usual {
  readonly protocol: string;
  readonly kinds: Scenario['kinds'];
}

/** What scenarios of a protocol begin with, the line that imports it, and its README; null where nothing is ready. */
export async function usualOf(
  protocol: string,
  root = projectRoot,
): Promise<(Usual & { line: string; readme: string }) | null> {
  const home = join(root, 'src/catalogue');
  for (const folder of foldersOf(home)) {
    const path = join(home, folder, 'defaults.ts');
    if (!existsSync(path)) continue;
    const words = Object.entries(await load(path, `src/catalogue/${folder}/defaults.ts`));
    const found = words.find(([, usual]) => (usual as Partial<Usual>).protocol === protocol);
    if (found) {
      const line = `import { ${found[0]} } from '#/catalogue/${folder}/defaults';`;
      return { ...(found[1] as Usual), line, readme: `src/protocols/${folder}/README.md` };
    }
  }
  return null;
}

/** The lines that import the systems of a protocol: nodes, links, knobs and buttons that a scenario can begin with. */
export async function systemsOf(protocol: string, root = projectRoot): Promise<string[]> {
  const lines: string[] = [];
  for (const folder of foldersOf(join(root, 'src/catalogue'))) {
    const place = `catalogue/${folder}/systems`;
    if (!existsSync(join(root, 'src', place))) continue;
    for (const file of readdirSync(join(root, 'src', place)).sort()) {
      const words = Object.entries(await load(join(root, 'src', place, file), `src/${place}/${file}`));
      const [name] = words.find(([, system]) => (system as Partial<Usual>).protocol === protocol) ?? [];
      if (name) lines.push(`import { ${name} } from '#/${place}/${file.replace(/\.ts$/, '')}';`);
    }
  }
  return lines;
}

async function load(path: string, shown: string): Promise<Record<string, unknown>> {
  try {
    return (await import(/* @vite-ignore */ pathToFileURL(path).href)) as Record<string, unknown>;
  } catch (error) {
    throw new BadInput(`${shown} cannot be read: ${error instanceof Error ? error.message : String(error)}`);
  }
}
