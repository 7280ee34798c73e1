/** Formats fuzzing results for the CLI. */

import { formatUndecided } from '#/engine/search';
import { formatCount, formatNumber } from '#/engine/text';
import type { FuzzScenarioResult } from './fuzz';

/** Describes the violation, or how many of the `requested` schedules passed. */
export function formatFuzzResult(
  { counterexample, properties, schedules, undecided }: FuzzScenarioResult,
  requested: number,
): string {
  const passedText = formatCount(schedules, 'schedule', 'schedules');
  if (counterexample) {
    const location =
      counterexample.scheduleNumber === 0
        ? 'without faults'
        : `in fault schedule ${counterexample.scheduleNumber}`;
    return `“${counterexample.property}” is broken ${location}.`;
  }
  const names = properties.map((name) => `“${name}”`).join(', ');
  const budgetNote =
    schedules < requested ? ` The budget ran out before the ${formatNumber(requested)} asked for.` : '';
  const undecidedNote = undecided[0]
    ? ` Some runs could not be checked: ${formatUndecided(undecided[0])}`
    : '';
  return `No violation of ${names} in ${passedText}. That is no proof.${budgetNote}${undecidedNote}`;
}
