/** Parses the raw lessons and scenarios that the CLI or the bundler has loaded. */

import { formatIssues } from '#/engine/scenario/schema/format-issues';
import { type Scenario, scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { parseLesson } from './parse-lesson';
import type { Playground } from './playground/playground';
import type { Solution } from './puzzles/solution';
import type { LessonData } from './schema/lesson';
import type { Puzzle } from './schema/puzzle';

/**
 * All lessons and scenarios. `Data` is the subset of each lesson's fields that is loaded. By default that is
 * only its scenario.
 */
export interface Content<Data = Pick<LessonData, 'scenario'>> {
  /** In course order. */
  readonly lessons: readonly { readonly slug: string; readonly data: Data }[];
  /** Lesson and standalone scenarios, by name. */
  readonly scenarios: Readonly<Record<string, Scenario>>;
}

/** Unvalidated input. */
export interface RawContent {
  readonly lessons: readonly RawLesson[];
  /** `source` says where the scenario came from, for error messages. */
  readonly scenarios: readonly { readonly source: string; readonly data: unknown }[];
}

export interface RawLesson {
  readonly slug: string;
  readonly data: unknown;
  /** The lesson's exported variants, by name. Only set when loaded from disk. */
  readonly variants?: Readonly<Record<string, unknown>>;
  /** The exports of the lesson's `pictures.ts`. Only set when loaded from disk. */
  readonly pictures?: Readonly<Record<string, unknown>>;
  /** The items of `puzzles.ts`, each with its entry in `solutions.json`. Only set when loaded from disk. */
  readonly puzzles?: readonly { readonly puzzle: Puzzle; readonly solution: Solution | undefined }[];
  /** The default export of `playground.ts`, if the lesson has one. Only set when loaded from disk. */
  readonly playground?: Playground | undefined;
  /** The ids of the puzzles that the final test sets instead of a lesson. Only set when loaded from disk. */
  readonly finalBreaks?: readonly string[];
  /** The contents of the lesson's files, by file name. Only set when loaded from disk. */
  readonly files?: Readonly<Record<string, string>>;
}

export interface ParsedContent {
  readonly content: Content<LessonData>;
  /** One message per skipped lesson or scenario. */
  readonly errors: readonly string[];
}

/** Validates raw content against the schemas. Invalid items are skipped and reported in `errors`. */
export function parseContent(raw: RawContent): ParsedContent {
  const lessons: { slug: string; data: LessonData }[] = [];
  const scenarios: Record<string, Scenario> = Object.create(null);
  const errors: string[] = [];
  const addScenario = (scenario: Scenario, source: string) => {
    if (Object.hasOwn(scenarios, scenario.name)) {
      errors.push(`${source}: another scenario is called ${scenario.name} already.`);
    } else scenarios[scenario.name] = scenario;
  };
  for (const { slug, data } of raw.lessons) {
    const parsed = parseLesson(data);
    if ('data' in parsed) {
      lessons.push({ slug, data: parsed.data });
      addScenario(parsed.data.scenario, `lesson ${slug}`);
    } else {
      errors.push(`lesson ${slug}: ${parsed.error}`);
      // Keep a valid scenario, so that authors can run it before the lesson is finished.
      const parsedScenario = scenarioSchema.safeParse((data as { scenario?: unknown } | null)?.scenario);
      if (parsedScenario.success) addScenario(parsedScenario.data, `lesson ${slug}`);
    }
  }
  // A lesson can re-export a scenario from its protocol's folder, so the same object may come twice.
  const lessonScenarios = new Set(
    raw.lessons.map(({ data }) => (data as { scenario?: unknown } | null)?.scenario),
  );
  for (const { source, data } of raw.scenarios) {
    if (data !== undefined && lessonScenarios.has(data)) continue;
    const parsed = scenarioSchema.safeParse(data);
    if (parsed.success) addScenario(parsed.data, source);
    else errors.push(`${source}: ${formatIssues(parsed.error).join('; ')}.`);
  }
  return { content: { lessons, scenarios }, errors };
}

export const findScenario = (content: Content, name: string): Scenario | null =>
  Object.hasOwn(content.scenarios, name) ? (content.scenarios[name] ?? null) : null;
