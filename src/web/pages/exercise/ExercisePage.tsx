/** An exercise page. The task is prerendered. The editor and the sandbox load after it. */

import { lessons } from 'virtual:lessons';
import { lazy, Suspense } from 'react';
import { AssignmentLink } from '#/web/pages/teach/AssignmentLink';
import { getExerciseProgress, ProgressWarning, useAllProgress } from '#/web/progress';
import { Link } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { CheckIcon } from '#/web/ui';
import { catalog } from './catalog';
import styles from './Exercise.module.css';
import { Task } from './Task';

const Workbench = lazy(async () => ({ default: (await import('./Workbench')).Workbench }));

export function ExercisePage({ slug }: { slug: string }) {
  const allProgress = useAllProgress();
  const progress = allProgress && getExerciseProgress(allProgress, slug);
  const exercise = catalog.find((entry) => entry.slug === slug)?.exercise;
  if (!exercise) return <PageTitle>Test your own design</PageTitle>;
  const placeholder = <p className={styles.placeholder}>The editor is loading. It needs JavaScript.</p>;
  return (
    <article className={styles.page} data-fills-window="">
      <header>
        <p className={styles.kicker}>
          <Link to="/exercises/">Exercises</Link> · For the lesson{' '}
          <Link to={`/learn/${slug}/`}>{lessons.find((lesson) => lesson.slug === slug)?.term}</Link>{' '}
          {progress?.isSolved && (
            <span className={styles.solved}>
              <CheckIcon /> Solved
            </span>
          )}{' '}
          <AssignmentLink kind="exercises" slug={slug} />
        </p>
        <PageTitle className={styles.title}>{exercise.title}</PageTitle>
      </header>
      <ProgressWarning isLive />
      <Task exercise={exercise} />
      {progress ? (
        <Suspense fallback={placeholder}>
          <Workbench slug={slug} exercise={exercise} progress={progress} />
        </Suspense>
      ) : (
        placeholder
      )}
    </article>
  );
}
