/** Feedback on the conditions of a goal that a run doesn't meet. */

import { capitalize, formatCheck, formatTimes } from '#/scenario/format-check';
import type { CheckOutcome } from './answer-key';

function formatRequirement({
  is,
  atLeast,
  atMost,
}: {
  is?: number;
  atLeast?: number;
  atMost?: number;
}): string {
  if (is !== undefined) return is === 0 ? 'it must never happen' : `it must happen ${formatTimes(is)}`;
  const bounds = [
    ...(atLeast === undefined ? [] : [`at least ${formatTimes(atLeast)}`]),
    ...(atMost === undefined ? [] : [`at most ${formatTimes(atMost)}`]),
  ];
  return `it must happen ${bounds.join(' and ')}`;
}

/** Returns the distance from `actual` to the nearest accepted value. */
function getGap(
  { is, atLeast = is, atMost = is }: Extract<CheckOutcome['check'], { number: string }>,
  actual: number,
): number {
  return Math.round(100 * Math.max((atLeast ?? actual) - actual, actual - (atMost ?? actual))) / 100;
}

/**
 * Whether a failed check's actual value is worth showing to the learner. It is not if it is an internal
 * outcome name, or a yes/no number that is 0 instead of 1.
 */
export const isInformative = ({ check, actual }: CheckOutcome): boolean =>
  !('observed' in check) && !('number' in check && check.is === 1 && actual.endsWith(': 0'));

/**
 * Returns one message per failed check.
 * @param labels A clause for each check, in the same order.
 */
export function formatUnmetConditions(
  outcomes: readonly CheckOutcome[],
  labels: readonly string[] = [],
): readonly string[] {
  return outcomes.flatMap(({ check, holds, actual }, i) => {
    if (holds) return [];
    const condition = capitalize(labels[i] ?? formatCheck(check));
    if (!isInformative({ check, holds, actual })) return [`Missing: ${condition}.`];
    // The label already says what is counted, and the number's name is internal.
    if ('number' in check)
      return [
        `Missing: ${condition}. This run is off by ${getGap(check, Number(actual.split(': ').at(-1)))}.`,
      ];
    if (!('count' in check))
      return [`Missing: ${condition}. In this run: ${actual.replace(/^“.*?”: /, '')}.`];
    return [
      `Missing: ${condition}. In this run it happened ${actual}; ${formatRequirement(check as object)}.`,
    ];
  });
}
