/** A queue gives out first what came in first, a stack what came in last; both say null when they are empty. */

import type { Json } from '#/sim';
import { type HistoryOperation, isOk } from '../history';
import type { ObjectName } from '../names';
import { keyOf, same } from './json';
import { answered, pairwise, type SequentialObject } from './object';
import { wayOut } from './way-out';

const list = (state: Json): readonly Json[] => (state === null ? [] : (state as readonly Json[]));

function container(name: ObjectName, enter: string, leave: string, end: 'first' | 'last'): SequentialObject {
  const takes = (op: HistoryOperation): boolean => op.type === leave;
  const empty = (op: HistoryOperation): boolean => takes(op) && answered(op) && op.value === null;
  /** What is only put in; of what was counted, or taken out by somebody who does not know what it was, nothing is. */
  const staying = (operations: readonly HistoryOperation[]): ((op: HistoryOperation) => boolean) => {
    const told = operations.filter(isOk);
    if (told.some((op) => op.type === 'length' || (takes(op) && !answered(op)))) return () => false;
    const out = new Set(told.filter(takes).map((op) => keyOf(op.value ?? null)));
    return (op) => op.type === enter && !out.has(keyOf(op.value ?? null));
  };
  return {
    name,
    types: [enter, leave, 'length'],
    keyed: true,
    initialFault(initial) {
      if (initial !== null && !Array.isArray(initial))
        return 'begins with a list, or with null for an empty one';
      return list(initial).includes(null)
        ? 'begins with a list without null, which is what an empty one gives out'
        : null;
    },
    fault(op) {
      if (op.type === enter)
        return (op.value ?? null) === null ? `to ${enter} needs a value, not null` : null;
      return op.type === 'length' && answered(op) && !Number.isSafeInteger(op.value)
        ? 'a length is a whole number'
        : null;
    },
    initial: (initial) => initial ?? [],
    apply(state, op) {
      const held = list(state);
      if (op.type === enter) return [...held, op.value as Json];
      if (op.type === 'length') return answered(op) && op.value !== held.length ? undefined : state;
      const out = (end === 'first' ? held[0] : held.at(-1)) ?? null;
      if (answered(op) && !same(op.value, out)) return undefined;
      return end === 'first' ? held.slice(1) : held.slice(0, -1);
    },
    stateKey: keyOf,
    observes: (op) => op.type === 'length' || empty(op),
    /** What nobody took out, or counted, was never in the way. */
    traceless: staying,
    /** In a queue it holds up what comes after it. In a stack it holds up what came before, and may have to be early. */
    patient: end === 'first' ? staying : () => () => false,
    growth: {
      finds: (op) => takes(op) && answered(op) && op.value !== null,
      origins(operations) {
        const entered = new Map<string, number[]>();
        operations.forEach((op, index) => {
          if (op.type !== enter) return;
          const key = keyOf(op.value ?? null);
          const known = entered.get(key);
          if (known) known.push(index);
          else entered.set(key, [index]);
        });
        return (found) => entered.get(keyOf(found.value ?? null)) ?? [];
      },
      leads: (operations, initial) => wayOut(operations, list(initial), { enter, leave, next: end }),
    },
    /** A value comes and goes as a whole: without the one that took it out, it would stand in the way of others. */
    owes(operations, initial) {
      const first = new Set(list(initial).map(keyOf));
      const key = new Map(operations.map((op) => [op, op.value === undefined ? null : keyOf(op.value)]));
      const blind = (op: HistoryOperation): boolean => takes(op) && !answered(op);
      return pairwise(operations, (op, other) => {
        if (op.type === 'length') return other.type !== 'length' && !empty(other);
        if (other.type === 'length' || empty(other)) return false;
        // Nobody knows what was taken out without an answer, so it may have made way for anything.
        if (takes(op) && (blind(other) || (takes(other) && first.has(key.get(other) as string)))) return true;
        if (blind(op)) return op.end !== null && op.outcome === 'ok';
        return !blind(other) && !empty(op) && key.get(op) === key.get(other);
      });
    },
  };
}

export const queue = container('queue', 'enqueue', 'dequeue', 'first');
export const stack = container('stack', 'push', 'pop', 'last');
