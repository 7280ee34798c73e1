/** Where a learner stands in the essential lessons, and how the ending says so. */
import type { ListedPuzzle } from 'virtual:lesson-puzzle-index';
import type { ListedLesson } from 'virtual:lessons';
import { formatCount, formatList } from '#/engine/text';
import { listFinished } from '#/web/pages/review/list-finished';
import { findTestAnswer, listTestAnswers } from '#/web/pages/review/practice-answers';
import { getPuzzleMark, getPuzzleProgress, type Mark, type Progress } from '#/web/progress';
import type { FirstAttemptResult } from '#/web/progress/answer';
import { canEarnTick } from '#/web/progress/credit';
import { formatLocalDate } from '#/web/progress/timestamps';
import type { CaseResult } from './case-results';
import { getTestContents } from './test-contents';

export interface EssentialResult extends ListedLesson {
  readonly isFinished: boolean;
  /** The answer that counts in the final test, if any. */
  readonly test:
    | { readonly result: FirstAttemptResult; readonly questionId: string; readonly isRetake: boolean }
    | undefined;
}

export function listEssentialResults(progress: Progress): EssentialResult[] {
  const finished = listFinished(progress);
  return getTestContents(progress).lessons.map((lesson) => ({
    ...lesson,
    isFinished: finished.includes(lesson),
    test: findTestAnswer(listTestAnswers(progress, lesson.slug)),
  }));
}

export const isPassed = ({ test }: EssentialResult | CaseResult): boolean => test?.result === 'right';

export interface BreakResult {
  readonly puzzle: ListedPuzzle;
  /** The test has no hints, so `revisit` means that it was given up. */
  readonly mark: Mark;
  readonly wasGivenUp: boolean;
  /** Giving up shows the solution, so the retest waits for another day. */
  readonly canRetest: boolean;
}

export const listBreakResults = (progress: Progress, nowMs: number): BreakResult[] =>
  getTestContents(progress).breaks.map((puzzle) => {
    const { credit, firstAttempt } = getPuzzleProgress(progress, puzzle.id);
    const mark = getPuzzleMark(progress, puzzle);
    const canRetest = mark === 'revisit' && canEarnTick(credit, formatLocalDate(nowMs));
    return { puzzle, mark, wasGivenUp: !firstAttempt.isUnaided, canRetest };
  });

/** Returns what the test asks next: all that has no result, and once there is none of that, what is to revisit. */
export function planTest(
  results: readonly EssentialResult[],
  cases: readonly CaseResult[],
  breaks: readonly BreakResult[],
) {
  const untested = results.filter(({ test }) => !test);
  const openCases = cases.filter(({ test }) => !test);
  const open = breaks.filter(({ mark }) => mark === 'open');
  if (untested.length + openCases.length + open.length > 0)
    return { isRetest: false, lessons: untested, cases: openCases, breaks: open };
  return {
    isRetest: true,
    lessons: results.filter((result) => !isPassed(result)),
    cases: cases.filter((result) => !isPassed(result)),
    breaks: breaks.filter(({ canRetest }) => canRetest),
  };
}

/** Returns a text such as "3 questions and 1 puzzle", without what there is none of. */
const formatCounts = (counts: Readonly<Record<string, number>>): string =>
  formatList(
    Object.entries(counts)
      .filter(([, count]) => count > 0)
      .map(([noun, count]) => formatCount(count, noun)),
  );

const formatRetakes = (count: number): string => (count > 0 ? `, ${count} of them on a later try` : '');

/** Returns a sentence on the questions or cases that have been answered, or false if there are none. */
function formatScore(results: readonly (EssentialResult | CaseResult)[], noun: string): string | false {
  const tested = results.filter(({ test }) => test).length;
  const passed = results.filter(isPassed);
  const retakes = passed.filter(({ test }) => test?.isRetake).length;
  return (
    tested > 0 &&
    `You got ${passed.length} of ${formatCount(tested, noun)} right without help${formatRetakes(retakes)}.`
  );
}

/** Returns the ending's heading, its first paragraph, and the label of the test's button, if anything is left to ask. */
export function describeResults(
  results: readonly EssentialResult[],
  cases: readonly CaseResult[],
  breaks: readonly BreakResult[],
): {
  title: string;
  text: string;
  action: string | null;
} {
  const total = results.length;
  const tested = [...results, ...cases].filter(({ test }) => test).length;
  // The earlier test has lessons that are no longer essential, and lacks some that are.
  const isFinished = results.every((result) => result.isFinished && result.isEssential);
  const played = breaks.filter(({ mark }) => mark !== 'open');
  const solved = breaks.filter(({ mark }) => mark === 'unaided');
  if (tested + played.length === 0)
    return {
      title: isFinished ? 'One step left: the final test' : 'The final test',
      text: `${total} new questions, one for each essential lesson, and ${formatCount(cases.length, 'exercise')} show what you can now do. Try to get each right the first time, without a hint. Then you break ${formatCount(breaks.length, 'system')}, with no hints at all. You can stop and continue later.`,
      action: 'Start the test',
    };
  const replays = solved.filter(({ wasGivenUp }) => wasGivenUp).length;
  const score = [
    formatScore(results, 'question'),
    formatScore(cases, 'exercise'),
    played.length > 0 &&
      `You solved ${solved.length} of ${formatCount(played.length, 'puzzle')}${formatRetakes(replays)}.`,
  ]
    .filter(Boolean)
    .join(' ');
  const plan = planTest(results, cases, breaks);
  if (!plan.isRetest)
    return {
      title: 'Your results so far',
      text: `${score} You have ${formatCounts({ question: plan.lessons.length, exercise: plan.cases.length, puzzle: plan.breaks.length })} left.`,
      action: 'Continue the test',
    };
  const retest = formatCounts({
    lesson: plan.lessons.length,
    exercise: plan.cases.length,
    puzzle: plan.breaks.length,
  });
  return {
    title: isFinished ? 'You finished the essential lessons' : 'You finished the test',
    text: score,
    action: retest ? `Retest ${retest}` : null,
  };
}
