/** The end of a lesson: where to go next, printing and starting again. */

import type { ListedLesson } from 'virtual:lessons';
import { lessons } from 'virtual:lessons';
import { listToolLinks } from '#/course/side-tools';
import {
  corePath,
  findNeighbours,
  findNextSteps,
  formatDone,
  getActivePath,
  getPosition,
  type LearningPath,
  mainTopicsPath,
  type PathStep,
  semesterPath,
} from '#/web/pages/course/learning-paths';
import { PathLink } from '#/web/pages/course/PathLink';
import { StatusBar } from '#/web/pages/course/StatusBar';
import {
  emptyProgress,
  getLessonProgress,
  getLessonStatus,
  useAllProgress,
  useLessonStatus,
} from '#/web/progress';
import { Link } from '#/web/router';
import { repository } from '#/web/router/repository';
import { ChevronRightIcon } from '#/web/ui';
import { AssignmentLink } from '../course/AssignmentLink';
import { createReportUrl } from './create-report-url';
import styles from './LessonFooter.module.css';
import { PrintButtons } from './PrintButtons';
import { RestartLesson } from './RestartLesson';

const getStepUrl = ({ lesson }: PathStep) => (lesson ? `/learn/${lesson.slug}/` : '/course/summary/');

function formatNextLabel({ path, lesson }: PathStep, current: LearningPath): string {
  if (!lesson) return 'The end of the course';
  const position = `${getPosition(path, lesson.slug)} of ${path.lessons.length}`;
  if (path === corePath) return `Next in the core course, ${position}`;
  if (path === mainTopicsPath) return `Next in the five topics, ${position}`;
  if (path === semesterPath) return `Next in the course, ${position}`;
  return path === current ? `Next in this topic, ${position}` : `Next topic: ${path.title}`;
}

/** The next lesson, and the progress on the learner's path. */
export function NextLessonLink({ frontMatter }: { frontMatter: ListedLesson }) {
  const loaded = useAllProgress();
  const progress = loaded ?? emptyProgress;
  const path = getActivePath(frontMatter, progress);
  const { next } = findNextSteps(frontMatter, progress);
  return (
    <>
      {/* Until the progress has loaded, the path is a guess, which must not replace a saved one. */}
      <PathLink
        path={loaded ? next.path : undefined}
        to={getStepUrl(next)}
        rel={next.lesson && 'next'}
        className={styles.next}
      >
        <span>
          <small>{formatNextLabel(next, path)}</small> <b>{next.lesson?.term ?? 'Take the final test'}</b>{' '}
          {next.lesson && <span className={styles.teaser}>{next.lesson.teaser}</span>}
        </span>
        <ChevronRightIcon size={26} />
      </PathLink>
      <div className={styles.path} data-part="path">
        <Link to={path.url} className={styles.progress}>
          {`${path.title}: `}
          <b>{formatDone(path, progress)}</b>
          <StatusBar
            statuses={path.lessons.map(({ slug }) => getLessonStatus(getLessonProgress(progress, slug)))}
          />
        </Link>
      </div>
    </>
  );
}

interface Props {
  frontMatter: ListedLesson;
}

export function LessonFooter({ frontMatter }: Props) {
  const progress = useAllProgress();
  const path = getActivePath(frontMatter, progress ?? emptyProgress);
  const pathToKeep = progress ? path : undefined;
  const status = useLessonStatus(frontMatter.slug);
  const { isDetour, previous } = findNeighbours(frontMatter, path);
  const { alternative } = findNextSteps(frontMatter, progress ?? emptyProgress);
  const deeperLessons = lessons.filter(
    ({ slug, deepens }) =>
      deepens === (frontMatter.deepens ?? frontMatter.slug) &&
      slug !== frontMatter.slug &&
      getPosition(path, slug) === 0,
  );
  return (
    <div className="prose">
      <nav aria-label="Next lesson" className={styles.nav}>
        <NextLessonLink frontMatter={frontMatter} />
        {deeperLessons.length > 0 && (
          <p className={styles.links} data-part="deeper">
            <b>Go deeper</b>
            {deeperLessons.map(({ slug, term }) => (
              <PathLink path={pathToKeep} key={slug} to={`/learn/${slug}/`}>
                {term}
              </PathLink>
            ))}
          </p>
        )}
        <p className={styles.links}>
          <AssignmentLink kind="lessons" slug={frontMatter.slug} />
          {listToolLinks(frontMatter.slug).map(({ text, to }) => (
            <Link key={to} to={to}>
              {text}
            </Link>
          ))}
          {previous && (
            <PathLink
              path={pathToKeep}
              to={`/learn/${previous.slug}/`}
              rel="prev"
            >{`${isDetour ? 'Builds on' : 'Previous'}: ${previous.term}`}</PathLink>
          )}
          {alternative && (
            <PathLink path={alternative.path} to={getStepUrl(alternative)}>
              {alternative.path === corePath
                ? 'Switch to the core course'
                : `Switch to the topic “${alternative.path.title}”`}
            </PathLink>
          )}
          <Link to="/course/">All lessons</Link>
          {repository && (
            <a href={createReportUrl(repository, frontMatter.term)} target="_blank" rel="noreferrer">
              Report a mistake
            </a>
          )}
        </p>
      </nav>
      <PrintButtons slug={frontMatter.slug} />
      {status !== 'new' && <RestartLesson slug={frontMatter.slug} />}
    </div>
  );
}
