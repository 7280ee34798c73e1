/** The code that an exercise can start from. */

import { findLastPassingDraft, getExerciseProgress, type Progress } from '#/web/progress';
import type { ProgressStore } from '#/web/progress/progress-store';
import { type CatalogEntry, catalog } from './catalog';
import { getSource } from './exercise-sources';

export interface StartingPoint {
  readonly title: string;
  readonly source: string;
  /** The exercise whose solution it reveals. */
  readonly reveals?: CatalogEntry;
}

/** Returns the stages that a stage builds on, in order. Empty for other exercises. */
const listEarlierStages = (entry: CatalogEntry): CatalogEntry[] =>
  catalog.filter(
    ({ lesson, stage }) => lesson === entry.lesson && stage !== null && stage < (entry.stage ?? 0),
  );

/** Records a look at a solution. A stage's solution contains those of the stages before it. */
export function recordSolutionView(entry: CatalogEntry, store: Pick<ProgressStore, 'viewSolution'>): void {
  for (const { slug } of [...listEarlierStages(entry), entry]) store.viewSolution(slug);
}

/** Returns at least one. The first opens while the exercise has no draft, and is never a solution of ours. */
export function listStartingPoints(entry: CatalogEntry, progress: Progress): readonly StartingPoint[] {
  const earlierStages = listEarlierStages(entry);
  const [first, previous] = [earlierStages[0], earlierStages.at(-1)];
  if (!first || !previous) return [{ title: 'The starter code', source: getSource(entry.slug, 'starter') }];
  const own = earlierStages.flatMap(({ slug, stage }) => {
    const earlier = getExerciseProgress(progress, slug);
    const draft = findLastPassingDraft(earlier) ?? earlier.drafts.at(-1);
    return draft ? { title: `Your code from stage ${stage}`, source: draft.source } : [];
  });
  return [
    own.at(-1) ?? { title: 'The starter code of stage 1', source: getSource(first.slug, 'starter') },
    {
      title: `Our solution of stage ${previous.stage}`,
      source: getSource(previous.slug, 'solution'),
      reveals: previous,
    },
  ];
}
