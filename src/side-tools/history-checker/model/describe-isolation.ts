/** Says which weaker isolation levels allow transactions that violate a consistency model. */

import {
  type CheckOptions,
  checkHistory,
  type History,
  type HistoryOperation,
  isOk,
} from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import { isJsonObject } from './json-values';
import { getTransactionSteps, getWrittenValues } from './observed-values';

/** In longer histories, only the counterexample is checked for snapshot isolation. */
const MAX_SNAPSHOT_TRANSACTIONS = 200;

const checkSequential = (history: History, operations: readonly HistoryOperation[], options: CheckOptions) =>
  checkHistory({ ...history, operations }, 'multi-register', 'sequential', options);

/**
 * Splits a transaction in two, which reduces checking snapshot isolation to checking sequential consistency
 * (after Biswas and Enea 2019). The first half reads its snapshot and locks the keys that it will write. The
 * second half writes and unlocks them. A transaction that never completed takes no locks, which can hide a
 * violation but cannot cause one.
 */
function splitAtSnapshot(op: HistoryOperation): readonly HistoryOperation[] {
  if (!isOk(op)) return [op];
  const steps = getTransactionSteps(op);
  const locks = [...new Set(getWrittenValues(op).map(({ key }) => `\0lock ${key}`))];
  const snapshot: Json[] = locks.flatMap((lock) => [
    ['read', lock, null],
    ['write', lock, true],
  ]);
  const commit: Json[] = locks.map((lock) => ['write', lock, null]);
  for (const { isWrite, key, value, isExternalRead } of steps) {
    if (value !== undefined)
      (isExternalRead ? snapshot : commit).push([isWrite ? 'write' : 'read', key, value]);
  }
  return [
    { ...op, value: snapshot, start: 0, end: 1 },
    { ...op, value: commit, start: 2, end: 3 },
  ];
}

/**
 * Finds a lost update: two transactions read the same version of a key, and both then write it. Returns the
 * key, or null.
 */
function findLostUpdate({ initial, operations }: History): string | null {
  const toVersion = (key: string | undefined, value: Json) => canonicalJson([key ?? null, value]);
  const writeCounts = new Map<string, number>();
  for (const op of operations.filter(({ outcome }) => outcome !== 'failed')) {
    for (const { key, value } of getWrittenValues(op))
      writeCounts.set(toVersion(key, value), (writeCounts.get(toVersion(key, value)) ?? 0) + 1);
  }
  const updaters = new Map<string, HistoryOperation>();
  for (const op of operations.filter(isOk)) {
    const writtenKeys = new Set(getWrittenValues(op).map(({ key }) => key));
    for (const { key, value, isExternalRead } of getTransactionSteps(op)) {
      if (!isExternalRead || value === undefined || !writtenKeys.has(key)) continue;
      const version = toVersion(key, value);
      if ((updaters.get(version) ?? op) !== op) {
        // Only report a value that was stored once. Otherwise the two reads may have seen different writes of
        // it.
        const initialVersion = toVersion(key, (isJsonObject(initial) ? initial[key] : null) ?? null);
        if ((writeCounts.get(version) ?? 0) + Number(version === initialVersion) === 1) return key;
      }
      updaters.set(version, op);
    }
  }
  return null;
}

function describeSnapshotIsolation(
  history: History,
  counterexample: readonly number[],
  options: CheckOptions,
): string | null {
  const lostKey = findLostUpdate(history);
  if (lostKey !== null) {
    return `Two transactions read the same value of ${lostKey}, and both overwrote it. That is a lost update, which snapshot isolation forbids.`;
  }
  const isShort = history.operations.length <= MAX_SNAPSHOT_TRANSACTIONS;
  const operations = isShort
    ? history.operations
    : counterexample.flatMap((i) => history.operations[i] ?? []);
  if (operations.length > MAX_SNAPSHOT_TRANSACTIONS) return null;
  const { verdict } = checkSequential(history, operations.flatMap(splitAtSnapshot), options);
  if (verdict === 'violated') return 'Snapshot isolation forbids this history too.';
  return verdict === 'ok' && isShort ? 'Snapshot isolation may allow it.' : null;
}

/**
 * Says whether the transactions are at least serializable, which is all that many databases guarantee, and if
 * not, whether snapshot isolation forbids them. Serializability is checked as sequential consistency with one
 * process per transaction.
 * @param hintOptions Options with a smaller budget, for the snapshot isolation check.
 */
export function describeIsolation(
  history: History,
  options: CheckOptions,
  hintOptions: CheckOptions,
): string | null {
  const operations = history.operations.map((op, i) => ({ ...op, process: `${i}` }));
  const { verdict, operations: counterexample } = checkSequential(history, operations, options);
  if (verdict === 'ok') {
    return 'It is serializable, though: some order of the transactions explains every answer, if it need not keep to time or to what one process did after another.';
  }
  if (verdict !== 'violated') return null;
  if (counterexample.length === 1)
    return 'It is not serializable either: no order of the transactions explains this answer.';
  const text = 'It is not serializable either: no order of the transactions explains every answer.';
  const snapshotText = describeSnapshotIsolation({ ...history, operations }, counterexample, hintOptions);
  return snapshotText === null ? text : `${text} ${snapshotText}`;
}
