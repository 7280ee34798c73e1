/** Compares the checker with brute force on small histories. */
import { describe, expect, it } from 'vitest';
import { getCaseCount } from '#/engine/sim/testing/sample.fixture';
import type { CheckResult } from '../check-result';
import { type ObjectName, objectNames } from '../names';
import { getSequentialObject, type State } from '../object-specs';
import { type History, type HistoryOperation, isOpen } from '../operation-history';
import { type HistoryShape, nonEmptyInitialValues, randomHistory } from '../random-histories.fixture';
import { bruteForceLinearizable, precedes } from './brute-force.fixture';
import { checkLinearizable } from './check-linearizable';

const MAX_HISTORIES = 2_500;
const HISTORY_COUNT = getCaseCount(MAX_HISTORIES);

const shapes: readonly Partial<HistoryShape>[] = [
  {},
  { operations: 9, processes: 2, unknownPercent: 5, readPercent: 60 },
  { operations: 7, processes: 6, values: 1, unknownPercent: 40, falsifiedPercent: 60 },
  { operations: 9, processes: 3, keys: 2, tiePercent: 30 },
  { operations: 6, processes: 5, failedPercent: 0, falsifiedPercent: 60 },
];

const generateHistory = (name: ObjectName, seed: number) =>
  randomHistory(name, seed, {
    ...shapes[seed % shapes.length],
    initial: seed % 7 === 0 ? nonEmptyInitialValues[name] : null,
  });

/** Returns why `order` is not a valid linearization, or null if it is. */
function validateWitness(history: History, name: ObjectName, order: readonly number[]): string | null {
  const object = getSequentialObject(name);
  const states = new Map<string | undefined, State>();
  const entries = order.map((index) => [history.operations[index] as HistoryOperation, index] as const);
  for (const [position, entry] of entries.entries()) {
    if (entries.slice(position + 1).some((later) => precedes(later, entry)))
      return `${entry[1]} is too early`;
    const [op] = entry;
    const key = object.isKeyed ? op.key : undefined;
    const next = object.apply(states.get(key) ?? object.createState(history.initial), op);
    if (next === undefined) return `${entry[1]} has an illegal result`;
    states.set(key, next);
  }
  const missingIndex = history.operations.findIndex(
    (op, index) => op.outcome !== 'failed' && !isOpen(op) && !order.includes(index),
  );
  return missingIndex === -1 ? null : `${missingIndex} is missing`;
}

type Checker = (history: History, name: ObjectName) => CheckResult;

/** Returns the first disagreement with brute force, and counts of the correct verdicts. */
function compareWithBruteForce(checker: Checker, name: ObjectName, historyCount: number) {
  const counts = { ok: 0, violated: 0 };
  for (let seed = 0; seed < historyCount; seed++) {
    const history = generateHistory(name, seed);
    const { verdict, witness } = checker(history, name);
    const expected = bruteForceLinearizable(history, name) ? 'ok' : 'violated';
    if (verdict !== expected) return { counts, mismatch: { history, verdict, expected } };
    const witnessError = verdict === 'ok' ? validateWitness(history, name, witness?.[0]?.order ?? []) : null;
    if (witnessError !== null) return { counts, mismatch: { history, witness, witnessError } };
    counts[expected]++;
  }
  return { counts, mismatch: null };
}

it.each(objectNames)(
  `agrees with brute force on ${HISTORY_COUNT} histories of a %s and returns valid witnesses`,
  (name) => {
    const { counts, mismatch } = compareWithBruteForce(checkLinearizable, name, HISTORY_COUNT);
    expect(mismatch).toBeNull();
    expect(Math.min(counts.ok, counts.violated)).toBeGreaterThan(HISTORY_COUNT / 20);
  },
);

const createMutantChecker =
  (transform: (op: HistoryOperation, index: number) => HistoryOperation[]): Checker =>
  (history, name) => {
    const result = checkLinearizable({ ...history, operations: history.operations.flatMap(transform) }, name);
    return { ...result, witness: checkLinearizable(history, name).witness ?? [] };
  };

describe('the comparison catches a mutant checker that', () => {
  it.each<readonly [string, Checker]>([
    ['drops open operations', createMutantChecker((op) => (isOpen(op) ? [] : [op]))],
    [
      'treats open operations as completed',
      createMutantChecker((op) => [isOpen(op) ? { ...op, end: op.start, outcome: 'ok' } : op]),
    ],
    [
      'treats failed operations as open',
      createMutantChecker((op) => [op.outcome === 'failed' ? { ...op, outcome: 'unknown' } : op]),
    ],
    ['ignores real-time order', createMutantChecker((op) => [{ ...op, start: 0 }])],
    [
      'ignores program order when times are equal',
      createMutantChecker((op, index) => [{ ...op, process: `${index}` }]),
    ],
    [
      'orders different processes when times are equal',
      createMutantChecker((op) =>
        [op.end === null ? op : { ...op, end: op.end - 0.5 }].filter(
          (entry) => (entry.end ?? entry.start) >= entry.start,
        ),
      ),
    ],
    ['ignores keys', createMutantChecker(({ key: _, ...op }) => [op])],
    [
      'returns the invocation order as the witness',
      (history, name) => ({
        ...checkLinearizable(history, name),
        witness: [{ process: null, order: history.operations.map((_, index) => index) }],
      }),
    ],
    ['always returns ok', (history, name) => ({ ...checkLinearizable(history, name), verdict: 'ok' })],
    [
      'always returns unknown',
      (history, name) => ({ ...checkLinearizable(history, name), verdict: 'unknown' }),
    ],
  ])('%s', (_title, checker) => {
    expect(compareWithBruteForce(checker, 'cas-register', MAX_HISTORIES).mismatch).not.toBeNull();
  });
});

it('is deterministic', () => {
  for (let seed = 0; seed < 200; seed++) {
    const history = generateHistory('kv', seed);
    expect(checkLinearizable(history, 'kv')).toEqual(checkLinearizable(history, 'kv'));
  }
});
