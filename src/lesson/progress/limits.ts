/**
 * How much is kept. What is written goes through here, and what is read back is held to the same: nothing is kept that
 * could not be read again.
 */

import { settled } from '#/player';
import { MOST_STEPS } from '#/scenario/link/most-steps';
import { type Answer, type Attempt, type KeptRun, MOST_ATTEMPTS } from '../questions/answer';
import type { LessonProgress, OwnRun } from './progress';

/** Runs kept of each scenario; the oldest goes first. */
export const MOST_RUNS = 30;

/** Of a text with progress: twice what browsers keep for one address. */
export const MOST_CHARACTERS = 10_000_000;
/** Where there is more than this, no further run is kept, so that there is always room for answers. */
export const ENOUGH_CHARACTERS = 8_000_000;

/** The same list where nothing in it changes, so that nothing is drawn again. */
function each<T>(list: readonly T[], change: (value: T) => T): readonly T[] {
  const next = list.map(change);
  return next.some((value, i) => value !== list[i]) ? next : list;
}

function eachOf<T>(
  record: Readonly<Record<string, T>>,
  change: (value: T) => T,
): Readonly<Record<string, T>> {
  const next = Object.entries(record).map(([name, value]) => [name, change(value)] as const);
  return next.some(([name, value]) => value !== record[name]) ? Object.fromEntries(next) : record;
}

/** A run without needless steps, and of one that is still too long its beginning. */
export function fittingRun<R extends KeptRun>(run: R): R {
  const steps = settled(run.steps);
  if (steps.length > MOST_STEPS) return { ...run, steps: steps.slice(0, MOST_STEPS) };
  return steps === run.steps ? run : { ...run, steps };
}

const isLong = ({ steps }: KeptRun): boolean =>
  steps.length > MOST_STEPS && settled(steps).length > MOST_STEPS;

const isLongAnswer = ({ answer }: Attempt): boolean =>
  answer.kind === 'adversary' && answer.run !== null && isLong(answer.run);

export const tooManyRuns = (runs: readonly OwnRun[]): boolean => runs.length > MOST_RUNS || runs.some(isLong);

/** Whether there is more in a lesson than is kept of one, so that something of it would go. */
export const tooMuch = ({ answers, puzzle }: LessonProgress): boolean =>
  Object.values(answers).some((tries) => tries.length > MOST_ATTEMPTS || tries.some(isLongAnswer)) ||
  Object.values(puzzle.cells).some(({ run }) => isLong(run));

function fittingAnswer(answer: Answer): Answer {
  if (answer.kind !== 'adversary' || !answer.run) return answer;
  const run = fittingRun(answer.run);
  return run === answer.run ? answer : { ...answer, run };
}

const fittingAttempt = (attempt: Attempt): Attempt => {
  const answer = fittingAnswer(attempt.answer);
  return answer === attempt.answer ? attempt : { ...attempt, answer };
};

const fittingAttempts = (attempts: readonly Attempt[]): readonly Attempt[] =>
  each(attempts.length > MOST_ATTEMPTS ? attempts.slice(0, MOST_ATTEMPTS) : attempts, fittingAttempt);

export const fittingRuns = (runs: readonly OwnRun[]): readonly OwnRun[] =>
  each(runs.length > MOST_RUNS ? runs.slice(-MOST_RUNS) : runs, fittingRun);

/** A lesson as it can be kept. */
export function fitting(lesson: LessonProgress): LessonProgress {
  const { puzzle } = lesson;
  const cells = eachOf(puzzle.cells, (cell) => {
    const run = fittingRun(cell.run);
    return run === cell.run ? cell : { ...cell, run };
  });
  return {
    ...lesson,
    answers: eachOf(lesson.answers, fittingAttempts),
    puzzle: cells === puzzle.cells ? puzzle : { ...puzzle, cells },
  };
}
