/**
 * The one rule for marks, which puzzles and questions share. A question's hint, a wrong answer, Show me and giving up
 * all give `revisit`. A puzzle's hints, failed designs and lost plays are free. Show me finishes a puzzle for its
 * lesson, but saves no win, so it earns no point in an assignment.
 */

/** From worst to best. Both `revisit` and `unaided` are finished. */
export const MARKS = ['open', 'revisit', 'unaided'] as const;
export type Mark = (typeof MARKS)[number];

/** What all attempts at a puzzle or question have earned. Playing again doesn't clear it. */
export interface Credit {
  readonly mark: Mark;
  /** Local date of the last attempt with a hint or a wrong answer, such as 2026-03-09, or null. */
  readonly aidedOn: string | null;
}

export const emptyCredit: Credit = { mark: 'open', aidedOn: null };

export const getBestMark = (marks: readonly Mark[]): Mark =>
  MARKS.findLast((mark) => marks.includes(mark)) ?? 'open';

/** On the day of the help, a clean replay shows only that the learner remembers the answer. */
export const canEarnTick = ({ aidedOn }: Credit, today: string): boolean =>
  aidedOn === null || aidedOn < today;

/**
 * Adds the present state of an attempt to the credit. A mark never gets worse.
 * @param today The local date.
 */
export function creditAttempt(
  credit: Credit,
  { isFinished, isUnaided }: { isFinished: boolean; isUnaided: boolean },
  today: string,
): Credit {
  const aidedOn = isUnaided ? credit.aidedOn : today;
  if (!isFinished) return { mark: credit.mark, aidedOn };
  const earned = isUnaided && canEarnTick(credit, today) ? 'unaided' : 'revisit';
  return { mark: getBestMark([credit.mark, earned]), aidedOn };
}

export const mergeCredits = (first: Credit, second: Credit): Credit => ({
  mark: getBestMark([first.mark, second.mark]),
  aidedOn: (second.aidedOn ?? '') > (first.aidedOn ?? '') ? second.aidedOn : first.aidedOn,
});
