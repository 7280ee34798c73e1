/** The learner's saved work: answers, runs and drafts. */

export type { Mark } from './credit';
export { ProgressPanel } from './ProgressPanel';
export { downloadProgress, ProgressWarning, SaveFailureToast } from './ProgressWarning';
export {
  emptyLessonProgress,
  emptyProgress,
  getLessonProgress,
  getLessonStatus,
  getName,
  getPuzzleMark,
  getPuzzleProgress,
  hasFinishedLesson,
  hasStartedCourse,
  type LessonStatus,
  listEarlierNames,
  type PracticeAnswer,
  type Progress,
} from './progress';
export { SaveFileOffer } from './SaveFileOffer';
export { UnknownRunsNotice } from './UnknownRunsNotice';
export {
  getProgressStore,
  useAllProgress,
  useHasStartedCourse,
  useLessonStatus,
  useSavedRuns,
} from './use-progress';
