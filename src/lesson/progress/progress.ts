/**
 * What a learner has done, as it is kept in the browser and in an exported file. Plain data with a version; it
 * holds no verdict about the learner beyond what was answered and what the run said.
 */

import { type Checklist, emptyChecklist } from '../checklist/checklist-state';
import type { Attempt, Confidence, KeptRun } from '../questions/answer';

export const VERSION = 2;

/** A run of the learner's own. */
export interface OwnRun extends KeptRun {
  /** When it was last carried on, in milliseconds since 1970; older versions only counted. */
  readonly made: number;
}

export interface LessonProgress {
  /** The opening figure was played or broken. */
  readonly touched: boolean;
  readonly bet: { readonly option: string; readonly confidence: Confidence } | null;
  readonly reconciled: boolean;
  /** How many beats of the story have been reached. */
  readonly beats: number;
  readonly told: boolean;
  /** Every try at each question, by the question's id. Questions that are gone keep theirs. */
  readonly answers: Readonly<Record<string, readonly Attempt[]>>;
  readonly puzzle: {
    /** Rungs of the hint ladder seen. */
    readonly hints: number;
    /** The run that filled each cell, and the rungs seen before it did. */
    readonly cells: Readonly<Record<string, { readonly run: KeptRun; readonly hints: number }>>;
    /** Cells rightly said to be impossible. */
    readonly ruledOut: readonly string[];
    readonly met: boolean;
  };
  readonly done: boolean;
  /** The day on which it was done, as 2026-03-09 where the learner was; null where it is not, or an older lab kept it. */
  readonly finishedOn: string | null;
  /** When something was last done in it, in milliseconds since 1970; 0 where an older version kept it. */
  readonly at: number;
}

export interface Progress {
  readonly version: typeof VERSION;
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  /** The learner's own runs by scenario, oldest first, wherever they were made. A lesson's scenario has a name of its own. */
  readonly runs: Readonly<Record<string, readonly OwnRun[]>>;
  /** The way through the course that was chosen last; `name` is null where it was given up. */
  readonly route: { readonly name: string | null; readonly at: number };
  /** What they take home from the last lesson. */
  readonly checklist: Checklist;
  /** When all was last forgotten, and all runs deleted: what another tab has from before that does not come back. */
  readonly forgotten: number;
  readonly runsDeleted: number;
}

export const nothing: Progress = {
  version: VERSION,
  lessons: {},
  runs: {},
  route: { name: null, at: 0 },
  checklist: emptyChecklist,
  forgotten: 0,
  runsDeleted: 0,
};

export const untouched: LessonProgress = {
  touched: false,
  bet: null,
  reconciled: false,
  beats: 0,
  told: false,
  answers: {},
  puzzle: { hints: 0, cells: {}, ruledOut: [], met: false },
  done: false,
  finishedOn: null,
  at: 0,
};

/** A member of a record by a name that may be any, `constructor` included. */
export const own = <T>(record: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(record, name) ? record[name] : undefined;

export const progressOf = (all: Progress, lesson: string): LessonProgress =>
  own(all.lessons, lesson) ?? untouched;

export type Mark = 'new' | 'started' | 'done';

/** What the course map shows beside a lesson. */
export function markOf(lesson: LessonProgress): Mark {
  if (lesson.done) return 'done';
  const { touched, bet, beats, answers, puzzle } = lesson;
  const started =
    touched ||
    bet !== null ||
    beats > 0 ||
    Object.keys(answers).length > 0 ||
    Object.keys(puzzle.cells).length > 0;
  return started ? 'started' : 'new';
}

/** The lesson in which something was done last, by its slug. Null before anything is. */
export function lastVisited({ lessons }: Progress): string | null {
  let last: { readonly slug: string; readonly at: number } | null = null;
  for (const [slug, lesson] of Object.entries(lessons)) {
    if (markOf(lesson) === 'new' || (last !== null && lesson.at <= last.at)) continue;
    last = { slug, at: lesson.at };
  }
  return last?.slug ?? null;
}
