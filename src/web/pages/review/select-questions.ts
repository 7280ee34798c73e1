/** Chooses the questions of a test or a review. */

import { shuffle } from '#/web/question/shuffle';
import type { Progress } from '#/web/progress';
import type { PracticeItem } from './practice-item';
import { countReviewsLeft, getSchedule, toDay } from './review-schedule';

export const TEST_LENGTH = 10;

/**
 * Returns up to `TEST_LENGTH` questions in random order, spread evenly over their lessons. Prefers transfer
 * questions, because they depend least on a lesson's story.
 */
export function selectTest(items: readonly PracticeItem[], seed: string): PracticeItem[] {
  const isTransfer = ({ question }: PracticeItem) => Number(question.kind === 'transfer');
  const counts = new Map<string, number>();
  const selected = shuffle(items, ({ key }) => key, seed)
    .sort((a, b) => isTransfer(b) - isTransfer(a))
    .map((item) => {
      const round = counts.get(item.lesson.slug) ?? 0;
      counts.set(item.lesson.slug, round + 1);
      return { item, round };
    })
    .sort((a, b) => a.round - b.round)
    .slice(0, TEST_LENGTH)
    .map(({ item }) => item);
  return shuffle(selected, ({ key }) => `order/${key}`, seed);
}

/** Returns the questions that are due at `nowMs`, up to the daily limit: missed ones first, then the most overdue. */
export function selectReview(
  items: readonly PracticeItem[],
  progress: Progress,
  nowMs: number,
): PracticeItem[] {
  return shuffle(items, ({ key }) => key, String(toDay(nowMs)))
    .map((item) => ({ item, ...getSchedule(item, progress, nowMs) }))
    .filter(({ isDue }) => isDue)
    .sort((a, b) => Number(b.isMissed) - Number(a.isMissed) || a.dueDay - b.dueDay)
    .slice(0, countReviewsLeft(progress, nowMs))
    .map(({ item }) => item);
}
