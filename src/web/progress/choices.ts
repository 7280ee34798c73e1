/** What the learner has chosen or entered: their names and their settings. The latest choice wins a merge. */

import { compareText } from './exercise-progress';

export interface Choice {
  readonly value: string;
  /** A logical timestamp. */
  readonly chosenAtMs: number;
}

/** `assignment` is the fragment of the last assignment's link, such as `#v=2&title=Week&lessons=cap&end=1`. */
export type Setting = 'assignment' | 'outline' | 'path' | 'speed' | 'studentId' | 'theme';

/** Orders choices by time, breaking ties the same way in every tab. */
const compareByAge = (a: Choice, b: Choice): number =>
  a.chosenAtMs - b.chosenAtMs || compareText(a.value, b.value);

export const getLaterChoice = (a: Choice, b: Choice): Choice => (compareByAge(a, b) < 0 ? b : a);

/** Keeps every name once, ordered by when it was last chosen. Commutative and idempotent. */
export function mergeNames(first: readonly Choice[], second: readonly Choice[]): readonly Choice[] {
  const latest = new Map([...first, ...second].sort(compareByAge).map((name) => [name.value, name]));
  return [...latest.values()].sort(compareByAge);
}
