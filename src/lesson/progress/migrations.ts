/**
 * Migrates stored progress one version at a time. Fields that a version lacked are omitted; the parser fills
 * in defaults.
 */

export type JsonObject = Record<string, unknown>;

export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Version 0 had no version field. It stored each prediction's option and the finished lessons. */
function fromVersion0(old: JsonObject): JsonObject {
  const lessons = new Map<string, JsonObject>();
  for (const [slug, option] of Object.entries(isJsonObject(old.bets) ? old.bets : {})) {
    // Version 0 didn't record confidence, so assume the lowest.
    lessons.set(slug, { touched: true, bet: { option, confidence: 'guessing' } });
  }
  for (const slug of Array.isArray(old.done) ? old.done : []) {
    if (typeof slug === 'string') lessons.set(slug, { ...lessons.get(slug), done: true });
  }
  return { version: 1, lessons: Object.fromEntries(lessons) };
}

/** Lessons whose slug is also the name of a sandbox scenario, mapped to their own scenario. */
const scenarioByLesson = new Map([
  ['raft', 'one-log'],
  ['cascading', 'four-tiers'],
]);

/**
 * Version 1 stored runs in creation order under a name that could be a lesson or a scenario. Ambiguous runs
 * are copied to both.
 */
function fromVersion1(old: JsonObject): JsonObject {
  const runs = new Map<string, unknown>();
  const extractRuns = (slug: string, lesson: unknown): unknown => {
    if (!isJsonObject(lesson)) return lesson;
    const { runs: savedRuns, ...rest } = lesson;
    if (savedRuns === undefined) return rest;
    const numberedRuns = Array.isArray(savedRuns)
      ? savedRuns.map((run, index) => (isJsonObject(run) ? { ...run, made: index } : run))
      : savedRuns;
    runs.set(slug, numberedRuns);
    const scenario = scenarioByLesson.get(slug);
    if (scenario !== undefined && lesson.touched === true) runs.set(scenario, numberedRuns);
    return rest;
  };
  if (!isJsonObject(old.lessons)) return { ...old, version: 2 };
  const lessons = Object.entries(old.lessons).map(([slug, lesson]) => [slug, extractRuns(slug, lesson)]);
  return { ...old, version: 2, lessons: Object.fromEntries(lessons), runs: Object.fromEntries(runs) };
}

const migrations: readonly ((old: JsonObject) => JsonObject)[] = [fromVersion0, fromVersion1];

export function migrate(value: JsonObject, version: number): JsonObject {
  return migrations.slice(version).reduce((data, migration) => migration(data), value);
}
