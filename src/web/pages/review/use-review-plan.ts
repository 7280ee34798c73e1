import { useEffect, useState } from 'react';
import { coreLessons } from '#/web/pages/course/course-outline';
import type { Progress } from '#/web/progress';
import { listFinished } from './list-finished';
import { INCIDENT_SLUG, listPracticeAnswers } from './practice-answers';
import type { Review } from './select-questions';

export interface ReviewPlan extends Review {
  /** How many finished lessons could not be fetched. */
  readonly missingCount: number;
}

/** Downloads the scheduler and the finished lessons, only if there is anything to review. Never rejects. */
async function loadPlan(progress: Progress): Promise<ReviewPlan> {
  const slugs = listFinished(progress).map(({ slug }) => slug);
  const hasCards = slugs.length > 0 || listPracticeAnswers(progress, INCIDENT_SLUG).length > 0;
  const modules =
    hasCards && (await Promise.all([import('./load-pools'), import('./select-questions')]).catch(() => null));
  if (!modules) return { questions: [], waitDays: Infinity, missingCount: slugs.length };
  const [{ loadPools }, { selectReview }] = modules;
  const { pools, missingCount } = await loadPools(slugs);
  const coreSlugs = coreLessons.map(({ slug }) => slug);
  return { ...selectReview(pools, progress, Date.now(), coreSlugs), missingCount };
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
