/**
 * An exercise's workspace: the code on the left, and tabs for the task and the run on the right. In a small
 * window, the code is a tab too. The task is prerendered. The editor and the sandbox load after it.
 */

import { lessons } from 'virtual:lessons';
import { lazy, Suspense, useState } from 'react';
import { AssignmentLink } from '#/web/pages/course/AssignmentLink';
import { emptyProgress, getExerciseProgress, ProgressWarning, useAllProgress } from '#/web/progress';
import { Link } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { CheckIcon, ChevronLeftIcon, Tabs, useMediaQuery } from '#/web/ui';
import { type CatalogEntry, catalog, getCatalogEntry } from './catalog';
import styles from './Exercise.module.css';
import { Guide } from './Guide';
import { Pane, TABS_ID, type View } from './Pane';
import { Task } from './Task';

const Workbench = lazy(async () => ({ default: (await import('./Workbench')).Workbench }));

/** Matches the media queries in `Exercise.module.css`. */
const ONE_COLUMN = '(max-width: 959px), (max-height: 539px)';

function StageLinks({ entry }: { entry: CatalogEntry }) {
  const progress = useAllProgress() ?? emptyProgress;
  return (
    <nav aria-label="Stages" className={styles.stages}>
      <span aria-hidden="true">Raft, stage</span>
      {catalog
        .filter(({ lesson, stage }) => lesson === entry.lesson && stage !== null)
        .map(({ slug, stage, exercise }) => {
          const { isSolved } = getExerciseProgress(progress, slug);
          return (
            <Link
              key={slug}
              to={`/exercises/${slug}/`}
              aria-label={`Stage ${stage}: ${exercise.title}${isSolved ? ', solved' : ''}`}
              aria-current={slug === entry.slug ? 'page' : undefined}
            >
              {isSolved && slug !== entry.slug ? <CheckIcon size={14} /> : stage}
            </Link>
          );
        })}
    </nav>
  );
}

export function ExercisePage({ slug }: { slug: string }) {
  const allProgress = useAllProgress();
  const entry = getCatalogEntry(slug);
  const { title, summary } = entry.exercise;
  const isOneColumn = useMediaQuery(ONE_COLUMN);
  const [chosenView, setView] = useState<View>('task');
  const view = chosenView === 'code' && !isOneColumn ? 'task' : chosenView;
  const [hasOpenedGuide, setHasOpenedGuide] = useState(false);
  if (view === 'guide' && !hasOpenedGuide) setHasOpenedGuide(true);

  const tabs: readonly { value: View; label: string }[] = [
    { value: 'task', label: 'Task' },
    ...(entry.stage ? [{ value: 'guide', label: 'Guide' } as const] : []),
    { value: 'hints', label: 'Hints' },
    ...(isOneColumn ? [{ value: 'code', label: 'Code' } as const] : []),
    { value: 'run', label: 'Run' },
  ];
  const placeholder = <p className={styles.placeholder}>The editor is loading. It needs JavaScript.</p>;
  return (
    <article className={styles.page} data-fills-window="" data-view={view}>
      <header className={styles.header}>
        <Link to="/exercises/" className={styles.back} aria-label="All exercises" title="All exercises">
          <ChevronLeftIcon size={20} />
        </Link>
        <PageTitle className={styles.title}>{title}</PageTitle>
        {allProgress && getExerciseProgress(allProgress, slug).isSolved && (
          <span className={styles.solved}>
            <CheckIcon size={16} /> Solved
          </span>
        )}
        {entry.stage ? (
          <StageLinks entry={entry} />
        ) : (
          <Link to={`/learn/${entry.lesson}/`} className={styles.lesson}>
            Lesson: {lessons.find((lesson) => lesson.slug === entry.lesson)?.term}
          </Link>
        )}
        <p className={styles.summary}>
          <span>{summary}</span> <AssignmentLink kind="exercises" slug={slug} />
        </p>
        <div className={styles.warning}>
          <ProgressWarning isLive />
        </div>
      </header>
      <Tabs
        id={TABS_ID}
        label="Workspace"
        className={styles.tabs}
        tabs={tabs}
        value={view}
        onChange={setView}
      />
      <Pane name="task" view={view}>
        <Task exercise={entry.exercise} />
      </Pane>
      {entry.stage && (
        <Pane name="guide" view={view}>
          {hasOpenedGuide && <Guide slug={slug} />}
        </Pane>
      )}
      {allProgress ? (
        <Suspense fallback={placeholder}>
          <Workbench
            entry={entry}
            allProgress={allProgress}
            view={view}
            isOneColumn={isOneColumn}
            onViewChange={setView}
          />
        </Suspense>
      ) : (
        placeholder
      )}
    </article>
  );
}
