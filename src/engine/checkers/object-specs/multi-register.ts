/** A set of registers that transactions read and write atomically. */

import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import type { HistoryOperation } from '../operation-history';
import { jsonEquals } from './json-equals';
import { getPairwiseDependencies, hasResult, type SequentialObject, type State } from './sequential-object';

type Access = readonly ['read' | 'write', string, Json];
type Registers = { readonly [key: string]: Json };

const getAccesses = (op: HistoryOperation): readonly Access[] => op.value as readonly Access[];

function isAccess(access: Json): boolean {
  if (!Array.isArray(access) || access.length < 2 || access.length > 3) return false;
  const [verb, key] = access;
  return typeof key === 'string' && (verb === 'read' || (verb === 'write' && access.length === 3));
}

/** A read step without a value matches any state. */
const hasStepResult = (op: HistoryOperation, access: Access): boolean =>
  hasResult(op) && access[2] !== undefined;

/** Returns the last value that a transaction wrote to each key. */
const getWrites = (op: HistoryOperation) =>
  new Map(getAccesses(op).flatMap(([verb, key, value]) => (verb === 'write' ? [[key, value] as const] : [])));

/** Returns a transaction's reads of keys that it had not yet written. */
function getExternalReads(op: HistoryOperation): readonly (readonly [string, Json])[] {
  const writtenKeys = new Set<string>();
  return getAccesses(op).flatMap((access) => {
    const [verb, key, value] = access;
    if (verb === 'write') writtenKeys.add(key);
    return verb === 'read' && !writtenKeys.has(key) && hasStepResult(op, access)
      ? [[key, value] as const]
      : [];
  });
}

export const multiRegister: SequentialObject = {
  name: 'multi-register',
  types: ['txn'],
  isKeyed: false,
  validateInitial: (initial) =>
    initial === null || (typeof initial === 'object' && !Array.isArray(initial))
      ? null
      : 'begins with an object that maps keys to values',
  validateOperation: (op) =>
    Array.isArray(op.value) && op.value.every(isAccess)
      ? null
      : 'a txn needs a list of ["read", key, value] and ["write", key, value]',
  createState: (initial) => initial ?? {},
  apply(state, op) {
    const registers = new Map(Object.entries(state as Registers));
    for (const access of getAccesses(op)) {
      const [verb, key, value] = access;
      if (verb === 'write') registers.set(key, value);
      else if (hasStepResult(op, access) && !jsonEquals(registers.get(key) ?? null, value)) return undefined;
    }
    return Object.fromEntries(registers);
  },
  /** A null register is equivalent to a missing one. */
  getStateKey: (state: State) =>
    canonicalJson(
      Object.fromEntries(Object.entries(state as Registers).filter(([, value]) => value !== null)),
    ),
  isReadOnly: (op) => getAccesses(op).every(([verb]) => verb === 'read'),
  getDependencies(operations) {
    const writes = new Map(operations.map((op) => [op, getWrites(op)]));
    const reads = new Map(operations.map((op) => [op, getExternalReads(op)]));
    return getPairwiseDependencies(operations, (op, other) =>
      (reads.get(op) ?? []).some(([key, value]) => {
        const values = writes.get(other);
        return values?.has(key) === true && jsonEquals(values.get(key), value);
      }),
    );
  },
};
