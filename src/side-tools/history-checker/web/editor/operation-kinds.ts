/** The operations that each object type supports, and what their values mean. */

import type { ObjectName } from '#/engine/checkers';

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

const defineKind = (type: string, short: string, value: ValueKind): OperationKind => ({ type, short, value });

const read = defineKind('read', 'r', 'out');
const write = defineKind('write', 'w', 'in');

export const operationKinds: Readonly<Record<ObjectName, readonly OperationKind[]>> = {
  register: [write, read],
  'cas-register': [write, read, defineKind('cas', 'cas', 'pair')],
  kv: [defineKind('put', 'put', 'in'), defineKind('get', 'get', 'out'), defineKind('append', 'app', 'in')],
  'multi-register': [defineKind('txn', 'txn', 'steps')],
  queue: [
    defineKind('enqueue', 'enq', 'in'),
    defineKind('dequeue', 'deq', 'out'),
    defineKind('length', 'len', 'out'),
  ],
  stack: [
    defineKind('push', 'push', 'in'),
    defineKind('pop', 'pop', 'out'),
    defineKind('length', 'len', 'out'),
  ],
  mutex: [defineKind('acquire', 'acq', 'none'), defineKind('release', 'rel', 'none')],
  set: [defineKind('add', 'add', 'in'), defineKind('read', 'r', 'out')],
  counter: [defineKind('add', 'add', 'in'), defineKind('read', 'r', 'out')],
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
