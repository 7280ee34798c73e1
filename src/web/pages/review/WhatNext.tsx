/** What to do next: the review that is due, and the weakest topic. Both cards keep their size while progress loads. */

import type { ReactNode } from 'react';
import { formatCount } from '#/engine/text';
import { topics } from '#/web/pages/course/course-outline';
import { emptyProgress, type Progress } from '#/web/progress';
import { formatScore } from '#/web/progress/score';
import { Button, ButtonLink } from '#/web/ui';
import { findWeakest, getScore } from './lesson-score';
import { MissingLessons } from './MissingLessons';
import { type ReviewPlan, useReviewPlan } from './use-review-plan';
import type { SessionPlan } from './use-session';
import styles from './WhatNext.module.css';

function describeReview(plan: ReviewPlan | null): { title: string; text: string } {
  if (!plan || (plan.missingCount > 0 && plan.questions.length === 0))
    return { title: 'Review', text: 'The questions that you miss come back here.' };
  const { questions, missedCount, restingCount, waitDays } = plan;
  if (questions.length > 0) {
    const title = `${formatCount(questions.length, 'question')} to review`;
    if (restingCount > 0)
      return { title, text: `${formatCount(restingCount, 'more missed question')} will follow by tomorrow.` };
    return { title, text: missedCount > 0 ? 'Your misses come first.' : 'See what you still remember.' };
  }
  if (waitDays === Infinity)
    return { title: 'Nothing to review yet', text: 'The questions that you miss come back here.' };
  const when = ['in a few hours', 'tomorrow'][waitDays] ?? `in ${waitDays} days`;
  return {
    title: `Your next review is ${when}`,
    text:
      missedCount > 0
        ? `You have ${formatCount(missedCount, 'missed question')} waiting.`
        : 'You have no missed questions waiting.',
  };
}

function Card({ title, text, children }: { title: ReactNode; text: string; children: ReactNode }) {
  return (
    <div className={styles.card}>
      <div>
        <h2>{title}</h2>
        <p>{text}</p>
      </div>
      {children}
    </div>
  );
}

interface WhatNextProps {
  progress: Progress | null;
  isLoading: boolean;
  onReview: (plan: SessionPlan) => void;
  onTest: (slugs: readonly string[]) => void;
}

export function WhatNext({ progress, isLoading, onReview, onTest }: WhatNextProps) {
  const plan = useReviewPlan(progress);
  const questions = plan?.questions ?? [];
  const scored = topics.map((topic) => ({
    ...topic,
    score: getScore(topic.lessons, progress ?? emptyProgress),
  }));
  const weakest = findWeakest(scored);
  const triedCount = scored.filter(({ score }) => score.right + score.hinted + score.wrong > 0).length;
  const variant = questions.length > 0 ? 'plain' : 'primary';
  return (
    <div className={styles.next} data-loading={progress === null || undefined}>
      <Card {...describeReview(plan)}>
        {questions.length > 0 && (
          <Button variant="primary" onClick={() => onReview({ mode: 'review', questions })}>
            Start review
          </Button>
        )}
      </Card>
      {weakest ? (
        <Card
          title={
            <>
              <small>{triedCount > 1 ? 'Your weakest topic so far' : 'The only topic you have tried'}</small>{' '}
              {weakest.title}
            </>
          }
          text={formatScore(weakest.score)}
        >
          <Button
            variant={variant}
            unavailable={isLoading}
            onClick={() => onTest(weakest.lessons.map(({ slug }) => slug))}
          >
            Test me
          </Button>
        </Card>
      ) : (
        <Card title="Where do you stand?" text="Take a short test on the topics that you choose.">
          <ButtonLink variant={variant} href="#test-me">
            Choose topics
          </ButtonLink>
        </Card>
      )}
      <MissingLessons count={plan?.missingCount ?? 0} />
    </div>
  );
}
