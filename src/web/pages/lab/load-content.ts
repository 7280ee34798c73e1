/**
 * Loads every scenario, with or without a lesson, for the pages that list them all. Needs no lesson text, so
 * it works offline.
 */

import { lessonScenarios } from 'virtual:lesson-scenarios';
import { type Content, parseContent } from '#/course/parse-content';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { loadPuzzleScenario, puzzleScenarioNames } from './puzzle-scenarios';

const protocolScenarios = import.meta.glob('/src/protocols/*/scenarios/*.ts', {
  import: 'default',
  eager: true,
});

let cached: Promise<Content> | null = null;

async function readContent(): Promise<Content> {
  const scenarios = Object.entries(protocolScenarios)
    .filter(([, data]) => !lessonScenarios.some((lesson) => lesson.data === data))
    .map(([source, data]) => ({ source, data }));
  const { content, errors } = parseContent({
    lessons: [],
    scenarios: [...lessonScenarios, ...scenarios],
  });
  if (errors.length > 0) throw new Error(errors.join('\n'));
  const lessons = lessonScenarios.map(({ source, data }) => ({
    slug: source,
    data: { scenario: content.scenarios[data.name] as Scenario },
  }));
  return { ...content, lessons };
}

/** Loads and caches the scenarios. Throws if one is invalid. */
export function loadContent(): Promise<Content> {
  cached ??= readContent();
  return cached;
}

/** Lists the names that a link to an embed may have. */
export async function loadScenarioNames(): Promise<string[]> {
  return [...Object.keys((await loadContent()).scenarios), ...puzzleScenarioNames];
}

/** Returns undefined for an unknown name. */
export async function loadScenario(name: string): Promise<Scenario | undefined> {
  return (await loadContent()).scenarios[name] ?? loadPuzzleScenario(name);
}
