/** Stands under a lesson's quiz: whether the lesson is finished, and the one way on. */

import { type ListedLesson, lessons } from 'virtual:lessons';
import type { ExampleId } from '#/course/system/examples';
import {
  type CoursePath,
  choosePath,
  countDone,
  essentialLessons,
  fallaciesTopic,
  findNeighbours,
  formatDone,
  getChosenPath,
  getTopic,
  getTopicUrl,
} from '#/web/pages/course/course-outline';
import { StatusBar } from '#/web/pages/course/StatusBar';
import {
  emptyProgress,
  getLessonProgress,
  getLessonStatus,
  hasFinishedLesson,
  SaveFileOffer,
  useAllProgress,
} from '#/web/progress';
import { Link } from '#/web/router';
import { sitePages } from '#/web/router/site-pages';
import { CheckIcon, ChevronRightIcon, cx } from '#/web/ui';
import { useLesson } from './LessonContext';
import styles from './LessonEnd.module.css';
import { isPuzzleDone } from './lesson-tasks';
import { useIsQuizDone } from './quiz/use-standings';

const FINAL_TEST_URL = '/course/summary/';

/** The lessons that lead to “Your system”, each with the example that fits it, if one does. */
const SYSTEM_EXAMPLES = new Map<string, ExampleId | null>([
  ['timeouts', 'shop'],
  ['circuit-breaker', 'shop'],
  ['bulkheads', 'shop'],
  ['retries', 'taxi'],
  ['cascading', 'taxi'],
  ['caches', 'news'],
  ['correct', null],
  ['starting-small', null],
]);

export function SystemLink({ slug }: { slug: string }) {
  const example = SYSTEM_EXAMPLES.get(slug);
  if (example === undefined) return null;
  return (
    <Link to={example ? `/system/?open=${example}` : '/system/'} className={styles.alternative}>
      <span>
        {example
          ? 'Apply this lesson to a whole architecture: '
          : 'See what happens when each of your own services fails: '}
        <b>Your system</b>
      </span>
      <ChevronRightIcon size={18} />
    </Link>
  );
}

function LessonsBar({ among }: { among: readonly ListedLesson[] }) {
  const progress = useAllProgress() ?? emptyProgress;
  return <StatusBar statuses={among.map(({ slug }) => getLessonStatus(getLessonProgress(progress, slug)))} />;
}

/** Says how far the learner has come, at the end of the last essential lesson. */
function EndOfEssentials() {
  const doneCount = countDone(essentialLessons, useAllProgress() ?? emptyProgress);
  const share = doneCount === essentialLessons.length ? 'all' : `${doneCount} of the`;
  return (
    <div className={styles.end} data-part="end-of-essentials">
      <b>This was the last essential lesson</b>
      <p>
        The course began with one lost message, and a browser that couldn’t tell whether it had paid. Now you
        can make your own calls safe, one at a time.{' '}
        {`You have finished ${share} ${essentialLessons.length} essential lessons.`}
      </p>
      <LessonsBar among={essentialLessons} />
    </div>
  );
}

interface NextStep {
  readonly to: string;
  readonly kicker: string;
  readonly title: string;
  readonly teaser?: string;
}

function toLessonStep(lesson: ListedLesson, noun: string, among: readonly ListedLesson[]): NextStep {
  const kicker = `Next: ${noun} ${among.indexOf(lesson) + 1} of ${among.length}`;
  return { to: `/learn/${lesson.slug}/`, kicker, title: lesson.term, teaser: lesson.teaser };
}

/** Both paths end in the final test. In the whole course, the incidents follow the last fallacy. */
function findNextStep(lesson: ListedLesson, path: CoursePath): NextStep {
  const { next, nextEssential } = findNeighbours(lesson);
  const finalTest = { to: FINAL_TEST_URL, title: 'Take the final test' };
  if (path === 'essential')
    return nextEssential
      ? toLessonStep(nextEssential, 'essential lesson', essentialLessons)
      : { ...finalTest, kicker: 'The end of the essential lessons' };
  if (lesson.slug === fallaciesTopic?.lessons.at(-1)?.slug) {
    const { title, description } = sitePages.incidents;
    return { to: '/incidents/', kicker: 'Next: the end of this part', title, teaser: description };
  }
  return next ? toLessonStep(next, 'lesson', lessons) : { ...finalTest, kicker: 'The end of the course' };
}

/** While the quiz above it is open, it is plain, or it would look like the quiz's own way on. */
function NextCard({ to, kicker, title, teaser }: NextStep) {
  const { slug, data } = useLesson();
  const isQuizDone = useIsQuizDone(slug, data.quiz);
  return (
    <Link to={to} rel="next" className={cx(styles.next, !isQuizDone && styles.plain)}>
      <span>
        <small>{kicker}</small> <b>{title}</b> {teaser && <span className={styles.teaser}>{teaser}</span>}
      </span>
      <ChevronRightIcon size={26} />
    </Link>
  );
}

/** Changes the path, and with it the card above. */
function PathSwitch({ path }: { path: CoursePath }) {
  const isEssential = path === 'essential';
  return (
    <button
      type="button"
      className={styles.switch}
      onClick={() => choosePath(isEssential ? 'everything' : 'essential')}
    >
      {isEssential
        ? `Switch to all ${lessons.length} lessons`
        : `Switch to the ${essentialLessons.length} essential lessons`}
    </button>
  );
}

/** Reading is enough to get here, so it counts nothing against the reader. The outline shows what has no tick. */
function LessonStatus({ isDone }: { isDone: boolean }) {
  const { slug, data, puzzles } = useLesson();
  const progress = useAllProgress() ?? emptyProgress;
  const isQuizDone = useIsQuizDone(slug, data.quiz);
  const arePuzzlesDone = puzzles.every(({ puzzle }) => isPuzzleDone(progress, slug, puzzle));
  // The finish is saved a moment after the last task.
  if (isDone || (arePuzzlesDone && isQuizDone)) {
    return (
      <p className={cx(styles.status, styles.finished)}>
        <CheckIcon size={32} />
        <span>You have finished this lesson.</span>
      </p>
    );
  }
  const left = [!arePuzzlesDone && 'its puzzles', !isQuizDone && 'its quiz'];
  return (
    <p className={cx('supplemental', styles.status)}>
      {`To complete this lesson, finish ${left.filter(Boolean).join(' and ')} at any time.`}
    </p>
  );
}

export function LessonEnd({ frontMatter }: { frontMatter: ListedLesson }) {
  const progress = useAllProgress() ?? emptyProgress;
  const isDone = hasFinishedLesson(progress, frontMatter.slug);
  const topic = getTopic(frontMatter);
  const path = getChosenPath(progress) ?? 'everything';
  const doPathsPart =
    findNextStep(frontMatter, 'essential').to !== findNextStep(frontMatter, 'everything').to;
  return (
    <div className={styles.ways} data-part="lesson-end" data-wide="">
      <LessonStatus isDone={isDone} />
      <NextCard {...findNextStep(frontMatter, path)} />
      <div className={styles.standing}>
        <Link to={getTopicUrl(topic)} className={styles.progress}>
          {`${topic.title}: `}
          <b>{formatDone(topic.lessons, progress)}</b>
          <LessonsBar among={topic.lessons} />
        </Link>
        {doPathsPart && <PathSwitch path={path} />}
      </div>
      <SystemLink slug={frontMatter.slug} />
      {frontMatter.slug === essentialLessons.at(-1)?.slug && <EndOfEssentials />}
      {isDone && <SaveFileOffer />}
    </div>
  );
}
