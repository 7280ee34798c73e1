import { describe, expect, it } from 'vitest';
import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import { type ObjectName, objectNames } from '../names';
import type { HistoryOperation } from '../operation-history';
import { randomHistory } from '../random-histories.fixture';
import { findHistoryError, getSequentialObject, jsonEquals, type State } from './index';

type Call = Partial<HistoryOperation> & { readonly type: string };

const createCompletedOp = (call: Call): HistoryOperation => ({
  process: 'C',
  start: 0,
  end: 1,
  outcome: 'ok',
  ...call,
});
const createOpenOp = (call: Call): HistoryOperation => ({
  ...createCompletedOp(call),
  end: null,
  outcome: 'unknown',
});

/** Returns the final state, or undefined if any operation is illegal. */
function applyAll(
  name: ObjectName,
  operations: readonly HistoryOperation[],
  initial: Json = null,
): State | undefined {
  const object = getSequentialObject(name);
  return operations.reduce<State | undefined>(
    (state, op) => (state === undefined ? undefined : object.apply(state, op)),
    object.createState(initial),
  );
}

const legalCases: readonly (readonly [string, ObjectName, readonly HistoryOperation[], State, Json?])[] = [
  ['reading an empty register', 'register', [createCompletedOp({ type: 'read', value: null })], null],
  ['a read without a recorded value', 'register', [createCompletedOp({ type: 'read' })], 3, 3],
  [
    'a read of an object with its keys in another order',
    'register',
    [createCompletedOp({ type: 'read', value: { b: 1, a: 2 } })],
    { a: 2, b: 1 },
    { a: 2, b: 1 },
  ],
  [
    'a successful cas',
    'cas-register',
    [createCompletedOp({ type: 'cas', value: [1, 2], result: true })],
    2,
    1,
  ],
  ['a failed cas', 'cas-register', [createCompletedOp({ type: 'cas', value: [1, 2], result: false })], 3, 3],
  [
    'an open cas that finds another value',
    'cas-register',
    [createOpenOp({ type: 'cas', value: [1, 2] })],
    3,
    3,
  ],
  ['an append to a missing key', 'kv', [createCompletedOp({ type: 'append', value: 'a' })], 'a'],
  [
    'appends in a row',
    'kv',
    ['a', 'b'].map((value) => createCompletedOp({ type: 'append', value })),
    'xab',
    'x',
  ],
  [
    'a transaction that reads what it wrote',
    'multi-register',
    [
      createCompletedOp({
        type: 'txn',
        value: [
          ['write', 'x', 1],
          ['read', 'x', 1],
          ['read', 'y', null],
        ],
      }),
    ],
    { x: 1 },
  ],
  [
    'an open transaction, whose reads are ignored',
    'multi-register',
    [
      createOpenOp({
        type: 'txn',
        value: [
          ['read', 'x', 9],
          ['write', 'y', 1],
        ],
      }),
    ],
    { x: 0, y: 1 },
    { x: 0 },
  ],
  ['first in, first out', 'queue', [createCompletedOp({ type: 'dequeue', value: 1 })], [2], [1, 2]],
  ['last in, first out', 'stack', [createCompletedOp({ type: 'pop', value: 2 })], [1], [1, 2]],
  ['a dequeue from an empty queue', 'queue', [createCompletedOp({ type: 'dequeue', value: null })], []],
  ['an open dequeue', 'queue', [createOpenOp({ type: 'dequeue' })], [2], [1, 2]],
  ['a length query', 'stack', [createCompletedOp({ type: 'length', value: 2 })], [1, 2], [1, 2]],
  [
    'an acquire and a release',
    'mutex',
    ['acquire', 'release'].map((type) => createCompletedOp({ type })),
    false,
  ],
  [
    'adding an element twice',
    'set',
    [2, 1, 2].map((value) => createCompletedOp({ type: 'add', value })),
    [1, 2],
  ],
  [
    'reading the elements in another order',
    'set',
    [createCompletedOp({ type: 'read', value: [2, 1] })],
    [1, 2],
    [2, 1],
  ],
  [
    'adding positive and negative amounts',
    'counter',
    [5, -2].map((value) => createCompletedOp({ type: 'add', value })),
    4,
    1,
  ],
];

describe('legal operations', () => {
  const rows = legalCases.map(
    ([title, name, operations, expected, initial = null]) =>
      [title, name, operations, expected, initial] as const,
  );
  it.each(rows)('%s', (_title, name, operations, expected, initial) => {
    expect(applyAll(name, operations, initial)).toEqual(expected);
  });
});

describe('illegal operations', () => {
  it.each<readonly [string, ObjectName, HistoryOperation, Json]>([
    ['a read of a value that is not stored', 'register', createCompletedOp({ type: 'read', value: 2 }), 1],
    ['a value read from an empty register', 'register', createCompletedOp({ type: 'read', value: 0 }), null],
    [
      'a cas that succeeds on a mismatch',
      'cas-register',
      createCompletedOp({ type: 'cas', value: [1, 2], result: true }),
      3,
    ],
    [
      'a cas that fails on a match',
      'cas-register',
      createCompletedOp({ type: 'cas', value: [1, 2], result: false }),
      1,
    ],
    ['an append to a non-string', 'kv', createCompletedOp({ type: 'append', value: 'a' }), 3],
    [
      'a transaction with one wrong read',
      'multi-register',
      createCompletedOp({
        type: 'txn',
        value: [
          ['read', 'x', 0],
          ['read', 'y', 0],
        ],
      }),
      { x: 0, y: 1 },
    ],
    ['a dequeue out of order', 'queue', createCompletedOp({ type: 'dequeue', value: 2 }), [1, 2]],
    ['a pop out of order', 'stack', createCompletedOp({ type: 'pop', value: 1 }), [1, 2]],
    ['an empty result from a non-empty stack', 'stack', createCompletedOp({ type: 'pop', value: null }), [1]],
    ['a wrong count', 'queue', createCompletedOp({ type: 'length', value: 1 }), null],
    ['a lock taken twice', 'mutex', createCompletedOp({ type: 'acquire' }), true],
    ['a release of a free lock', 'mutex', createCompletedOp({ type: 'release' }), null],
    ['a missing element', 'set', createCompletedOp({ type: 'read', value: [1] }), [1, 2]],
    ['a wrong sum', 'counter', createCompletedOp({ type: 'read', value: 1 }), null],
  ])('%s', (_title, name, operation, initial) => {
    expect(applyAll(name, [operation], initial)).toBeUndefined();
  });
});

describe.each(objectNames)('a %s', (name) => {
  const object = getSequentialObject(name);
  const histories = Array.from({ length: 100 }, (_, seed) => randomHistory(name, seed));

  it('never mutates a state, and keeps it unchanged for read-only operations', () => {
    let readOnlyCount = 0;
    for (const { initial, operations } of histories) {
      let state = object.createState(initial);
      for (const op of operations) {
        const before = object.getStateKey(state);
        const next = object.apply(state, op);
        expect(object.getStateKey(state)).toBe(before);
        if (next === undefined) continue;
        if (object.isReadOnly(op)) {
          expect(object.getStateKey(next)).toBe(before);
          readOnlyCount++;
        }
        state = next;
      }
    }
    if (name !== 'mutex') expect(readOnlyCount).toBeGreaterThan(0);
  });
  it('accepts its own operation types and rejects others', () => {
    for (const history of histories) expect(findHistoryError(history, object)).toBeNull();
    const unsupported = {
      name: '',
      initial: null,
      operations: [createCompletedOp({ type: 'fly', line: 7 })],
    };
    expect(findHistoryError(unsupported, object)).toMatch(
      /^The operation of line 7 \(fly by C\) cannot be checked: a .* has no operation "fly", only "/,
    );
  });
  it('does not validate failed operations', () => {
    const failed = { ...createCompletedOp({ type: 'fly' }), outcome: 'failed' as const };
    expect(findHistoryError({ name: '', initial: null, operations: [failed] }, object)).toBeNull();
  });
});

describe('findHistoryError', () => {
  it.each<readonly [ObjectName, Call, RegExp]>([
    ['register', { type: 'write' }, /a write needs a value/],
    ['cas-register', { type: 'cas', value: [1] }, /the pair \[expected, new\]/],
    ['cas-register', { type: 'cas', value: [1, 2], result: 'yes' }, /true or false/],
    ['kv', { type: 'append', value: 3 }, /an append needs a string/],
    ['multi-register', { type: 'txn', value: [['erase', 'x']] }, /a txn needs a list of/],
    ['multi-register', { type: 'txn', value: null }, /a txn needs a list of/],
    ['queue', { type: 'enqueue', value: null }, /to enqueue needs a value, not null/],
    ['stack', { type: 'length', value: 'two' }, /a length is a whole number/],
    ['set', { type: 'read', value: 3 }, /comes back with a list/],
    ['counter', { type: 'add', value: 0.5 }, /an add needs a whole number/],
    ['register', { type: 'read', start: Number.NaN }, /its start is no time/],
    ['register', { type: 'read', start: 5, end: 4 }, /it ends before it starts/],
  ])('rejects a malformed operation on a %s: %o', (name, call, reason) => {
    const history = { name: '', initial: null, operations: [createCompletedOp(call)] };
    expect(findHistoryError(history, getSequentialObject(name))).toMatch(reason);
  });
  it.each<readonly [ObjectName, Json]>([
    ['queue', 3],
    ['queue', [1, null]],
    ['mutex', 'held'],
    ['set', 1],
    ['counter', '1'],
    ['multi-register', [1]],
  ])('rejects a %s with the initial value %o', (name, initial) => {
    expect(findHistoryError({ name: '', initial, operations: [] }, getSequentialObject(name))).toMatch(
      /^A .* begins /,
    );
  });
});

it('compares JSON values structurally', () => {
  expect(jsonEquals({ a: [1, null], b: 'x' }, { b: 'x', a: [1, null] })).toBe(true);
  expect([
    jsonEquals(1, '1'),
    jsonEquals(null, undefined),
    jsonEquals([1, 2], [2, 1]),
    jsonEquals({}, []),
  ]).toEqual([false, false, false, false]);
  expect(canonicalJson({ b: 1, a: 'y"' })).toBe('{"a":"y\\"","b":1}');
});
