/**
 * Size limits for stored progress. The learner's own drafts, runs and practice answers are limited only by the
 * browser's quota, so nothing is ever evicted.
 */

import { MAX_INPUTS } from '#/engine/share-links/constants';
import type { SavedRun } from './answer';

/** An import adds designs, drafts to an exercise, runs to a scenario or answers to a question up to this total. */
export const MAX_ITEMS_AFTER_IMPORT = 100;

/** Maximum keys per record, far above any real number of lessons, scenarios or questions. */
export const MAX_KEYS = 2_000;

/** Maximum length of serialized progress: twice the usual browser quota per origin. */
export const MAX_CHARACTERS = 10_000_000;

/** A character takes at most three bytes, and so does a byte order mark. */
export const MAX_FILE_BYTES = 3 * (MAX_CHARACTERS + 1);

export const TOO_LARGE_REASON = 'It is too large to be progress from Faultline.';

/** Maps a record's values. Returns the same record if nothing changed, to avoid re-renders. */
export function mapValuesStable<T>(
  record: Readonly<Record<string, T>>,
  transform: (value: T) => T,
): Readonly<Record<string, T>> {
  const next = Object.entries(record).map(([name, value]) => [name, transform(value)] as const);
  return next.some(([name, value]) => value !== record[name]) ? Object.fromEntries(next) : record;
}

export const isRunTooLong = ({ steps }: SavedRun): boolean => steps.length > MAX_INPUTS;

export const trimRun = <R extends SavedRun>(run: R): R =>
  isRunTooLong(run) ? { ...run, steps: run.steps.slice(0, MAX_INPUTS) } : run;
