/** Tests pruning on shapes that real systems produce: many open writes, and long strings built by appends. */
import { describe, expect, it } from 'vitest';
import type { History, HistoryOperation } from '../operation-history';
import { appendHistory, randomHistory } from '../random-histories.fixture';
import { bruteForceLinearizable } from './brute-force.fixture';
import { checkLinearizable } from './check-linearizable';

/** Builds a history of `lostCount` open writes, two completed writes and one read. */
function createLostWritesHistory(lostCount: number, readValue: number): History {
  const createOp = (process: string, type: string, value: number, start: number, end: number | null) =>
    ({ process, type, value, start, end, outcome: end === null ? 'unknown' : 'ok' }) as HistoryOperation;
  return {
    name: `${lostCount} lost writes`,
    initial: null,
    operations: [
      ...Array.from({ length: lostCount }, (_, i) => createOp(`lost ${i}`, 'write', 1000 + i, i, null)),
      createOp('c0', 'write', 0, lostCount, lostCount + 20),
      createOp('c1', 'write', 1, lostCount + 1, lostCount + 21),
      createOp('r', 'read', readValue, lostCount + 30, lostCount + 31),
    ],
  };
}

it.each([14, 100, 1000])('skips %i open writes that were never read', (lostCount) => {
  for (const object of ['register', 'cas-register'] as const) {
    const { verdict, steps } = checkLinearizable(createLostWritesHistory(lostCount, 0), object);
    expect([verdict, steps < 10]).toEqual(['ok', true]);
    // An open write can still explain the read, and a value that was never written is still a violation.
    expect(checkLinearizable(createLostWritesHistory(lostCount, 1003), object).verdict).toBe('ok');
    expect(checkLinearizable(createLostWritesHistory(lostCount, 7), object).verdict).toBe('violated');
  }
});

it.each([
  ['queue', 'enqueue', 'dequeue'],
  ['stack', 'push', 'pop'],
] as const)(
  'skips 1,000 open inserts into a %s that were never removed',
  (object, insertType, removeType) => {
    const openInserts = Array.from({ length: 1000 }, (_, value): HistoryOperation => {
      return {
        process: `lost ${value}`,
        type: insertType,
        value,
        start: value,
        end: null,
        outcome: 'unknown',
      };
    });
    const removals = [5, 700, 7].map((value, i): HistoryOperation => {
      const start = 2000 + 2 * i;
      return { process: 'r', type: removeType, value, start, end: start + 1, outcome: 'ok' };
    });
    const check = (operations: readonly HistoryOperation[]) =>
      checkLinearizable({ name: 'lost', initial: null, operations }, object);
    const { verdict, steps } = check([...openInserts, ...removals]);
    expect([verdict, steps < 100]).toEqual(['ok', true]);
    const duplicateRemoval = { ...(removals[0] as HistoryOperation), start: 3000, end: 3001 };
    expect(check([...openInserts, ...removals, duplicateRemoval]).verdict).toBe('violated');
  },
);

it.each(['queue', 'stack'] as const)(
  'linearizes a %s history in which a third of the operations are open',
  (name) => {
    const shape = {
      operations: 40,
      processes: 10,
      values: 0,
      unknownPercent: 35,
      failedPercent: 0,
      falsifiedPercent: 0,
      readPercent: 50,
    };
    for (let seed = 0; seed < 12; seed++) {
      const { operations, ...rest } = randomHistory(name, seed, shape);
      const history = { ...rest, operations: operations.filter(({ type }) => type !== 'length') };
      const { verdict, steps } = checkLinearizable(history, name);
      expect([seed, verdict, steps < 20_000]).toEqual([seed, 'ok', true]);
    }
  },
);

it.each([10, 25, 50])('derives the order of 170 appends by %i clients from the final read', (clients) => {
  const history = appendHistory(clients, clients, 170, 0);
  const { verdict, steps } = checkLinearizable(history, 'kv');
  expect([verdict, steps < 20_000]).toEqual(['ok', true]);
  const text = history.operations.at(-1)?.value as string;
  const corruptedText = text.replace(/x \d+ 80 y/, '');
  expect(corruptedText).not.toBe(text);
  const corruptedOps = history.operations.map((op) =>
    op.value === text ? { ...op, value: corruptedText } : op,
  );
  expect(checkLinearizable({ ...history, operations: corruptedOps }, 'kv').verdict).toBe('violated');
});

describe('agrees with brute force when many responses are lost', () => {
  it.each(['register', 'cas-register', 'kv', 'set', 'queue', 'stack'] as const)('on a %s', (name) => {
    const verdicts = new Set<string>();
    for (let seed = 0; seed < 600; seed++) {
      const shape = {
        operations: 8,
        processes: 2 + (seed % 5),
        unknownPercent: 20 + (seed % 50),
        values: seed % 4,
      };
      const generated = randomHistory(name, seed, shape);
      // `length` results constrain the order so much that little is left to search.
      const operations = generated.operations.filter(({ type }) => type !== 'length' || seed % 2 === 0);
      const history = { ...generated, operations };
      const { verdict } = checkLinearizable(history, name);
      verdicts.add(verdict);
      if ((verdict === 'ok') !== bruteForceLinearizable(history, name)) expect(history).toBe(verdict);
    }
    expect([...verdicts].sort()).toEqual(['ok', 'violated']);
  });
});
