/** The visual half of a lesson: its vocabulary, its flow, its questions, and what a learner keeps of it. */

export { LessonProvider, type LessonProviderProps, type Proof } from './page/LessonContext';
export { LessonText, type LessonTextProps } from './page/LessonText';
export { type PreparedLesson, prepareLesson } from './page/prepare';
export { keptRunOf, onEnd, replay } from './players/kept-run';
export { linkHash } from './players/share';
export { createPlayer, createTeller, usePlayer, usePlayerState } from './players/use-player';
export { downloadProgress } from './progress/download';
export { ProgressPanel } from './progress/ProgressPanel';
export { ProgressTrouble } from './progress/ProgressTrouble';
export { type LessonProgress, type Mark, markOf, progressOf } from './progress/progress';
export { type Standing, standingIn, stoppedIn } from './progress/standing';
export {
  learnersProgress,
  useAllProgress,
  useBegun,
  useKeptRuns,
  useLessonMark,
  useLessonProgress,
  useRoute,
} from './progress/use-progress';
export type { KeptRun } from './questions/answer';
export { kindModules } from './questions/kinds/load';
export { logLesson, logQuestions } from './questions/kinds/log-samples';
export { sampleLesson, sampleQuestions } from './questions/kinds/samples';
export { QuestionSamples } from './questions/Samples';
export { reference, type Word } from './reference';
export { vocabulary } from './vocabulary';
