/** The four learning paths. The selected path determines the "next lesson" link at the end of each lesson. */
import { levels } from 'virtual:lesson-puzzle-index';
import { lessons, parts } from 'virtual:lessons';
import { useState } from 'react';
import { getPuzzlePath } from '#/web/pages/puzzles/puzzle-order';
import {
  emptyProgress,
  getLessonProgress,
  getLessonStatus,
  getProgressStore,
  useAllProgress,
} from '#/web/progress';
import { hrefTo, Link, useHash, useRouteContext } from '#/web/router';
import { ArrowRightIcon, ButtonLink, VisuallyHidden } from '#/web/ui';
import styles from './LearningPaths.module.css';
import {
  coreLessons,
  corePath,
  findLessonToContinue,
  formatDone,
  formatWeeks,
  symptoms,
} from './learning-paths';
import { formatLessonTime } from './lesson-time';
import { PathLink } from './PathLink';
import { pathSummaries } from './path-summaries';
import { StatusBadge } from './Tiles';

type PathId = (typeof pathSummaries)[number]['id'];

function listSteps(
  pathId: PathId,
): readonly { to: string; text: string; note: string | undefined; slug?: string }[] {
  switch (pathId) {
    case 'core':
      return coreLessons.map(({ slug, term, title }, i) => ({
        slug,
        to: `/learn/${slug}/`,
        text: `${i + 1}. ${term}`,
        note: title,
      }));
    case 'game':
      return levels.map((level, i) => ({
        to: getPuzzlePath(level),
        text: `${i + 1}. ${level.title}`,
        note: lessons.find(({ slug }) => slug === level.lesson)?.term,
      }));
    case 'outage':
      return symptoms.map(([slug, text]) => ({
        to: `/learn/${slug}/`,
        text,
        note: lessons.find((lesson) => lesson.slug === slug)?.term,
      }));
    case 'semester':
      return parts.map((part, i) => ({
        to: `/course/#part-${i + 1}`,
        text: part.title,
        note: `Week ${formatWeeks(part.lessons)}`,
      }));
  }
}

/** One path is open at a time: the one that was pressed, or that the URL's hash names, or else the core course. */
export function LearningPaths() {
  const { path } = useRouteContext();
  const hash = useHash();
  const [pressedId, setPressedId] = useState<string | null>(null);
  const openId = pressedId ?? pathSummaries.find(({ id }) => `#${id}` === hash)?.id ?? 'core';
  const progress = useAllProgress() ?? emptyProgress;
  const getStatus = (slug: string) => getLessonStatus(getLessonProgress(progress, slug));
  const starts = { core: findLessonToContinue(corePath, progress) ?? coreLessons[0], semester: lessons[0] };
  return (
    <div className={styles.paths}>
      <p className={styles.lead}>Choose a path</p>
      <div className={styles.toggles}>
        {pathSummaries.map(({ id, Icon, title, size }) => (
          <button
            key={id}
            id={id}
            type="button"
            aria-expanded={id === openId}
            aria-controls={`path-${id}`}
            onClick={() => setPressedId(id === openId ? '' : id)}
          >
            <Icon size={18} />
            <b>{title}</b> <span>{size}</span>
          </button>
        ))}
      </div>
      {pathSummaries.map(({ id, title, description, action }) => (
        <section
          key={id}
          id={`path-${id}`}
          className={styles.path}
          aria-label={title}
          data-open={id === openId || undefined}
        >
          <div className={styles.introduction}>
            <h2>{title}</h2>
            <p>{description}</p>
            {id === 'core' && <p>{formatLessonTime(coreLessons)}</p>}
            {id === 'core' && <b>{formatDone(corePath, progress)}</b>}
            {id === 'core' && <Link to="/course/summary/">The final test and your results</Link>}
            {id === 'semester' && <Link to="/teach/">More for teachers</Link>}
            {id === 'game' && <Link to="/puzzles/">All puzzles</Link>}
            {id === 'game' && (
              <ButtonLink variant="primary" href={hrefTo(path, '/play/')}>
                {action} <ArrowRightIcon size={16} />
              </ButtonLink>
            )}
            {(id === 'core' || id === 'semester') && (
              <ButtonLink
                variant="primary"
                href={hrefTo(path, `/learn/${starts[id]?.slug}/`)}
                onClick={() => getProgressStore().chooseRoute(id)}
              >
                {id === 'semester' ? 'Start week 1' : 'Follow this path'} <ArrowRightIcon size={16} />
              </ButtonLink>
            )}
          </div>
          <ol className={styles.steps}>
            {listSteps(id).map(({ to, text, note, slug }) => (
              <li key={to}>
                <PathLink to={to} path={id === 'core' ? corePath : undefined}>
                  <b>{text}</b> <span>{note}</span>
                  {slug && getStatus(slug) !== 'new' && (
                    <VisuallyHidden>{`, ${getStatus(slug)}`}</VisuallyHidden>
                  )}
                </PathLink>
                {slug && <StatusBadge status={getStatus(slug)} />}
              </li>
            ))}
          </ol>
        </section>
      ))}
    </div>
  );
}
