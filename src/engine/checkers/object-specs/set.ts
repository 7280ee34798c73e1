/** A grow-only set with `add` and `read`. */

import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import { jsonEquals } from './json-equals';
import { getPairwiseDependencies, hasResult, type SequentialObject } from './sequential-object';

const getElements = (value: Json | undefined): readonly Json[] => (value ?? []) as readonly Json[];

/** Deduplicates the elements and sorts them by canonical JSON. */
function toSortedSet(value: Json | undefined): Json[] {
  const byKey = new Map(getElements(value).map((element) => [canonicalJson(element), element]));
  return [...byKey.keys()].sort().map((key) => byKey.get(key) as Json);
}

export const set: SequentialObject = {
  name: 'set',
  types: ['add', 'read'],
  isKeyed: true,
  validateInitial: (initial) =>
    initial === null || Array.isArray(initial)
      ? null
      : 'begins with a list of elements, or with null for none',
  validateOperation(op) {
    if (op.type === 'add') return op.value === undefined ? 'an add needs a value' : null;
    return hasResult(op) && op.value !== null && !Array.isArray(op.value)
      ? 'a read of a set comes back with a list'
      : null;
  },
  createState: toSortedSet,
  apply(state, op) {
    if (op.type === 'add') {
      const elements = getElements(state);
      return elements.some((element) => jsonEquals(element, op.value))
        ? state
        : toSortedSet([...elements, op.value as Json]);
    }
    return hasResult(op) && canonicalJson(toSortedSet(op.value)) !== canonicalJson(state) ? undefined : state;
  },
  getStateKey: canonicalJson,
  isReadOnly: (op) => op.type === 'read',
  lookahead: {
    hasObservedValue: (op) => op.type === 'read' && hasResult(op),
    indexCandidateWrites: () => () => [],
    createReachabilityTest:
      () =>
      (state, { value }) => {
        const readKeys = new Set(getElements(value).map(canonicalJson));
        return getElements(state).every((element) => readKeys.has(canonicalJson(element)));
      },
  },
  getDependencies: (operations) =>
    getPairwiseDependencies(
      operations,
      (op, other) =>
        op.type === 'read' &&
        other.type === 'add' &&
        hasResult(op) &&
        getElements(op.value).some((element) => jsonEquals(element, other.value)),
    ),
};
