/** The learner's saved work: answers, runs and drafts. */

export type { Mark } from './credit';
export {
  /** @sideTools */
  createDraftId,
  /** @sideTools */
  type Draft,
  /** @sideTools */
  type ExerciseProgress,
  /** @sideTools */
  findLastPassingDraft,
} from './exercise-progress';
export { ProgressPanel } from './ProgressPanel';
export { downloadProgress, ProgressWarning, SaveFailureToast } from './ProgressWarning';
export {
  emptyLessonProgress,
  emptyProgress,
  /** @sideTools */
  getExerciseProgress,
  getLessonProgress,
  getLessonStatus,
  getPuzzleMark,
  getPuzzleProgress,
  hasStartedCourse,
  type LessonStatus,
  type PracticeAnswer,
  type Progress,
} from './progress';
export { UnknownRunsNotice } from './UnknownRunsNotice';
export {
  getProgressStore,
  useAllProgress,
  useHasStartedCourse,
  /** @sideTools */
  useHasUnsavedDrafts,
  /** @sideTools */
  useIsDraftSaved,
  useLessonStatus,
  useSavedRuns,
} from './use-progress';
