/** Two cards: the lesson to continue with, and the review. Loading progress doesn't change their size. */
import { type ListedLesson, lessons } from 'virtual:lessons';
import { formatCount } from '#/engine/text';
import { type ReviewPlan, useReviewPlan } from '#/web/pages/review/use-review-plan';
import {
  emptyProgress,
  findLessonToResume,
  getLessonProgress,
  hasStartedCourse,
  type Progress,
  useAllProgress,
} from '#/web/progress';
import { hrefTo, useRouteContext } from '#/web/router';
import { ArrowRightIcon, ButtonLink, cx } from '#/web/ui';
import { listCoreResults } from './core-results';
import { coreLessons, listPathLessons } from './learning-paths';
import styles from './NextSteps.module.css';
import { getLessonDrawing, Thumbnail } from './Thumbnail';

function findNextLesson(progress: Progress): {
  lesson: ListedLesson | undefined;
  reason: string;
  action: string;
} {
  const resumeSlug = findLessonToResume(progress);
  const resumed = lessons.find(({ slug }) => slug === resumeSlug);
  if (resumed) return { lesson: resumed, reason: 'started', action: 'Continue' };
  const lesson = [...listPathLessons(progress.route.name), ...coreLessons, ...lessons].find(
    ({ slug }) => !getLessonProgress(progress, slug).isDone,
  );
  if (!lesson) return { lesson: lessons[0], reason: 'all done', action: 'Read again' };
  return { lesson, reason: hasStartedCourse(progress) ? 'up next' : 'start here', action: 'Open lesson' };
}

/** Returns the first card's content: the final test once only that is left of the core, or else a lesson. */
function describeNextStep(progress: Progress) {
  const results = listCoreResults(progress);
  if (results.every(({ isFinished }) => isFinished) && !results.some(({ test }) => test))
    return {
      to: '/course/summary/',
      slug: 'correct',
      kicker: 'Core lessons finished',
      title: 'The final test',
      detail: 'See what you can now do',
      action: 'Open the test',
    };
  const { lesson, reason, action } = findNextLesson(progress);
  if (!lesson) return null;
  const { slug, number, term, title } = lesson;
  const kicker = `${number ? `Lesson ${number} of ${coreLessons.length}` : 'Go deeper'}, ${reason}`;
  return { to: `/learn/${slug}/`, slug, kicker, title: term, detail: title, action };
}

function describeReview(plan: ReviewPlan | null): string {
  if (plan?.questions.length) return `${formatCount(plan.questions.length, 'question')} to review`;
  return plan?.missingCount === 0 && plan.waitDays < Infinity
    ? 'Nothing is due now'
    : 'What do you remember?';
}

export function NextSteps() {
  const { path } = useRouteContext();
  const progress = useAllProgress();
  const step = describeNextStep(progress ?? emptyProgress);
  const reviewTitle = describeReview(useReviewPlan(progress));
  if (!step) return null;
  return (
    <div className={styles.steps} data-loading={progress === null || undefined}>
      <div className={cx(styles.card, styles.lesson)} data-part="next-lesson">
        <Thumbnail drawing={getLessonDrawing(step.slug)} className={styles.thumbnail} />
        <div className={styles.text}>
          <p>{step.kicker}</p>
          <p className={styles.title}>{step.title}</p>
          <p>{step.detail}</p>
        </div>
        <ButtonLink isLarge href={hrefTo(path, step.to)} className={styles.action}>
          {step.action} <ArrowRightIcon size={18} />
        </ButtonLink>
      </div>
      <div className={styles.card}>
        <div className={styles.text}>
          <p className={styles.title}>{reviewTitle}</p>
          <p>From lessons you finished</p>
        </div>
        <ButtonLink isLarge href={hrefTo(path, '/practice/')}>
          Review
        </ButtonLink>
      </div>
    </div>
  );
}
