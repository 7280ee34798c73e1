/** Finds the moment at which a finished run first breaks a property. */

import { extractHistory, type HistoryEvent, type View } from '#/engine/sim';
import type { Exercise, ExerciseProperty } from '../exercise';
import { getProperties, getRunFacts, getSentence } from '../properties';

export interface FirstViolation {
  readonly property: string;
  readonly sentence: string;
  /** The event that breaks a safety property. Null for a liveness property. */
  readonly event: number | null;
  /** The id of the trace entry that does so, or infinity if it has none. */
  readonly entry: number;
}

/** Returns the least integer from `low` to `high` that passes a monotonic test, which `high` passes. */
function bisect(low: number, high: number, test: (value: number) => boolean): number {
  if (low >= high) return high;
  const middle = Math.floor((low + high) / 2);
  return test(middle) ? bisect(low, middle, test) : bisect(middle + 1, high, test);
}

/** @param view The end of the run. Safety properties read only the history. */
export function findViolation(
  exercise: Exercise,
  history: readonly HistoryEvent[],
  view: View,
): FirstViolation | null {
  const { safety, liveness } = getProperties(exercise);
  const getFacts = (length: number) => getRunFacts(exercise, extractHistory(history.slice(0, length)), view);
  function judge(properties: readonly [string, ExerciseProperty][], length: number) {
    const facts = getFacts(length);
    for (const [property, rule] of properties) {
      const sentence = getSentence(rule.findViolation(facts));
      if (sentence !== null) return { property, sentence };
    }
    return null;
  }

  if (!judge(safety, history.length)) {
    const isRequired = {
      'every-run': true,
      healed: getFacts(history.length).isHealed(),
      'fault-free': history.every((item) => item.type !== 'command' || item.command.verb === 'invoke'),
    };
    const violation = judge(
      liveness.filter(([, { requiredIn = 'healed' }]) => isRequired[requiredIn]),
      history.length,
    );
    return violation && { ...violation, event: null, entry: Infinity };
  }
  // A property may be broken halfway through an event and hold at its end, so whole events come first.
  const getLength = (event: number) => history.findLastIndex((item) => item.event <= event) + 1;
  const event = bisect(0, history.at(-1)?.event ?? 0, (last) => judge(safety, getLength(last)) !== null);
  const end = getLength(event);
  const length = bisect(getLength(event - 1) + 1, end, (prefix) => judge(safety, prefix) !== null);
  // An answer's record comes just before its entry.
  const entry = history.slice(length - 1, end).find((item) => item.type !== 'recorded')?.id ?? Infinity;
  return { ...(judge(safety, length) as Pick<FirstViolation, 'property' | 'sentence'>), event, entry };
}
