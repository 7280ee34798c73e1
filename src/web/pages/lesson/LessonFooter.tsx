/** The end of a lesson: where to go next, printing and starting again. */

import type { ListedLesson } from 'virtual:lessons';
import { lessons } from 'virtual:lessons';
import { listToolLinks } from '#/course/side-tools';
import {
  coreLessons,
  countDone,
  findNeighbours,
  formatDone,
  getTopic,
  getTopicUrl,
} from '#/web/pages/course/course-outline';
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

const FINAL_TEST_URL = '/course/summary/';

function LessonsBar({ among }: { among: readonly ListedLesson[] }) {
  const progress = useAllProgress() ?? emptyProgress;
  return <StatusBar statuses={among.map(({ slug }) => getLessonStatus(getLessonProgress(progress, slug)))} />;
}

/** Says how far the learner has come, at the end of the last core lesson. */
function EndOfCore() {
  const doneCount = countDone(coreLessons, useAllProgress() ?? emptyProgress);
  const share = doneCount === coreLessons.length ? 'all' : `${doneCount} of`;
  return (
    <div className={styles.end} data-part="end-of-core">
      <b>This is the end of the core</b>
      <p>
        It began with one lost message, and a browser that couldn’t tell whether it had paid. It ends with
        servers that keep one log while messages are lost and leaders crash.{' '}
        {`You have finished ${share} its ${coreLessons.length} lessons.`}
      </p>
      <LessonsBar among={coreLessons} />
      <Link to={FINAL_TEST_URL} className={styles.skip}>
        <b>Take the final test</b>
        <ChevronRightIcon size={20} />
      </Link>
    </div>
  );
}

/** The next lesson and, if that isn't in the core, the next one that is. */
function NextLinks({ frontMatter }: Props) {
  const { next, nextCore } = findNeighbours(frontMatter);
  return (
    <>
      <Link to={next ? `/learn/${next.slug}/` : FINAL_TEST_URL} rel={next && 'next'} className={styles.next}>
        <span>
          <small>{next ? `Next: lesson ${next.number} of ${lessons.length}` : 'The end of the course'}</small>{' '}
          <b>{next?.term ?? 'Take the final test'}</b>{' '}
          {next && <span className={styles.teaser}>{next.teaser}</span>}
        </span>
        <ChevronRightIcon size={26} />
      </Link>
      {nextCore && nextCore !== next && (
        <Link to={`/learn/${nextCore.slug}/`} className={styles.skip}>
          <span>
            Skip to the next core lesson: <b>{nextCore.term}</b>
          </span>
          <ChevronRightIcon size={20} />
        </Link>
      )}
    </>
  );
}

/** The way on from a lesson's recap, and the progress in its topic. */
export function NextLessonLink({ frontMatter }: Props) {
  const progress = useAllProgress() ?? emptyProgress;
  const topic = getTopic(frontMatter);
  return (
    <>
      <div>
        {frontMatter.slug === coreLessons.at(-1)?.slug && <EndOfCore />}
        <NextLinks frontMatter={frontMatter} />
      </div>
      <div className={styles.topic}>
        <Link to={getTopicUrl(topic)} className={styles.progress}>
          {`${topic.title}: `}
          <b>{formatDone(topic.lessons, progress)}</b>
          <LessonsBar among={topic.lessons} />
        </Link>
      </div>
    </>
  );
}

interface Props {
  frontMatter: ListedLesson;
}

export function LessonFooter({ frontMatter }: Props) {
  const status = useLessonStatus(frontMatter.slug);
  const { previous } = findNeighbours(frontMatter);
  return (
    <div className="prose">
      <nav aria-label="Next lesson" className={styles.nav}>
        <NextLinks frontMatter={frontMatter} />
        <p className={styles.links}>
          <AssignmentLink kind="lessons" slug={frontMatter.slug} />
          {listToolLinks(frontMatter.slug).map(({ text, to }) => (
            <Link key={to} to={to}>
              {text}
            </Link>
          ))}
          {previous && <Link to={`/learn/${previous.slug}/`} rel="prev">{`Previous: ${previous.term}`}</Link>}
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
