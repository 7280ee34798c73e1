/** A register with `read` and `write`, and a variant that adds compare-and-set (`cas`). */

import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import { type HistoryOperation, isOk } from '../operation-history';
import { jsonEquals } from './json-equals';
import { findLatestWriters } from './latest-writers';
import { hasResult, type SequentialObject } from './sequential-object';

const getCasPair = (op: HistoryOperation): readonly [Json, Json] => op.value as readonly [Json, Json];

/** Returns true for a completed compare-and-set whose comparison failed. */
const isFailedCas = (op: HistoryOperation): boolean => op.type === 'cas' && isOk(op) && op.result === false;

/** Returns the value written, as canonical JSON, or null if the operation changes nothing. */
function getWrittenValue(op: HistoryOperation): string | null {
  if (op.type === 'write') return canonicalJson(op.value ?? null);
  return op.type === 'cas' && !isFailedCas(op) && !jsonEquals(...getCasPair(op))
    ? canonicalJson(getCasPair(op)[1])
    : null;
}

/** Returns the value observed, as canonical JSON, or null if it is not known. */
function getReadValue(op: HistoryOperation): string | null {
  if (op.type === 'read') return hasResult(op) ? canonicalJson(op.value ?? null) : null;
  return op.type === 'cas' && !isFailedCas(op) ? canonicalJson(getCasPair(op)[0]) : null;
}

const registerSpec: Omit<SequentialObject, 'name' | 'types'> = {
  isKeyed: true,
  validateInitial: () => null,
  validateOperation(op) {
    if (op.type === 'write') return op.value === undefined ? 'a write needs a value' : null;
    if (op.type === 'read') return null;
    if (!Array.isArray(op.value) || op.value.length !== 2) return 'a cas needs the pair [expected, new]';
    return isOk(op) && op.result !== undefined && typeof op.result !== 'boolean'
      ? 'the result of a cas is true or false'
      : null;
  },
  createState: (initial) => initial,
  apply(state, op) {
    if (op.type === 'write') return op.value;
    if (op.type === 'read') return hasResult(op) && !jsonEquals(op.value, state) ? undefined : state;
    const [expected, next] = getCasPair(op);
    const isMatch = jsonEquals(expected, state);
    if (isOk(op) && isMatch === isFailedCas(op)) return undefined;
    return isMatch ? next : state;
  },
  getStateKey: canonicalJson,
  isOverwriteOnly: () => true,
  lookahead: {
    hasObservedValue: (op) => isOk(op) && getReadValue(op) !== null,
    indexCandidateWrites(operations) {
      const writers = new Map<string, number[]>();
      for (const [index, op] of operations.entries()) {
        const value = getWrittenValue(op);
        if (value === null) continue;
        const existing = writers.get(value);
        if (existing) existing.push(index);
        else writers.set(value, [index]);
      }
      return (op) => writers.get(getReadValue(op) ?? '') ?? [];
    },
    createReachabilityTest: () => (state, op) => canonicalJson(state) === getReadValue(op),
  },
  isReadOnly: (op) =>
    op.type === 'read' || isFailedCas(op) || (op.type === 'cas' && jsonEquals(...getCasPair(op))),
  getDependencies(operations) {
    const writtenValues = new Map(operations.map((op) => [op, getWrittenValue(op)]));
    const readValues = new Map(operations.map((op) => [op, getReadValue(op)]));
    return findLatestWriters(operations, {
      overwrites: (op) => writtenValues.get(op) !== null,
      mayReadFrom(op, other) {
        const value = writtenValues.get(other) ?? null;
        if (value === null) return false;
        // A failed cas depends on the writes of any value other than the expected one.
        return isFailedCas(op) ? value !== canonicalJson(getCasPair(op)[0]) : value === readValues.get(op);
      },
    });
  },
};

export const register: SequentialObject = { ...registerSpec, name: 'register', types: ['read', 'write'] };

export const casRegister: SequentialObject = {
  ...registerSpec,
  name: 'cas-register',
  types: ['read', 'write', 'cas'],
};
