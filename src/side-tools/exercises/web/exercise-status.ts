/** How far a learner is with the exercises, as the list shows it. */

import { getExerciseProgress, type LessonStatus, type Progress } from '#/web/progress';

export function getExerciseStatus(progress: Progress, slug: string): LessonStatus {
  const { isSolved, drafts } = getExerciseProgress(progress, slug);
  if (isSolved) return 'done';
  return drafts.length > 0 ? 'started' : 'new';
}

/**
 * Returns the stage to work on: the furthest one that is started, or else the one after the furthest that is
 * solved. After the last stage, it is the first that was skipped. Undefined if all are solved.
 */
export function findNextStage<Stage extends { status: LessonStatus }>(
  stages: readonly Stage[],
): Stage | undefined {
  const furthest = stages.findLastIndex(({ status }) => status !== 'new');
  return [...stages.slice(Math.max(furthest, 0)), ...stages].find(({ status }) => status !== 'done');
}
