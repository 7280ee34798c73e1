/** Checks user-supplied histories, and adds hints for common recording mistakes. */

import {
  type CheckOptions,
  type CheckResult,
  checkHistory,
  type History,
  type HistoryOperation,
  isOk,
  jsonEquals,
  type ModelName,
  type ObjectName,
} from '#/checkers';
import type { Json } from '#/sim';

interface KeyedValue {
  readonly key: string | undefined;
  readonly value: Json;
}

const toArray = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);

/** Returns a transaction's reads or writes. */
const getSteps = ({ value }: HistoryOperation, verb: 'read' | 'write'): readonly KeyedValue[] =>
  toArray(value).flatMap((step) => {
    const [stepVerb, key, stepValue = null] = toArray(step);
    return stepVerb === verb ? { key: String(key), value: stepValue } : [];
  });

/** Returns the values that an operation observed. For a set, each element counts separately. */
function getReadValues(op: HistoryOperation, object: ObjectName): readonly KeyedValue[] {
  const { type, key, value, result } = op;
  if (!isOk(op) || value === undefined || value === null || object === 'counter') return [];
  if (type === 'txn') return getSteps(op, 'read');
  if (type === 'cas') return result === false ? [] : [{ key, value: toArray(value)[0] ?? null }];
  if (object === 'set' && type === 'read') return toArray(value).map((element) => ({ key, value: element }));
  return ['read', 'get', 'dequeue', 'pop'].includes(type) ? [{ key, value }] : [];
}

/** Returns the values that an operation writes if it takes effect. */
function getWrittenValues(op: HistoryOperation): readonly KeyedValue[] {
  const { type, key, value = null } = op;
  if (type === 'txn') return getSteps(op, 'write');
  if (type === 'cas') return [{ key, value: toArray(value)[1] ?? null }];
  return ['write', 'put', 'enqueue', 'push', 'add'].includes(type) ? [{ key, value }] : [];
}

function formatSource({ process, line }: HistoryOperation): string {
  const name = /^\d+$/.test(process) ? `process ${process}` : process;
  return line === undefined ? name : `${name}, line ${line}`;
}

/** Explains a read of a value whose writes are all recorded as failed. Returns null if there is none. */
function explainFailedWriteRead(
  { operations, initial }: History,
  object: ObjectName,
  counterexample: readonly number[],
): string | null {
  for (const index of counterexample) {
    const op = operations[index] as HistoryOperation;
    for (const { key, value } of getReadValues(op, object)) {
      if (value === null || jsonEquals(value, initial)) continue;
      const writers = operations.filter((other) =>
        getWrittenValues(other).some((written) => written.key === key && jsonEquals(written.value, value)),
      );
      const [failed, ...otherWriters] = writers;
      if (!failed || writers.some(({ outcome }) => outcome !== 'failed')) continue;
      const valueText = JSON.stringify(value);
      const writeNoun = ['cas', 'txn', 'put'].includes(failed.type) ? 'write' : failed.type;
      const subject =
        otherWriters.length === 0
          ? `the only ${writeNoun} of ${valueText}`
          : `every ${writeNoun} of ${valueText}`;
      const readVerb = ['dequeue', 'pop'].includes(op.type) ? 'taken out' : 'read';
      return `${valueText} was ${readVerb} (${formatSource(op)}), but ${subject} is recorded as failed (${formatSource(failed)}). If it timed out, it may have happened: record it as unknown, which is :info in a Jepsen history.`;
    }
  }
  return null;
}

/** Suggests an initial value that would explain a counterexample of one operation. */
function suggestInitialValue(
  { operations, initial }: History,
  counterexample: readonly number[],
): string | null {
  const op = operations[counterexample[0] ?? -1];
  if (initial !== null || counterexample.length !== 1 || !op) return null;
  if (op.type === 'release')
    return 'If the lock was held when the recording began, say so: it is true at first.';
  if (op.type === 'txn' || op.value === null || op.value === undefined) return null;
  const valueText = JSON.stringify(op.type === 'cas' ? (op.value as readonly Json[])[0] : op.value);
  return `If ${valueText} was there when the recording began, say what the object holds at first.`;
}

/**
 * Says whether the transactions are at least serializable, which is all that many databases guarantee.
 * Serializability is sequential consistency with one process per transaction.
 */
function describeSerializability(
  history: History,
  counterexample: readonly number[],
  options: CheckOptions,
): string | null {
  const operations = history.operations.map((op, i) => ({ ...op, process: `${i}` }));
  const { verdict } = checkHistory({ ...history, operations }, 'multi-register', 'sequential', options);
  if (verdict === 'ok') {
    return 'It is serializable, though: some order of the transactions explains every answer, if it need not keep to time or to what one process did after another.';
  }
  if (verdict !== 'violated') return null;
  return counterexample.length === 1
    ? 'It is not serializable either: no order of the transactions explains this answer.'
    : 'It is not serializable either: no order of the transactions explains every answer. Snapshot isolation may allow it; the lab does not check that yet.';
}

/** Hints for objects that are often replicated without coordination. */
const eventualConsistencyHints: Partial<Readonly<Record<ObjectName, string>>> = {
  set: 'A set that is only eventually consistent may do this.',
  counter: 'A counter that is only eventually consistent may do this.',
};

/**
 * Like `checkHistory`, but returns `unknown` if no operation completed, and explains violations that may stem
 * from the recording: a write wrongly marked as failed, or a missing initial value.
 */
export function checkRecordedHistory(
  history: History,
  object: ObjectName,
  model: ModelName,
  options: CheckOptions = {},
): CheckResult {
  const checkResult = checkHistory(history, object, model, options);
  const { verdict, reason, operations } = checkResult;
  if (verdict === 'ok' && history.operations.length > 0 && !history.operations.some(isOk)) {
    const message = 'No operation came back with an answer, so nothing was tested.';
    return { verdict: 'unknown', reason: message, operations: [], steps: checkResult.steps };
  }
  if (verdict !== 'violated') return checkResult;
  const failedWriteReason = explainFailedWriteRead(history, object, operations);
  if (failedWriteReason !== null) return { ...checkResult, reason: failedWriteReason };
  const hint =
    object === 'multi-register'
      ? describeSerializability(history, operations, options)
      : (suggestInitialValue(history, operations) ?? eventualConsistencyHints[object]);
  return hint ? { ...checkResult, reason: `${reason} ${hint}` } : checkResult;
}
