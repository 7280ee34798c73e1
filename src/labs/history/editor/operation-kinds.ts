/** The operations that each object type supports, and what their values mean. */

import type { ObjectName } from '#/checkers';

/**
 * `in`: an argument. `out`: a result. `pair`: expected and new value. `steps`: a transaction's reads and
 * writes.
 */
export type ValueKind = 'none' | 'in' | 'out' | 'pair' | 'steps';

export interface OperationKind {
  readonly type: string;
  /** The abbreviation for the timeline. */
  readonly short: string;
  readonly value: ValueKind;
}

const kind = (type: string, short: string, value: ValueKind): OperationKind => ({ type, short, value });

const read = kind('read', 'r', 'out');
const write = kind('write', 'w', 'in');

export const operationKinds: Readonly<Record<ObjectName, readonly OperationKind[]>> = {
  register: [write, read],
  'cas-register': [write, read, kind('cas', 'cas', 'pair')],
  kv: [kind('put', 'put', 'in'), kind('get', 'get', 'out'), kind('append', 'app', 'in')],
  'multi-register': [kind('txn', 'txn', 'steps')],
  queue: [kind('enqueue', 'enq', 'in'), kind('dequeue', 'deq', 'out'), kind('length', 'len', 'out')],
  stack: [kind('push', 'push', 'in'), kind('pop', 'pop', 'out'), kind('length', 'len', 'out')],
  mutex: [kind('acquire', 'acq', 'none'), kind('release', 'rel', 'none')],
  set: [kind('add', 'add', 'in'), kind('read', 'r', 'out')],
  counter: [kind('add', 'add', 'in'), kind('read', 'r', 'out')],
};

export const objectTitles: Readonly<Record<ObjectName, string>> = {
  register: 'Register: read, write',
  'cas-register': 'Register with compare-and-set',
  kv: 'Keys and values: put, get, append',
  'multi-register': 'Registers in transactions',
  queue: 'Queue: enqueue, dequeue',
  stack: 'Stack: push, pop',
  mutex: 'Lock: acquire, release',
  set: 'Set: add, read',
  counter: 'Counter: add, read',
};

/** Returns whether the object's operations can have a key. */
export const hasKeys = (object: ObjectName): boolean => object !== 'multi-register';

/** Looks up an operation type. An unknown type is treated as taking an argument. */
export const getOperationKind = (object: ObjectName, type: string): OperationKind =>
  operationKinds[object].find((item) => item.type === type) ?? { type, short: type, value: 'in' };

const OBJECTS_BY_SIMPLICITY: readonly ObjectName[] = [
  'register',
  'cas-register',
  'kv',
  'queue',
  'stack',
  'mutex',
  'counter',
  'set',
  'multi-register',
];

/** Returns the simplest object that supports all these operation types, or null. */
export function inferObject(types: Iterable<string>): ObjectName | null {
  const uniqueTypes = [...new Set(types)];
  const supportsAll = (object: ObjectName) =>
    uniqueTypes.every((type) => operationKinds[object].some((k) => k.type === type));
  return OBJECTS_BY_SIMPLICITY.find(supportsAll) ?? null;
}
