/**
 * The home page for returning visitors: where they stopped and what comes next. Heights are fixed, so that
 * loading progress causes no layout shift.
 */
import { lessons } from 'virtual:lessons';
import { type ReactNode, useEffect, useState } from 'react';
import { findLessonToResume, getLessonProgress, summarizeLesson, useAllProgress, useRoute } from '#/lesson';
import { ButtonLink } from '#/ui';
import { LessonStatusLabel } from '../course/LessonStatusLabel';
import { learningPaths, pathNames } from '../course/learning-paths';
import { hrefTo, Link, useRouteContext } from '../router';
import { PageTitle } from '../shell/PageTitle';
import styles from './ReturnVisit.module.css';

/** A preview of where the learner stopped. */
export interface ResumePreview {
  /** The current story step's caption, or null before the first step. */
  readonly caption: string | null;
  readonly figure: ReactNode;
}

const MAX_LISTED_LESSONS = 5;

export function ReturnVisit() {
  const { path } = useRouteContext();
  const progress = useAllProgress();
  const resumeSlug = progress && findLessonToResume(progress);
  const getSummary = (slug: string, minutes: number) =>
    progress && summarizeLesson(getLessonProgress(progress, slug), minutes);
  const pathId = useRoute() ?? '';
  const pathName = Object.hasOwn(pathNames, pathId) ? pathNames[pathId] : null;
  const pathLessons = pathName
    ? lessons.filter(({ slug }) => learningPaths[pathId]?.includes(slug))
    : lessons;
  const isUnfinished = ({ slug, minutes }: (typeof lessons)[number]) =>
    getSummary(slug, minutes)?.status !== 'done';
  const unfinished = [...pathLessons.filter(isUnfinished), ...lessons.filter(isUnfinished)];
  const lesson = lessons.find(({ slug }) => slug === resumeSlug) ?? unfinished[0] ?? lessons[0];
  const stepsSeen = progress && lesson ? getLessonProgress(progress, lesson.slug).storyStepsSeen : 0;
  const preview = useResumePreview(progress && (lesson?.slug ?? null), stepsSeen);
  if (!lesson) return null;
  const summary = getSummary(lesson.slug, lesson.minutes);
  const firstIndex = Math.max(
    0,
    Math.min(pathLessons.indexOf(lesson) - 1, pathLessons.length - MAX_LISTED_LESSONS),
  );
  const isCourseDone = unfinished.length === 0;
  return (
    <div className={styles.layout}>
      <div>
        <p className={styles.kicker}>{progress && `Lesson ${lesson.number} · ${lesson.term}`}</p>
        <PageTitle className={styles.title}>
          {resumeSlug === null && progress
            ? isCourseDone
              ? 'You have done every lesson'
              : 'Go on with the next lesson'
            : 'Go on where you stopped'}
        </PageTitle>
        <p className={styles.caption}>{progress && (preview?.caption ?? lesson.summary)}</p>
        <ButtonLink
          href={hrefTo(path, `/learn/${lesson.slug}/`)}
          variant="primary"
          className={styles.continueButton}
        >
          {summary?.status === 'new' ? 'Start' : isCourseDone ? 'Open it again' : 'Continue'}{' '}
          <small>
            {summary &&
              !isCourseDone &&
              `${summary.minutesLeft} min${summary.status === 'new' ? '' : ' left'}`}
          </small>
        </ButtonLink>
        <h2 className={styles.listHeading}>
          {pathName ? `Your route: ${pathName}` : 'The course'}{' '}
          <Link to="/course/">{pathName ? 'Change' : 'All lessons'}</Link>
        </h2>
        <ul className={styles.list}>
          {pathLessons.slice(firstIndex, firstIndex + MAX_LISTED_LESSONS).map(({ slug, term, minutes }) => (
            <li key={slug}>
              <Link to={`/learn/${slug}/`}>{term}</Link>
              <LessonStatusLabel minutes={minutes} summary={getSummary(slug, minutes)} />
            </li>
          ))}
        </ul>
      </div>
      <div className={styles.preview}>{preview?.figure}</div>
    </div>
  );
}

/** Lazily loads a lesson's preview once `slug` is known. */
function useResumePreview(slug: string | null, stepsSeen: number): ResumePreview | null {
  const [preview, setPreview] = useState<ResumePreview | null>(null);
  useEffect(() => {
    if (slug === null || document.documentElement.dataset.visitor !== 'returning') return;
    let isMounted = true;
    import('./load-resume-preview')
      .then(({ loadResumePreview }) => loadResumePreview(slug, stepsSeen))
      .then((loaded) => isMounted && setPreview(loaded))
      // The page works without the preview, for example offline.
      .catch(() => {});
    return () => {
      isMounted = false;
    };
  }, [slug, stepsSeen]);
  return preview;
}
