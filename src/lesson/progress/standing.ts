/** Where somebody stands in the course, for the pages around the lessons. */

import { type LessonProgress, lastVisited, type Mark, markOf, type Progress } from './progress';

export interface Standing {
  readonly mark: Mark;
  /** What is left of the lesson's minutes. */
  readonly minutesLeft: number;
}

/** The parts of a lesson by the share of its time that they take, and how much of each is done. */
const shares: readonly (readonly [share: number, done: (lesson: LessonProgress) => number])[] = [
  [1, ({ touched }) => Number(touched)],
  [1, ({ bet }) => Number(bet !== null)],
  [3, ({ told, beats }) => (told ? 1 : Math.min(0.8, beats / 5))],
  [2, ({ puzzle }) => Number(puzzle.met)],
  [4, ({ answers }) => Math.min(1, Object.keys(answers).length / 4)],
];
const whole = shares.reduce((sum, [share]) => sum + share, 0);

export function standingIn(lesson: LessonProgress, minutes: number): Standing {
  const mark = markOf(lesson);
  const done = shares.reduce((sum, [share, part]) => sum + share * part(lesson), 0) / whole;
  return { mark, minutesLeft: mark === 'done' ? 0 : Math.max(1, Math.ceil(minutes * (1 - done))) };
}

/** The lesson to go on with: the one in which something was done last, unless it is finished; null where there is none. */
export function stoppedIn(progress: Progress): string | null {
  const open = Object.entries(progress.lessons).filter(([, lesson]) => markOf(lesson) === 'started');
  return lastVisited({ ...progress, lessons: Object.fromEntries(open) });
}

export const hasBegun = ({ lessons }: Progress): boolean =>
  Object.values(lessons).some((lesson) => markOf(lesson) !== 'new');
