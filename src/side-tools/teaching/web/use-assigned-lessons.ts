import { useEffect, useState } from 'react';
import { type AssignedLesson, assignLesson } from '../model/assigned-lesson';

async function loadLesson(slug: string): Promise<AssignedLesson> {
  const { browserGrader } = await import('./browser-grader');
  const quiz = await browserGrader.loadQuiz(slug);
  return assignLesson(
    slug,
    quiz.map(({ id }) => id),
  );
}

/**
 * Loads the questions that the chosen lessons have today.
 * @returns `lessons` is null until all have loaded, so that no link lacks one.
 */
export function useAssignedLessons(slugs: readonly string[]) {
  const [loaded, setLoaded] = useState<readonly AssignedLesson[]>([]);
  const [failedSlugs, setFailedSlugs] = useState<readonly string[]>();
  useEffect(() => {
    let isCurrent = true;
    if (slugs.length > 0)
      Promise.all(slugs.map(loadLesson)).then(
        (lessons) => isCurrent && setLoaded(lessons),
        () => isCurrent && setFailedSlugs(slugs),
      );
    return () => {
      isCurrent = false;
    };
  }, [slugs]);
  const lessons = slugs.flatMap((slug) => loaded.find((lesson) => lesson.slug === slug) ?? []);
  return { lessons: lessons.length === slugs.length ? lessons : null, hasFailed: failedSlugs === slugs };
}
