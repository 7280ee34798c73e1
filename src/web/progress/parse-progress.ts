/**
 * Parses untrusted progress from storage or a file. Each field is validated separately, so one bad value
 * doesn't invalidate the rest. Loaded lazily.
 */

import type * as z from 'zod/mini';
import { type Checklist, MAX_CALLS } from './checklist';
import { mergeNames } from './choices';
import {
  type CaseProgress,
  type DrillProgress,
  emptyCaseProgress,
  emptyDrillProgress,
  mergeDrills,
} from './drill-progress';
import { type ExerciseProgress, emptyExerciseProgress, mergeExercises } from './exercise-progress';
import { isRunTooLong, MAX_CHARACTERS, MAX_KEYS, TOO_LARGE_REASON, trimRun } from './limits';
import { mergePracticeAnswers } from './merge-progress';
import {
  emptyLessonProgress,
  emptyProgress,
  type LessonProgress,
  MIN_VERSION,
  type Progress,
  VERSION,
} from './progress';
import { emptyPuzzleProgress, type PuzzleProgress } from './puzzle-progress';
import {
  attemptSchema,
  bestMovesSchema,
  booleanSchema,
  callSchema,
  choiceSchema,
  countSchema,
  creditSchema,
  customItemSchema,
  dateSchema,
  dilemmaPredictionSchema,
  draftSchema,
  draftVersionSchema,
  firstAttemptSchema,
  givenUpSchema,
  levelSchema,
  movesSchema,
  objectSchema,
  openHintsSchema,
  practiceAnswerSchema,
  questionProgressSchema,
  storedDesignSchema,
  storedRunSchema,
  stringList,
  stringSchema,
  timestampSchema,
} from './schema';
import { listMissingDesigns, mergeDesigns, type StoredDesigns } from './stored-designs';
import { upgradeProgress } from './upgrade-progress';

export type ParseResult =
  | {
      readonly ok: true;
      readonly progress: Progress;
      /** Only a file has these. See `drawings.ts`. */
      readonly drawings: readonly string[];
      /** Paths of the values that were dropped, such as "lessons.cap.runs.3". */
      readonly invalidPaths: readonly string[];
    }
  /** The whole input was rejected. `reason` is shown to the learner. */
  | { readonly ok: false; readonly reason: string; readonly isNewerVersion: boolean };

type Dictionary<T> = Readonly<Record<string, T>>;

const reject = (reason: string, isNewerVersion = false): ParseResult => ({
  ok: false,
  reason,
  isNewerVersion,
});

type JsonObject = Dictionary<unknown>;

const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isSlug = (slug: string): boolean => /^[a-z0-9]+(?:-[a-z0-9]+)*$/.test(slug);

/** Parsing gives up once the invalid fields contain this many nested values in total. */
const INVALID_VALUE_BUDGET = 100_000;

/** Counts nested values, stopping once the count exceeds `max`. */
function countValues(value: unknown, max: number): number {
  let count = 0;
  const stack: unknown[] = [value];
  while (stack.length > 0 && count <= max) {
    const item = stack.pop();
    count++;
    if (typeof item !== 'object' || item === null) continue;
    const children = Object.values(item);
    if (children.length > max) return max + 1;
    for (const child of children) stack.push(child);
  }
  return count;
}

/** Where 1.x noted how far the learner had got in parts of a lesson that are gone. */
const RETIRED_LESSON_KEYS = [
  'answers',
  'challenge',
  'doneTasks',
  'isPredictionRevealed',
  'isStoryFinished',
  'prediction',
  'storyStepsSeen',
];

/** Parses the fields of one document and collects the paths of invalid ones. */
class FieldParser {
  readonly invalidPaths: string[] = [];
  private budget = INVALID_VALUE_BUDGET;

  constructor(private readonly maxKeys: number) {}

  /**
   * Returns `[value]` if it is valid, otherwise `[]`. An invalid value's size is subtracted from the budget,
   * which bounds the time spent on corrupt input.
   */
  private tryParse<T>(schema: z.ZodMiniType<T>, value: unknown, path: string): T[] {
    const size = countValues(value, this.budget);
    if (size <= this.budget) {
      const result = schema.safeParse(value);
      if (result.success) return [result.data];
    }
    this.budget -= size;
    this.invalidPaths.push(path);
    return [];
  }

  /**
   * Reports the fields of `value` that `parsed` lacks, such as those of a later release.
   * @param retiredKeys Fields of earlier releases that are dropped on purpose.
   */
  reportUnknownKeys(
    value: JsonObject,
    parsed: object,
    prefix: string,
    retiredKeys: readonly string[] = [],
  ): void {
    for (const key of Object.keys(value))
      if (!Object.hasOwn(parsed, key) && !retiredKeys.includes(key)) this.invalidPaths.push(prefix + key);
  }

  /** Parses one value, or returns `fallback` if it is missing or invalid. */
  parseField<T>(schema: z.ZodMiniType<T>, value: unknown, fallback: T, path: string): T {
    if (value === undefined) return fallback;
    const [parsed] = this.tryParse(schema, value, path);
    return parsed === undefined ? fallback : parsed;
  }

  parseList<T>(schema: z.ZodMiniType<T>, value: unknown, path: string): T[] {
    if (value === undefined) return [];
    if (!Array.isArray(value)) {
      this.invalidPaths.push(path);
      return [];
    }
    const items: T[] = [];
    for (const [i, item] of value.entries()) {
      items.push(...this.tryParse(schema, item, `${path}.${i}`));
      if (this.budget <= 0) break;
    }
    return items;
  }

  /**
   * Parses each entry of a record. `parseEntry` returns an empty array for an entry that it has reported as
   * invalid.
   */
  parseRecord<T>(
    value: unknown,
    path: string,
    parseEntry: (item: unknown, path: string, key: string) => T[],
  ): Dictionary<T> {
    if (value === undefined) return {};
    const keys = isJsonObject(value) ? Object.keys(value) : [];
    if (!isJsonObject(value) || keys.length > this.maxKeys) this.invalidPaths.push(path);
    const items: (readonly [string, T])[] = [];
    for (const key of keys.slice(0, this.maxKeys)) {
      const entryPath = `${path}.${key}`;
      // Never a valid key, and unsafe to assign.
      if (key === '__proto__') this.invalidPaths.push(entryPath);
      else
        for (const parsed of parseEntry((value as JsonObject)[key], entryPath, key))
          items.push([key, parsed]);
    }
    return Object.fromEntries(items);
  }

  parseChecklist(value: unknown): Checklist {
    if (value === undefined) return emptyProgress.checklist;
    if (!isJsonObject(value)) {
      this.invalidPaths.push('checklist');
      return emptyProgress.checklist;
    }
    const calls = this.parseList(callSchema, value.calls, 'checklist.calls');
    if (calls.length > MAX_CALLS) this.invalidPaths.push('checklist.calls');
    this.reportUnknownKeys(value, emptyProgress.checklist, 'checklist.');
    return {
      calls: calls.slice(0, MAX_CALLS),
      customItem: this.parseField(customItemSchema, value.customItem, '', 'checklist.customItem'),
      updatedAtMs: this.parseField(timestampSchema, value.updatedAtMs, 0, 'checklist.updatedAtMs'),
    };
  }

  parseExercise(value: unknown, path: string): ExerciseProgress[] {
    if (!isJsonObject(value)) {
      this.invalidPaths.push(path);
      return [];
    }
    const parsed = {
      drafts: this.parseList(draftSchema, value.drafts, `${path}.drafts`),
      removed: this.parseList(draftVersionSchema, value.removed, `${path}.removed`),
      hints: this.parseField(countSchema, value.hints, 0, `${path}.hints`),
      isSolved: this.parseField(booleanSchema, value.isSolved, false, `${path}.isSolved`),
      hasViewedSolution: this.parseField(
        booleanSchema,
        value.hasViewedSolution,
        false,
        `${path}.hasViewedSolution`,
      ),
      hasComparedSolution: this.parseField(
        booleanSchema,
        value.hasComparedSolution,
        false,
        `${path}.hasComparedSolution`,
      ),
    };
    this.reportUnknownKeys(value, parsed, `${path}.`);
    const exercise = mergeExercises(parsed, emptyExerciseProgress);
    const sources = new Set(exercise.drafts.map(({ source }) => source));
    if (parsed.drafts.some(({ source }) => !sources.has(source))) this.invalidPaths.push(`${path}.drafts`);
    return [exercise];
  }

  parseDesigns(value: unknown, path: string): StoredDesigns {
    const parsed = this.parseList(storedDesignSchema, value, path);
    const designs = mergeDesigns(parsed, []);
    if (listMissingDesigns(parsed, designs).length > 0) this.invalidPaths.push(path);
    return designs;
  }

  parsePuzzle(value: unknown, path: string): PuzzleProgress[] {
    if (!isJsonObject(value)) {
      this.invalidPaths.push(path);
      return [];
    }
    const parsePuzzleField = <K extends keyof PuzzleProgress>(
      key: K,
      schema: z.ZodMiniType<PuzzleProgress[K]>,
    ) => this.parseField(schema, value[key], emptyPuzzleProgress[key], `${path}.${key}`);
    const puzzle: PuzzleProgress = {
      moves: parsePuzzleField('moves', movesSchema),
      hints: parsePuzzleField('hints', countSchema),
      prediction: parsePuzzleField('prediction', dilemmaPredictionSchema),
      hasGivenUp: parsePuzzleField('hasGivenUp', givenUpSchema),
      best: parsePuzzleField('best', bestMovesSchema),
      movedAtMs: parsePuzzleField('movedAtMs', timestampSchema),
      bestRevision: parsePuzzleField('bestRevision', countSchema),
      restarts: parsePuzzleField('restarts', countSchema),
      firstAttempt: parsePuzzleField('firstAttempt', firstAttemptSchema),
      credit: parsePuzzleField('credit', creditSchema),
    };
    this.reportUnknownKeys(value, puzzle, `${path}.`);
    return [puzzle];
  }

  private parseCase(value: JsonObject, path: string): CaseProgress {
    const parseCaseField = <K extends keyof CaseProgress>(key: K, schema: z.ZodMiniType<CaseProgress[K]>) =>
      this.parseField(schema, value[key], emptyCaseProgress[key], `${path}.${key}`);
    const work: CaseProgress = {
      code: parseCaseField('code', stringSchema),
      responses: parseCaseField('responses', stringList),
      hints: parseCaseField('hints', countSchema),
      level: parseCaseField('level', levelSchema),
      updatedAtMs: parseCaseField('updatedAtMs', timestampSchema),
    };
    this.reportUnknownKeys(value, work, `${path}.`);
    return work;
  }

  parseDrill(value: unknown, path: string): DrillProgress[] {
    if (!isJsonObject(value)) {
      this.invalidPaths.push(path);
      return [];
    }
    const { cases, solvedCount, ...rest } = value;
    const parsed: DrillProgress = {
      // 3.2.0 saves one case, in the drill's own fields.
      cases:
        cases === undefined
          ? [this.parseCase(rest, path)]
          : this.parseList(objectSchema, cases, `${path}.cases`).map((work, i) =>
              this.parseCase(work, `${path}.cases.${i}`),
            ),
      solvedCount: this.parseField(countSchema, solvedCount, 0, `${path}.solvedCount`),
    };
    if (cases !== undefined) this.reportUnknownKeys(value, parsed, `${path}.`);
    const drill = mergeDrills(parsed, emptyDrillProgress);
    if (drill.cases.length < parsed.cases.length) this.invalidPaths.push(`${path}.cases`);
    return [drill];
  }

  parseLesson(value: unknown, path: string): LessonProgress[] {
    if (!isJsonObject(value)) {
      this.invalidPaths.push(path);
      return [];
    }
    // 1.0.0 writes `answers` and `challenge`, but puts nothing into them. Other answers must not vanish unnoticed.
    if (isJsonObject(value.answers) && Object.keys(value.answers).length > 0)
      this.invalidPaths.push(`${path}.answers`);
    const parseLessonField = <K extends keyof LessonProgress>(
      key: K,
      schema: z.ZodMiniType<LessonProgress[K]>,
    ) => this.parseField(schema, value[key], emptyLessonProgress[key], `${path}.${key}`);
    const lesson: LessonProgress = {
      isIntroTouched: parseLessonField('isIntroTouched', booleanSchema),
      questions: this.parseRecord(value.questions, `${path}.questions`, (question, entryPath) =>
        this.parseList(questionProgressSchema, [question], entryPath),
      ),
      firstAnswers: this.parseRecord(value.firstAnswers, `${path}.firstAnswers`, (attempt, entryPath) =>
        this.parseList(attemptSchema, [attempt], entryPath),
      ),
      credits: this.parseRecord(value.credits, `${path}.credits`, (credit, entryPath) =>
        this.parseList(creditSchema, [credit], entryPath),
      ),
      restarts: parseLessonField('restarts', countSchema),
      quizRestarts: parseLessonField('quizRestarts', countSchema),
      isDone: parseLessonField('isDone', booleanSchema),
      finishedOn: parseLessonField('finishedOn', dateSchema),
      updatedAtMs: parseLessonField('updatedAtMs', timestampSchema),
    };
    this.reportUnknownKeys(value, lesson, `${path}.`, RETIRED_LESSON_KEYS);
    return [lesson];
  }
}

function parseFields(value: JsonObject, maxKeys: number): ParseResult {
  const parser = new FieldParser(maxKeys);
  const withValidSlug =
    (parseLesson: (value: unknown, path: string) => LessonProgress[]) =>
    (item: unknown, path: string, slug: string) => {
      if (isSlug(slug)) return parseLesson(item, path);
      parser.invalidPaths.push(path);
      return [];
    };
  const parseTimestamp = (timestamp: unknown, path: string) =>
    parser.parseField(timestampSchema, timestamp, 0, path);
  const progress: Progress = {
    version: VERSION,
    lessons: parser.parseRecord(
      value.lessons,
      'lessons',
      withValidSlug((item, path) => parser.parseLesson(item, path)),
    ),
    runs: parser.parseRecord(value.runs, 'runs', (runs, path) => {
      const items = parser.parseList(storedRunSchema, runs, path);
      if (items.some(isRunTooLong)) parser.invalidPaths.push(path);
      return [items.map(trimRun)];
    }),
    checklist: parser.parseChecklist(value.checklist),
    practice: parser.parseRecord(value.practice, 'practice', (list, path) => {
      const parsed = parser.parseList(practiceAnswerSchema, list, path);
      const answers = mergePracticeAnswers(parsed, []);
      if (answers.length < parsed.length) parser.invalidPaths.push(path);
      return answers.length > 0 ? [answers] : [];
    }),
    incidents: parser.parseRecord(value.incidents, 'incidents', (item, path) =>
      parser.parseList(questionProgressSchema, [item], path),
    ),
    openHints: parser.parseRecord(value.openHints, 'openHints', (item, path) =>
      parser.parseList(openHintsSchema, [item], path),
    ),
    exercises: parser.parseRecord(value.exercises, 'exercises', (item, path) =>
      parser.parseExercise(item, path),
    ),
    designs: parser.parseDesigns(value.designs, 'designs'),
    systems: parser.parseDesigns(value.systems, 'systems'),
    puzzles: parser.parseRecord(value.puzzles, 'puzzles', (item, path) => parser.parsePuzzle(item, path)),
    drills: parser.parseRecord(value.drills, 'drills', (item, path) => parser.parseDrill(item, path)),
    names: mergeNames(parser.parseList(choiceSchema, value.names, 'names'), []),
    settings: parser.parseRecord(value.settings, 'settings', (item, path) =>
      parser.parseList(choiceSchema, [item], path),
    ),
    resetAtMs: parseTimestamp(value.resetAtMs, 'resetAtMs'),
    runsDeletedAtMs: parseTimestamp(value.runsDeletedAtMs, 'runsDeletedAtMs'),
  };
  const drawings = parser.parseList(stringSchema, value.drawings, 'drawings');
  // Until 2.0, `route` chose a path through the course.
  parser.reportUnknownKeys(value, { ...progress, drawings }, '', ['route']);
  return {
    ok: true,
    progress: upgradeProgress(progress, value.version as number),
    drawings,
    invalidPaths: parser.invalidPaths,
  };
}

/** Parses serialized progress. Never throws. */
export function parseProgress(text: string, maxKeys = MAX_KEYS): ParseResult {
  if (text.length > MAX_CHARACTERS) return reject(TOO_LARGE_REASON);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return reject('It is not JSON, so it is not progress from Faultline.');
  }
  if (!isJsonObject(value) || typeof value.version !== 'number')
    return reject('It is JSON, but not progress from Faultline.');
  const { version } = value;
  if (version > VERSION) {
    return reject(
      `It was written by a newer version of Faultline (${version}; this one reads up to ${VERSION}). Reload the page to get the newer version, then try again.`,
      true,
    );
  }
  if (version < MIN_VERSION) return reject(`It has a format that Faultline can’t read (version ${version}).`);
  return parseFields(value, maxKeys);
}
