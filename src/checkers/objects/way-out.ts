/**
 * Whether what somebody took out of a queue or a stack can still come out in time: it must be there, and all that is in
 * its way must leave before it. Who took what is known of those who were answered. The others are blind: nobody knows
 * what they took, nor, where they are open, whether they took anything.
 */

import type { Json } from '#/sim';
import type { HistoryOperation } from '../history';
import { keyOf } from './json';
import { answered, type State } from './object';

/** How things come in and go out, and which of those that are there goes out next. */
export interface Doors {
  readonly enter: string;
  readonly leave: string;
  readonly next: 'first' | 'last';
}

/** What is known of one value, by all who were answered with it. */
interface Taken {
  /** When the first of them began, and the last was done. */
  from: number;
  to: number;
  /** How many more of it come in than they took. */
  spare: number;
}

function takenOf(
  operations: readonly HistoryOperation[],
  initial: readonly Json[],
  { enter, leave }: Doors,
): ReadonlyMap<string, Taken> {
  const all = new Map<string, Taken>();
  for (const op of operations) {
    if (op.type !== leave || !answered(op)) continue;
    const key = keyOf(op.value ?? null);
    const taken = all.get(key) ?? { from: op.start, to: op.start, spare: 0 };
    taken.from = Math.min(taken.from, op.start);
    taken.to = Math.max(taken.to, op.end as number);
    taken.spare--;
    all.set(key, taken);
  }
  const entering = operations.flatMap(({ type, value = null }) => (type === enter ? [value] : []));
  for (const value of [...initial, ...entering]) {
    const taken = all.get(keyOf(value));
    if (taken) taken.spare++;
  }
  return all;
}

export function wayOut(
  operations: readonly HistoryOperation[],
  initial: readonly Json[],
  doors: Doors,
): (state: State, found: HistoryOperation) => boolean {
  const taken = takenOf(operations, initial, doors);
  const blind = operations.flatMap((op) => (op.type === doors.leave && !answered(op) ? [op.start] : []));
  // Many are asked for in one state.
  let now: State = null;
  let held: readonly string[] = [];

  return (state, { value = null }) => {
    if (state !== now) [now, held] = [state, (state as readonly Json[]).map(keyOf)];
    const key = keyOf(value);
    const at = doors.next === 'first' ? held.indexOf(key) : held.lastIndexOf(key);
    if (at === -1) return false;
    const until = taken.get(key)?.to ?? Number.POSITIVE_INFINITY;
    const [from, to] = doors.next === 'first' ? [0, at] : [at + 1, held.length];
    let left = 0;
    for (let place = from; place < to; place++) {
      const other = taken.get(held[place] as string);
      if (other && other.from <= until) continue;
      // Those who say that they took it came too late, so that somebody blind must have: of this there is one too few.
      if (other && other.spare <= 0) return false;
      left++;
    }
    return left === 0 || left <= blind.filter((start) => start <= until).length;
  };
}
