import { lessons } from 'virtual:lessons';
import { useEffect, useState } from 'react';
import { hasFinishedLesson, type Progress } from '#/web/progress';
import { INCIDENT_SLUG, listMissedCardIds, listPracticeAnswers } from './practice-answers';
import type { Review } from './select-questions';

export interface ReviewPlan extends Review {
  /** How many lessons could not be fetched. */
  readonly missingCount: number;
}

/** Downloads the scheduler and the lessons that have cards, only if there is anything to review. Never rejects. */
async function loadPlan(progress: Progress): Promise<ReviewPlan> {
  const slugs = lessons
    .map(({ slug }) => slug)
    .filter((slug) => hasFinishedLesson(progress, slug) || listMissedCardIds(progress, slug).length > 0);
  const hasCards = slugs.length > 0 || listPracticeAnswers(progress, INCIDENT_SLUG).length > 0;
  const modules =
    hasCards && (await Promise.all([import('./load-pools'), import('./select-questions')]).catch(() => null));
  if (!modules)
    return { questions: [], missedCount: 0, restingCount: 0, waitDays: Infinity, missingCount: slugs.length };
  const [{ loadPools }, { selectReview }] = modules;
  const { pools, missingCount } = await loadPools(slugs);
  return { ...selectReview(pools, progress, Date.now()), missingCount };
}

/** Returns today's review, or null while it loads. */
export function useReviewPlan(progress: Progress | null): ReviewPlan | null {
  const [plan, setPlan] = useState<ReviewPlan | null>(null);
  useEffect(() => {
    if (!progress) return;
    let isCurrent = true;
    const update = () => loadPlan(progress).then((next) => isCurrent && setPlan(next));
    void update();
    // A tab can stay open overnight.
    document.addEventListener('visibilitychange', update);
    return () => {
      isCurrent = false;
      document.removeEventListener('visibilitychange', update);
    };
  }, [progress]);
  return plan;
}
