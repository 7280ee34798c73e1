/** The code that an exercise can start from. */

import { findLastPassingDraft, getExerciseProgress, type Progress } from '#/web/progress';
import { type CatalogEntry, catalog } from './catalog';
import { designExamples } from './design-examples';
import { getSource } from './exercise-sources';

export interface StartingPoint {
  readonly title: string;
  readonly source: string;
  /** The slug of the exercise whose solution it reveals. */
  readonly reveals?: string;
}

/**
 * Returns at least one. The first opens while the exercise has no draft.
 * @param entry Null for the blank exercise.
 */
export function listStartingPoints(entry: CatalogEntry | null, progress: Progress): readonly StartingPoint[] {
  if (!entry) return designExamples;
  const source = getSource(entry.slug, 'starter');
  const previous = catalog.find(
    ({ lesson, stage }) => lesson === entry.lesson && stage === (entry.stage ?? 0) - 1,
  );
  if (!previous) return [{ title: 'The starter code', source }];
  const reference = { title: `Our solution of stage ${previous.stage}`, source, reveals: previous.slug };
  const earlier = getExerciseProgress(progress, previous.slug);
  const own = findLastPassingDraft(earlier) ?? earlier.drafts.at(-1);
  return own
    ? [{ title: `Your code from stage ${previous.stage}`, source: own.source }, reference]
    : [reference];
}
