/**
 * Everything the app can show by name: the lessons' scenarios and those that belong to no lesson. It is loaded by
 * the pages that offer all of them, and by no lesson. It needs no lesson's text, so it works offline without them.
 */
import { ofLessons } from 'virtual:lesson-scenarios';
import { scenarioLoaders } from '#/catalogue/loaders';
import { type Catalogue, readCatalogue } from '#/course/catalogue/read';
import type { Scenario } from '#/scenario/schema/scenario';

let found: Promise<Catalogue> | null = null;

async function read(): Promise<Catalogue> {
  const scenarios = await Promise.all(
    Object.entries(scenarioLoaders).map(async ([from, load]) => ({ from, data: await load() })),
  );
  const { catalogue, wrong } = readCatalogue({ lessons: [], scenarios: [...ofLessons, ...scenarios] });
  if (wrong.length > 0) throw new Error(wrong.join('\n'));
  const lessons = ofLessons.map(({ from, data }) => ({
    slug: from,
    data: { scenario: catalogue.scenarios[data.name] as Scenario },
  }));
  return { ...catalogue, lessons };
}

/** The whole catalogue, read once. Throws what is wrong with it, in sentences. */
export function loadCatalogue(): Promise<Catalogue> {
  found ??= read();
  return found;
}

export async function scenarioNames(): Promise<string[]> {
  return Object.keys((await loadCatalogue()).scenarios);
}

/** The scenario with this name, or undefined if the lab has none. */
export async function loadScenario(name: string): Promise<Scenario | undefined> {
  return (await loadCatalogue()).scenarios[name];
}
