import { describe, expect, it } from 'vitest';
import { BudgetTracker } from '../budget-tracker';
import { type ModelName, modelNames, type ObjectName, objectNames } from '../names';
import { getSequentialObject, jsonEquals } from '../object-specs';
import { type History, type HistoryOperation, isOpen } from '../operation-history';
import { randomHistory } from '../random-histories.fixture';
import { bruteForceCheckers, bruteForceSequential } from './brute-force.fixture';
import { checkWeakModel } from './check-weak-model';
import { createExecution } from './execution';
import { InterleavingSearch } from './interleaving-search';
import { randomReadWriteHistory } from './random-read-write-history.fixture';
import { createSequentialProblem, RegisterProblem } from './sequential-problem';

type WeakModel = Exclude<ModelName, 'linearizable' | 'convergent'>;
const models = modelNames.filter(
  (name): name is WeakModel => name !== 'linearizable' && name !== 'convergent',
);
const histories = Array.from({ length: 1_500 }, (_, seed) => randomReadWriteHistory(100_000 + seed));

const satisfies = (history: History, model: WeakModel): boolean =>
  model === 'sequential' ? bruteForceSequential(history, 'register') : bruteForceCheckers[model](history);

const selectOperations = (history: History, indices: readonly number[]): History => ({
  ...history,
  operations: indices.map((index) => history.operations[index] as HistoryOperation),
});

const mayReadFrom = (read: HistoryOperation, write: HistoryOperation): boolean =>
  read.type === 'read' &&
  write.type === 'write' &&
  write.outcome !== 'failed' &&
  read.key === write.key &&
  jsonEquals(read.value, write.value);

describe.each(models)('%s', (model) => {
  const results = histories.map((history) => ({ history, ...checkWeakModel(history, 'register', model) }));
  const violations = results.filter(({ verdict }) => verdict === 'violated');

  it('returns a counterexample that is a violation and includes every write it may read from', () => {
    expect(violations.length).toBeGreaterThan(20);
    for (const { history, operations } of violations) {
      expect([...operations].sort((x, y) => x - y)).toEqual(operations);
      expect(satisfies(selectOperations(history, operations), model)).toBe(false);
      for (const index of operations) {
        const read = history.operations[index] as HistoryOperation;
        const candidateWrites = history.operations.flatMap((write, position) =>
          mayReadFrom(read, write) ? [position] : [],
        );
        expect(operations).toEqual(expect.arrayContaining(candidateWrites));
      }
    }
  });

  it('returns a counterexample that becomes legal if any operation is removed with its readers', () => {
    for (const { history, operations } of violations) {
      for (const removed of operations) {
        const write = history.operations[removed] as HistoryOperation;
        const remaining = operations.filter(
          (index) => index !== removed && !mayReadFrom(history.operations[index] as HistoryOperation, write),
        );
        expect(satisfies(selectOperations(history, remaining), model)).toBe(true);
      }
    }
  });

  it('explains the violation in full sentences that name an involved process', () => {
    for (const { history, operations, reason } of violations) {
      expect(reason).toMatch(/^[A-Z].*\.$/);
      expect(operations.some((index) => reason.includes(history.operations[index]?.process ?? '?'))).toBe(
        true,
      );
    }
  });

  it('is deterministic', () => {
    for (const { history, ...result } of results.slice(0, 50)) {
      expect({ ...checkWeakModel(history, 'register', model) }).toEqual(result);
    }
  });
});

/** Returns true if the order respects program order and every read returns the latest write. */
function isLegalOrder({ operations, initial }: History, order: readonly number[]): boolean {
  const values = new Map<string | undefined, unknown>();
  return order.every((index, position) => {
    const op = operations[index] as HistoryOperation;
    const later = order.slice(position + 1).map((other) => operations[other] as HistoryOperation);
    if (later.some((other) => other.process === op.process && other.start < op.start)) return false;
    if (op.type === 'read')
      return jsonEquals(op.value, (values.has(op.key) ? values.get(op.key) : initial) as never);
    values.set(op.key, op.value);
    return true;
  });
}

const isCompleted = (op: HistoryOperation): boolean => op.outcome !== 'failed' && !isOpen(op);

describe('witness', () => {
  const getWitnesses = (model: WeakModel) =>
    histories.flatMap((history) => {
      const { verdict, witness } = checkWeakModel(history, 'register', model);
      return verdict === 'ok' ? [{ history, witness: witness ?? [] }] : [];
    });

  it('sequential: is one legal order of all operations', () => {
    for (const { history, witness } of getWitnesses('sequential')) {
      const order = witness[0]?.order ?? [];
      expect(isLegalOrder(history, order)).toBe(true);
      history.operations.forEach((op, index) => {
        if (isCompleted(op)) expect(order).toContain(index);
      });
    }
  });

  it.each(['causal', 'pram'] as const)('%s: has a legal order for each process that reads', (model) => {
    for (const { history, witness } of getWitnesses(model)) {
      const readers = new Set(
        history.operations.filter((op) => op.type === 'read' && isCompleted(op)).map((op) => op.process),
      );
      expect(witness.map(({ process }) => process)).toEqual(expect.arrayContaining([...readers]));
      for (const { process, order } of witness) {
        expect(isLegalOrder(history, order)).toBe(true);
        history.operations.forEach((op, index) => {
          if (isCompleted(op) && (op.type === 'write' || op.process === process))
            expect(order).toContain(index);
        });
      }
    }
  });

  it.each(['read-your-writes', 'monotonic-reads'] as const)(
    '%s: orders, for each process that reads, all writes of the keys that it reads',
    (model) => {
      for (const { history, witness } of getWitnesses(model)) {
        for (const read of history.operations.filter((op) => op.type === 'read' && isCompleted(op))) {
          const order = witness.find(({ process }) => process === read.process)?.order ?? [];
          const writes = history.operations.flatMap((op, index) =>
            op.type === 'write' && op.key === read.key && isCompleted(op) ? [index] : [],
          );
          expect(order).toEqual(expect.arrayContaining(writes));
          expect(new Set(order).size).toBe(order.length);
        }
      }
    },
  );

  it.each(['causal-convergence', 'monotonic-writes', 'writes-follow-reads'] as const)(
    '%s: is one order of all writes',
    (model) => {
      for (const { history, witness } of getWitnesses(model)) {
        expect(witness).toHaveLength(1);
        const order = witness[0]?.order ?? [];
        const writes = history.operations.flatMap((op, index) =>
          op.type === 'write' && isCompleted(op) ? [index] : [],
        );
        expect(order).toEqual(expect.arrayContaining(writes));
        expect(new Set(order).size).toBe(order.length);
      }
    },
  );
});

/** Runs only the interleaving search, skipping the attempt to linearize. */
function runInterleavingSearch(history: History, name: ObjectName): boolean {
  const { conflict, input } = createSequentialProblem(history, getSequentialObject(name)).prepare();
  if (conflict !== null) return false;
  return (
    new InterleavingSearch(history, getSequentialObject(name), input, new BudgetTracker({})).find(
      Number.POSITIVE_INFINITY,
    ) !== null
  );
}

describe('sequential', () => {
  it.each(objectNames)('agrees with brute force on a %s', (name) => {
    const counts = { ok: 0, violated: 0 };
    for (let seed = 0; seed < 500; seed++) {
      const history = randomHistory(name, seed, {
        operations: 7,
        processes: 2 + (seed % 2),
        keys: seed % 3,
        tiePercent: 0,
        falsifiedPercent: 50,
      });
      const { verdict, operations } = checkWeakModel(history, name, 'sequential');
      const expected = bruteForceSequential(history, name) ? 'ok' : 'violated';
      expect({ history, verdict }).toEqual({ history, verdict: expected });
      expect(runInterleavingSearch(history, name)).toBe(expected === 'ok');
      counts[expected]++;
      if (expected === 'violated')
        expect(bruteForceSequential(selectOperations(history, operations), name)).toBe(false);
    }
    expect(Math.min(counts.ok, counts.violated)).toBeGreaterThan(25);
  });

  it('makes sound deductions before the search and after choosing a reads-from assignment', () => {
    const counts = { refuted: 0, solved: 0 };
    for (const history of histories) {
      const tracker = new BudgetTracker({});
      const resolved = new RegisterProblem(createExecution(history)).resolveReadsFrom(tracker);
      const isSequential = bruteForceSequential(history, 'register');
      expect(runInterleavingSearch(history, 'register')).toBe(isSequential);
      if (resolved.conflict !== null) {
        expect(isSequential).toBe(false);
        counts.refuted++;
        continue;
      }
      const search = new InterleavingSearch(
        history,
        getSequentialObject('register'),
        resolved.input,
        tracker,
      );
      if (search.find(Number.POSITIVE_INFINITY) === null) continue;
      expect(isSequential).toBe(true);
      counts.solved++;
    }
    expect(counts.refuted).toBeGreaterThan(100);
    expect(counts.solved).toBeGreaterThan(1_000);
  });
});
