import { useEffect } from 'react';
import { isLessonFinished, type Progress } from '#/web/progress/progress';
import { getProgressStore } from '#/web/progress/use-progress';

function checkLessons({ lessons }: Progress): void {
  const hasOpenQuiz = Object.values(lessons).some(
    (lesson) =>
      !isLessonFinished(lesson) && Object.keys({ ...lesson.credits, ...lesson.questions }).length > 0,
  );
  // The boot script tells the reader about a failed download, and the next visit tries again.
  if (hasOpenQuiz) import('./finish-lessons').then(({ finishLessons }) => finishLessons()).catch(() => {});
}

/** Finishes a lesson with its last piece of work, whichever page, tab or imported file that comes from. */
export function useLessonCompletion(): void {
  useEffect(() => {
    const { store } = getProgressStore();
    checkLessons(store.getState().progress);
    return store.subscribe(({ progress }, previous) => {
      if (progress !== previous.progress) checkLessons(progress);
    });
  }, []);
}
