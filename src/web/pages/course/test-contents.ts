/** Which lessons and Breaks a learner's final test has. */

import { finalBreaks, type ListedPuzzle, puzzles } from 'virtual:lesson-puzzle-index';
import { type ListedLesson, lessons } from 'virtual:lessons';
import { listTestAnswers } from '#/web/pages/review/practice-answers';
import type { Progress } from '#/web/progress';
import { essentialLessons } from './course-outline';

interface TestContents {
  readonly lessons: readonly ListedLesson[];
  readonly breaks: readonly ListedPuzzle[];
}

/** The test up to release 3.2, when the essentials ended with Raft. Never change these lists. */
const EARLIER_SLUGS = [
  'neither',
  'network-is-reliable',
  'latency-is-zero',
  'failover',
  'cap',
  'linearizability',
  'eventual',
  'clocks',
  'lamport',
  'retries',
  'idempotency-keys',
  'partial-failure',
  'split-brain',
  'cascading',
  'raft',
  'raft-log',
];
const EARLIER_BREAK_IDS = ['lamp-back-on', 'stale-leader-read'];

/** A learner who answered every question of the earlier test keeps that test, so a pass stays a pass. */
export function getTestContents(progress: Progress): TestContents {
  const tookEarlierTest = EARLIER_SLUGS.every((slug) => listTestAnswers(progress, slug).length > 0);
  if (!tookEarlierTest) return { lessons: essentialLessons, breaks: finalBreaks };
  return {
    lessons: lessons.filter(({ slug }) => EARLIER_SLUGS.includes(slug)),
    breaks: [...finalBreaks, ...puzzles].filter(({ id }) => EARLIER_BREAK_IDS.includes(id)),
  };
}
