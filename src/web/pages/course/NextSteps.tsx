/**
 * The lesson to start or continue with and, for a returning learner, the review. `boot/boot.js` recognises that
 * learner before the first paint, so that loading the progress changes no size.
 */
import { lessons } from 'virtual:lessons';
import { useLayoutEffect } from 'react';
import { formatCount } from '#/engine/text';
import { type ReviewPlan, useReviewPlan } from '#/web/pages/review/use-review-plan';
import {
  emptyProgress,
  getLessonProgress,
  getLessonStatus,
  hasStartedCourse,
  type Progress,
  useAllProgress,
  useHasStartedCourse,
} from '#/web/progress';
import { hrefTo, useRouteContext } from '#/web/router';
import { ArrowRightIcon, ButtonLink, cx } from '#/web/ui';
import { findLessonToContinue } from './course-outline';
import { listEssentialResults } from './essential-results';
import { getResumePath } from './get-resume-path';
import styles from './NextSteps.module.css';
import { getLessonDrawing, Thumbnail } from './Thumbnail';

function describeStart(slug: string, progress: Progress): { reason: string; action: string } {
  switch (getLessonStatus(getLessonProgress(progress, slug))) {
    case 'new':
      return hasStartedCourse(progress)
        ? { reason: 'up next', action: 'Open lesson' }
        : { reason: 'start here', action: 'Start lesson' };
    case 'started':
      return { reason: 'started', action: 'Continue' };
    case 'done':
      return { reason: 'all done', action: 'Read again' };
  }
}

/** Returns the first card's content: the final test once only that is left of the essentials, or else a lesson. */
function describeNextStep(progress: Progress) {
  const results = listEssentialResults(progress);
  if (results.every(({ isFinished }) => isFinished) && !results.some(({ test }) => test))
    return {
      to: '/course/summary/',
      slug: 'correct',
      kicker: 'Essential lessons finished',
      title: 'The final test',
      detail: 'See what you can now do',
      action: 'Open the test',
    };
  const lesson = findLessonToContinue(progress) ?? lessons[0];
  if (!lesson) return null;
  const { slug, number, term, title } = lesson;
  const { reason, action } = describeStart(slug, progress);
  const kicker = `Lesson ${number} of ${lessons.length}, ${reason}`;
  return { to: getResumePath(progress, slug), slug, kicker, title: term, detail: title, action };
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
  const hasStarted = useHasStartedCourse();
  useLayoutEffect(() => {
    // Keep the boot script's choice until progress has loaded.
    if (hasStarted === null) return;
    if (hasStarted) document.documentElement.dataset.visitor = 'returning';
    else delete document.documentElement.dataset.visitor;
  }, [hasStarted]);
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
      <div className={cx(styles.card, styles.review)}>
        <div className={styles.text}>
          <p className={styles.title}>{reviewTitle}</p>
          <p>From your lessons</p>
        </div>
        <ButtonLink isLarge href={hrefTo(path, '/practice/')}>
          Practice
        </ButtonLink>
      </div>
    </div>
  );
}
