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
      <Link to={FINAL_TEST_URL} className={styles.test}>
        <b>Take the final test</b>
        <ChevronRightIcon size={20} />
      </Link>
    </div>
  );
}

function NextLink({ label, lesson, rel }: { label: string; lesson: ListedLesson | undefined; rel?: 'next' }) {
  return (
    <Link to={lesson ? `/learn/${lesson.slug}/` : FINAL_TEST_URL} rel={rel} className={styles.next}>
      <span>
        <small>{label}</small> <b>{lesson?.term ?? 'Take the final test'}</b>{' '}
        {lesson && <span className={styles.teaser}>{lesson.teaser}</span>}
      </span>
      <ChevronRightIcon size={26} />
    </Link>
  );
}

/** The next lesson and, as its equal if they differ, the next one in the core. */
function NextLinks({ frontMatter }: Props) {
  const { next, nextCore } = findNeighbours(frontMatter);
  if (!next) return <NextLink label="The end of the course" lesson={undefined} />;
  const position = `${next.number} of ${lessons.length}`;
  if (!nextCore || nextCore === next)
    return <NextLink label={`Next: lesson ${position}`} lesson={next} rel="next" />;
  const corePosition = `${coreLessons.indexOf(nextCore) + 1} of ${coreLessons.length}`;
  return (
    <div className={styles.ways}>
      <NextLink label={`Next in the full course: ${position}`} lesson={next} rel="next" />
      <NextLink label={`Next in the core: ${corePosition}`} lesson={nextCore} />
    </div>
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
