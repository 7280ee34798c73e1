/** What a run lacks of what is asked of it: each condition that failed, and by how much. */

import type { Checked } from './answer-key';
import { capital, checkText, times } from './check-text';

function wanted({ is, atLeast, atMost }: { is?: number; atLeast?: number; atMost?: number }): string {
  if (is !== undefined) return is === 0 ? 'it must never happen' : `it must happen ${times(is)}`;
  const parts = [
    ...(atLeast === undefined ? [] : [`at least ${times(atLeast)}`]),
    ...(atMost === undefined ? [] : [`at most ${times(atMost)}`]),
  ];
  return `it must happen ${parts.join(' and ')}`;
}

/** From a number to the nearest one that would do. */
function gapOf(
  { is, atLeast = is, atMost = is }: Extract<Checked['check'], { number: string }>,
  n: number,
): number {
  return Math.round(100 * Math.max((atLeast ?? n) - n, n - (atMost ?? n))) / 100;
}

/** Whether what the run says of a check is worth reading. An observer's word is for authors, and 0 for 1 only means no. */
export const tellsMore = ({ check, said }: Checked): boolean =>
  !('observed' in check) && !('number' in check && check.is === 1 && said.endsWith(': 0'));

/** `says`: each condition as a clause, in the order of the checks. */
export function missedText(checked: readonly Checked[], says: readonly string[] = []): readonly string[] {
  return checked.flatMap(({ check, holds, said }, i) => {
    if (holds) return [];
    const condition = capital(says[i] ?? checkText(check));
    if (!tellsMore({ check, holds, said })) return [`Missing: ${condition}.`];
    // The condition has said what is counted, and the number's own name is for authors.
    if ('number' in check)
      return [`Missing: ${condition}. This run is off by ${gapOf(check, Number(said.split(': ').at(-1)))}.`];
    if (!('count' in check)) return [`Missing: ${condition}. In this run: ${said.replace(/^“.*?”: /, '')}.`];
    return [`Missing: ${condition}. In this run it happened ${said}; ${wanted(check as object)}.`];
  });
}
