/** The learner's saved work: answers, runs and drafts. */

export type { Mark } from './credit';
export { ProgressPanel } from './ProgressPanel';
export { downloadProgress, ProgressWarning, SaveFailureToast } from './ProgressWarning';
export {
  emptyLessonProgress,
  emptyProgress,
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
  useLessonStatus,
  useSavedRuns,
} from './use-progress';
