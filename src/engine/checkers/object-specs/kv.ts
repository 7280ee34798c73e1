/** A key-value store with `get`, `put` and string `append`. A missing key reads as null. */

import { canonicalJson } from '#/engine/sim';
import type { HistoryOperation } from '../operation-history';
import { jsonEquals } from './json-equals';
import { findLatestWriters } from './latest-writers';
import { hasResult, type SequentialObject } from './sequential-object';

/** Returns true if the value read may have come from this put or append. */
function mayComeFrom(readValue: HistoryOperation['value'], other: HistoryOperation): boolean {
  if (other.type === 'get') return false;
  if (typeof readValue !== 'string' || typeof other.value !== 'string')
    return jsonEquals(readValue, other.value);
  return other.type === 'put' ? readValue.startsWith(other.value) : readValue.includes(other.value);
}

/** Returns the first of the sorted `texts` that is >= `text`. If any starts with `text`, this one does. */
function lowerBound(texts: readonly string[], text: string): string | undefined {
  let [low, high] = [0, texts.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((texts[middle] as string) < text) low = middle + 1;
    else high = middle;
  }
  return texts[low];
}

export const kv: SequentialObject = {
  name: 'kv',
  types: ['get', 'put', 'append'],
  isKeyed: true,
  validateInitial: () => null,
  validateOperation(op) {
    if (op.type === 'put') return op.value === undefined ? 'a put needs a value' : null;
    return op.type === 'append' && typeof op.value !== 'string' ? 'an append needs a string' : null;
  },
  createState: (initial) => initial,
  apply(state, op) {
    if (op.type === 'put') return op.value;
    if (op.type === 'get') return hasResult(op) && !jsonEquals(op.value, state) ? undefined : state;
    if (state === null) return op.value;
    return typeof state === 'string' ? state + (op.value as string) : undefined;
  },
  getStateKey: canonicalJson,
  isReadOnly: (op) => op.type === 'get',
  isOverwriteOnly: (operations) => operations.every((op) => op.type !== 'append'),
  lookahead: {
    hasObservedValue: (op) => op.type === 'get' && hasResult(op),
    indexCandidateWrites(operations) {
      const puts = [...operations.keys()].filter((index) => operations[index]?.type === 'put');
      return ({ value }) =>
        puts.filter((index) => {
          const put = operations[index]?.value;
          return typeof put !== 'string' || (typeof value === 'string' && value.startsWith(put));
        });
    },
    createReachabilityTest:
      () =>
      (state, { value }) =>
        state === null ||
        jsonEquals(state, value) ||
        (typeof state === 'string' && typeof value === 'string' && value.startsWith(state)),
    createUnobservableTest(readers) {
      const readValues = readers.flatMap(({ value }) => (typeof value === 'string' ? [value] : []));
      const texts = [...new Set(readValues)].sort();
      return (state) => typeof state === 'string' && !lowerBound(texts, state)?.startsWith(state);
    },
  },
  getDependencies(operations, initial) {
    const isText = (value: HistoryOperation['value']) => value === null || typeof value === 'string';
    const hasNonStrings = !isText(initial) || operations.some((op) => op.type === 'put' && !isText(op.value));
    return findLatestWriters(operations, {
      overwrites: (op) => op.type === 'put',
      appends: (op) => op.type === 'append',
      mayReadFrom(op, other) {
        if (op.type === 'get') return hasResult(op) && mayComeFrom(op.value, other);
        // An append to a non-string is illegal, so it depends on every put that makes it legal.
        return hasNonStrings && op.type === 'append' && other.type === 'put' && isText(other.value);
      },
    });
  },
};
