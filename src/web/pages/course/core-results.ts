/** Where a learner stands in the core course, and how the ending says so. */
import type { ListedLesson } from 'virtual:lessons';
import { formatCount } from '#/engine/text';
import { listFinished } from '#/web/pages/review/list-finished';
import { getResult, listTestAnswers } from '#/web/pages/review/practice-answers';
import type { Progress } from '#/web/progress';
import type { FirstAttemptResult } from '#/web/progress/answer';
import { coreLessons } from './learning-paths';

export interface CoreResult extends ListedLesson {
  readonly isFinished: boolean;
  /** The latest answer in the final test, if any. */
  readonly test:
    | { readonly result: FirstAttemptResult; readonly questionId: string; readonly isRetake: boolean }
    | undefined;
}

export function listCoreResults(progress: Progress): CoreResult[] {
  const finished = listFinished(progress);
  return coreLessons.map((lesson) => {
    const answers = listTestAnswers(progress, lesson.slug);
    const latest = answers.at(-1);
    const test = latest && {
      result: getResult(latest),
      questionId: latest.questionId,
      isRetake: answers.length > 1,
    };
    return { ...lesson, isFinished: finished.includes(lesson), test };
  });
}

export const isPassed = ({ test }: CoreResult): boolean => test?.result === 'right';

/** Returns the lessons that the test asks about next: those without an answer, and after them those to revisit. */
export function listLessonsToTest(results: readonly CoreResult[]): CoreResult[] {
  const untested = results.filter(({ test }) => !test);
  return untested.length > 0 ? untested : results.filter((result) => !isPassed(result));
}

/** Returns the ending's heading, its first paragraph, and the label of the test's button, if anything is left to ask. */
export function describeResults(results: readonly CoreResult[]): {
  title: string;
  text: string;
  action: string | null;
} {
  const total = results.length;
  const tested = results.filter(({ test }) => test).length;
  const passed = results.filter(isPassed);
  const isFinished = results.every((result) => result.isFinished);
  if (tested === 0)
    return {
      title: isFinished ? 'One step left: the final test' : 'The final test',
      text: `${total} new questions, one for each core lesson, show what you can now do. Try to get each right the first time, without a hint. You can stop and continue later.`,
      action: 'Start the test',
    };
  const retakes = passed.filter(({ test }) => test?.isRetake).length;
  const score = `You got ${passed.length} of ${formatCount(tested, 'question')} right without help${retakes > 0 ? `, ${retakes} of them on a later try` : ''}.`;
  if (tested < total)
    return {
      title: 'Your results so far',
      text: `${score} You have ${formatCount(total - tested, 'question')} left.`,
      action: 'Continue the test',
    };
  return {
    title: isFinished ? 'You finished the core course' : 'You finished the test',
    text: score,
    action: passed.length < total ? `Retest ${formatCount(total - passed.length, 'lesson')}` : null,
  };
}
