/** A set of registers that transactions read and write atomically. */

import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import type { HistoryOperation } from '../operation-history';
import { jsonEquals } from './json-equals';
import { getPairwiseDependencies, hasResult, type SequentialObject, type State } from './sequential-object';

type Step = readonly ['read' | 'write', string, Json];
type Registers = { readonly [key: string]: Json };

const getSteps = (op: HistoryOperation): readonly Step[] => op.value as readonly Step[];

function isStep(step: Json): boolean {
  if (!Array.isArray(step) || step.length < 2 || step.length > 3) return false;
  const [verb, key] = step;
  return typeof key === 'string' && (verb === 'read' || (verb === 'write' && step.length === 3));
}

/** A read step without a value matches any state. */
const hasStepResult = (op: HistoryOperation, step: Step): boolean => hasResult(op) && step[2] !== undefined;

/** Returns the last value that a transaction wrote to each key. */
const getWrites = (op: HistoryOperation) =>
  new Map(getSteps(op).flatMap(([verb, key, value]) => (verb === 'write' ? [[key, value] as const] : [])));

/** Returns a transaction's reads of keys that it had not yet written. */
function getExternalReads(op: HistoryOperation): readonly (readonly [string, Json])[] {
  const writtenKeys = new Set<string>();
  return getSteps(op).flatMap((step) => {
    const [verb, key, value] = step;
    if (verb === 'write') writtenKeys.add(key);
    return verb === 'read' && !writtenKeys.has(key) && hasStepResult(op, step) ? [[key, value] as const] : [];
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
    Array.isArray(op.value) && op.value.every(isStep)
      ? null
      : 'a txn needs a list of ["read", key, value] and ["write", key, value]',
  createState: (initial) => initial ?? {},
  apply(state, op) {
    const registers = new Map(Object.entries(state as Registers));
    for (const step of getSteps(op)) {
      const [verb, key, value] = step;
      if (verb === 'write') registers.set(key, value);
      else if (hasStepResult(op, step) && !jsonEquals(registers.get(key) ?? null, value)) return undefined;
    }
    return Object.fromEntries(registers);
  },
  /** A null register is equivalent to a missing one. */
  getStateKey: (state: State) =>
    canonicalJson(
      Object.fromEntries(Object.entries(state as Registers).filter(([, value]) => value !== null)),
    ),
  isReadOnly: (op) => getSteps(op).every(([verb]) => verb === 'read'),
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
