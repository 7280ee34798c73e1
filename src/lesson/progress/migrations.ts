/**
 * From older versions to the present one, a step at a time. Each step takes what its version wrote and gives what the
 * next reads. What a version had no word for is left out, and reading puts in what stands for "not yet".
 */

export type Data = Record<string, unknown>;

export const isData = (value: unknown): value is Data =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Version 0 had no version: the option of each bet, and which lessons were done. */
function fromVersion0(old: Data): Data {
  const lessons = new Map<string, Data>();
  for (const [slug, option] of Object.entries(isData(old.bets) ? old.bets : {})) {
    // It did not ask how sure one was. Guessing claims the least.
    lessons.set(slug, { touched: true, bet: { option, confidence: 'guessing' } });
  }
  for (const slug of Array.isArray(old.done) ? old.done : []) {
    if (typeof slug === 'string') lessons.set(slug, { ...lessons.get(slug), done: true });
  }
  return { version: 1, lessons: Object.fromEntries(lessons) };
}

/** Two lessons whose name is also that of a scenario in the lab, with the scenario that they are about. */
const scenarioOfLesson = new Map([
  ['raft', 'one-log'],
  ['cascading', 'four-tiers'],
]);

/**
 * Version 1 kept runs with the lesson or under the scenario of that name, whichever it was, and in the order in which
 * they were made. Where it could have been either, it is now both.
 */
function fromVersion1(old: Data): Data {
  const runs = new Map<string, unknown>();
  const without = (slug: string, lesson: unknown): unknown => {
    if (!isData(lesson)) return lesson;
    const { runs: kept, ...rest } = lesson;
    if (kept === undefined) return rest;
    const counted = Array.isArray(kept)
      ? kept.map((run, made) => (isData(run) ? { ...run, made } : run))
      : kept;
    runs.set(slug, counted);
    const scenario = scenarioOfLesson.get(slug);
    if (scenario !== undefined && lesson.touched === true) runs.set(scenario, counted);
    return rest;
  };
  if (!isData(old.lessons)) return { ...old, version: 2 };
  const lessons = Object.entries(old.lessons).map(([slug, lesson]) => [slug, without(slug, lesson)]);
  return { ...old, version: 2, lessons: Object.fromEntries(lessons), runs: Object.fromEntries(runs) };
}

const steps: readonly ((old: Data) => Data)[] = [fromVersion0, fromVersion1];

export function migrate(value: Data, version: number): Data {
  return steps.slice(version).reduce((data, step) => step(data), value);
}
