/** The learner's saved work: answers, runs and drafts. */

export type { Mark } from './credit';
export { createDraftId, type Draft, type ExerciseProgress, findLastPassingDraft } from './exercise-progress';
export { ProgressPanel } from './ProgressPanel';
export { downloadProgress, ProgressWarning, SaveFailureToast } from './ProgressWarning';
export {
  emptyLessonProgress,
  emptyProgress,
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
  useHasUnsavedDrafts,
  useIsDraftSaved,
  useLessonStatus,
  useSavedRuns,
} from './use-progress';
