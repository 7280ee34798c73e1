/** Finishes the lessons that have nothing left to do. Loaded lazily, by `useLessonCompletion`. */

import { lessonLoaders } from 'virtual:lesson-loaders';
import { quizQuestions } from 'virtual:lesson-practice-index';
import { puzzles } from 'virtual:lesson-puzzle-index';
import { listIds } from '#/course/grading/successors';
import { getLessonProgress, getOwn, isLessonFinished, type Progress } from '#/web/progress/progress';
import { getProgressStore } from '#/web/progress/use-progress';
import { isPuzzleDone, isQuestionDone } from './lesson-tasks';

const getProgress = () => getProgressStore().store.getState().progress;

/** Checks all but whether the answers are right, so that only a lesson near its end is downloaded. */
function mayFinish(progress: Progress, slug: string): boolean {
  const lesson = getLessonProgress(progress, slug);
  const hasWork = (id: string) => getOwn(lesson.credits, id) ?? getOwn(lesson.questions, id);
  return (
    !isLessonFinished(lesson) &&
    (quizQuestions[slug] ?? []).every((question) => listIds(question).some(hasWork)) &&
    puzzles.every((puzzle) => puzzle.lesson !== slug || isPuzzleDone(progress, slug, puzzle))
  );
}

/** @throws If a lesson can't be downloaded. The others are finished all the same. */
export async function finishLessons(): Promise<void> {
  const candidates = Object.entries(lessonLoaders).filter(([slug]) => mayFinish(getProgress(), slug));
  await Promise.all(
    candidates.map(async ([slug, loadLesson]) => {
      const [{ data }, { getStanding }] = await Promise.all([loadLesson(), import('./quiz/quiz-turns')]);
      getProgressStore().update(slug, (lesson) => {
        // The progress may have changed during the download.
        const isDone =
          mayFinish(getProgress(), slug) &&
          data.quiz.every((question) => isQuestionDone(lesson, getStanding(lesson, question)));
        return isDone ? { ...lesson, isDone } : lesson;
      });
    }),
  );
}
