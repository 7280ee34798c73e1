/**
 * The catalogue: which lessons and scenarios there are. The command line or the bundler finds them and hands them
 * in as they are; here they are read by their schemas, and what does not fit is said in sentences.
 */

import { problems } from '#/scenario/schema/problems';
import { type Scenario, scenario as scenarioSchema } from '#/scenario/schema/scenario';
import { type LessonData, lessonData } from '../schema/lesson';

/** `Data` is what is known of each lesson. The tools need only its scenario. */
export interface Catalogue<Data = Pick<LessonData, 'scenario'>> {
  /** In the order of the course. */
  readonly lessons: readonly { readonly slug: string; readonly data: Data }[];
  /** Those of lessons and those that belong to none, by name. */
  readonly scenarios: Readonly<Record<string, Scenario>>;
}

/** What was found, before anybody looked at it. */
export interface Found {
  readonly lessons: readonly FoundLesson[];
  /** `from`: where it was found, for messages. */
  readonly scenarios: readonly { readonly from: string; readonly data: unknown }[];
}

export interface FoundLesson {
  readonly slug: string;
  readonly data: unknown;
  /** The worlds it speaks of, by the names that its author gave them; where there is a disk. */
  readonly worlds?: Readonly<Record<string, unknown>>;
  /** The texts of its folder, by the names of the files; where there is a disk. */
  readonly texts?: Readonly<Record<string, string>>;
}

export interface Read {
  readonly catalogue: Catalogue<LessonData>;
  /** One sentence for each thing that was left out, and why. */
  readonly wrong: readonly string[];
}

export function readCatalogue(found: Found): Read {
  const lessons: { slug: string; data: LessonData }[] = [];
  const scenarios: Record<string, Scenario> = Object.create(null);
  const wrong: string[] = [];
  const add = (scenario: Scenario, from: string) => {
    if (Object.hasOwn(scenarios, scenario.name)) {
      wrong.push(`${from}: another scenario is called ${scenario.name} already.`);
    } else scenarios[scenario.name] = scenario;
  };
  for (const { slug, data } of found.lessons) {
    const read = lessonData.safeParse(data);
    if (read.success) {
      lessons.push({ slug, data: read.data });
      add(read.data.scenario, `lesson ${slug}`);
    } else {
      wrong.push(`lesson ${slug}: ${problems(read.error).join('; ')}.`);
      // Its author may want to see it run before the rest is written.
      const alone = scenarioSchema.safeParse((data as { scenario?: unknown } | null)?.scenario);
      if (alone.success) add(alone.data, `lesson ${slug}`);
    }
  }
  for (const { from, data } of found.scenarios) {
    const read = scenarioSchema.safeParse(data);
    if (read.success) add(read.data, from);
    else wrong.push(`${from}: ${problems(read.error).join('; ')}.`);
  }
  return { catalogue: { lessons, scenarios }, wrong };
}

export const scenarioNamed = (catalogue: Catalogue, name: string): Scenario | null =>
  Object.hasOwn(catalogue.scenarios, name) ? (catalogue.scenarios[name] ?? null) : null;
