/**
 * A judge's word on a history that somebody recorded or drew. Recordings have faults that runs of the lab do not have:
 * nobody was answered, a write that is said to have failed was read, or the object was not empty when it all began. The
 * verdict does not hide that, and says what may change it.
 */

import {
  type History,
  type HistoryOperation,
  isOk,
  type Judgement,
  type JudgeOptions,
  judge,
  type ModelName,
  type ObjectName,
  same,
} from '#/checkers';
import type { Json } from '#/sim';

/** A value, and on which of several objects. */
interface Held {
  readonly key: string | undefined;
  readonly value: Json;
}

const pairOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);

/** What one verb of a transaction is about. */
const stepsOf = ({ value }: HistoryOperation, verb: 'read' | 'write'): readonly Held[] =>
  pairOf(value).flatMap((step) => {
    const [does, key, of = null] = pairOf(step);
    return does === verb ? { key: String(key), value: of } : [];
  });

/** What an operation found, where it says so; of a set each element. */
function foundBy(op: HistoryOperation, object: ObjectName): readonly Held[] {
  const { type, key, value, result } = op;
  if (!isOk(op) || value === undefined || value === null || object === 'counter') return [];
  if (type === 'txn') return stepsOf(op, 'read');
  if (type === 'cas') return result === false ? [] : [{ key, value: pairOf(value)[0] ?? null }];
  if (object === 'set' && type === 'read') return pairOf(value).map((element) => ({ key, value: element }));
  return ['read', 'get', 'dequeue', 'pop'].includes(type) ? [{ key, value }] : [];
}

/** What an operation would have left, had it happened. */
function leftBy(op: HistoryOperation): readonly Held[] {
  const { type, key, value = null } = op;
  if (type === 'txn') return stepsOf(op, 'write');
  if (type === 'cas') return [{ key, value: pairOf(value)[1] ?? null }];
  return ['write', 'put', 'enqueue', 'push', 'add'].includes(type) ? [{ key, value }] : [];
}

function who({ process, line }: HistoryOperation): string {
  const name = /^\d+$/.test(process) ? `process ${process}` : process;
  return line === undefined ? name : `${name}, line ${line}`;
}

/** Where all that could have left what was found are said to have failed, that is the thing to know. */
function foundOfFailed(
  { operations, initial }: History,
  object: ObjectName,
  blamed: readonly number[],
): string | null {
  for (const index of blamed) {
    const op = operations[index] as HistoryOperation;
    for (const { key, value } of foundBy(op, object)) {
      if (value === null || same(value, initial)) continue;
      const writers = operations.filter((other) =>
        leftBy(other).some((left) => left.key === key && same(left.value, value)),
      );
      const [failed, ...more] = writers;
      if (!failed || writers.some(({ outcome }) => outcome !== 'failed')) continue;
      const what = JSON.stringify(value);
      const deed = ['cas', 'txn', 'put'].includes(failed.type) ? 'write' : failed.type;
      const only = more.length === 0 ? `the only ${deed} of ${what}` : `every ${deed} of ${what}`;
      const found = ['dequeue', 'pop'].includes(op.type) ? 'taken out' : 'read';
      return `${what} was ${found} (${who(op)}), but ${only} is recorded as failed (${who(failed)}). If it timed out, it may have happened: record it as unknown, which is :info in a Jepsen history.`;
    }
  }
  return null;
}

/** What an object must have held for one answer to be possible that nothing in the history explains. */
function heldBefore({ operations, initial }: History, blamed: readonly number[]): string | null {
  const op = operations[blamed[0] ?? -1];
  if (initial !== null || blamed.length !== 1 || !op) return null;
  if (op.type === 'release')
    return 'If the lock was held when the recording began, say so: it is true at first.';
  if (op.type === 'txn' || op.value === null || op.value === undefined) return null;
  const what = JSON.stringify(op.type === 'cas' ? (op.value as readonly Json[])[0] : op.value);
  return `If ${what} was there when the recording began, say what the object holds at first.`;
}

/**
 * Databases often promise less than these models: any order of the transactions will do, whoever made them and when. That
 * is sequential consistency where each transaction is a process of its own.
 */
function asTransactions(history: History, blamed: readonly number[], options: JudgeOptions): string | null {
  const operations = history.operations.map((op, i) => ({ ...op, process: `${i}` }));
  const { verdict } = judge({ ...history, operations }, 'multi-register', 'sequential', options);
  if (verdict === 'ok') {
    return 'It is serializable, though: some order of the transactions explains every answer, if it need not keep to time or to what one process did after another.';
  }
  if (verdict !== 'violated') return null;
  return blamed.length === 1
    ? 'It is not serializable either: no order of the transactions explains this answer.'
    : 'It is not serializable either: no order of the transactions explains every answer. Snapshot isolation may allow it; the lab does not judge that yet.';
}

/** Objects that many systems keep on several replicas without asking the others first. */
const inTheEnd: Partial<Readonly<Record<ObjectName, string>>> = {
  set: 'A set that only promises to agree in the end may do this.',
  counter: 'A counter that only promises to agree in the end may do this.',
};

export function judgeRecorded(
  history: History,
  object: ObjectName,
  model: ModelName,
  options: JudgeOptions = {},
): Judgement {
  const judgement = judge(history, object, model, options);
  const { verdict, reason, operations } = judgement;
  if (verdict === 'ok' && history.operations.length > 0 && !history.operations.some(isOk)) {
    const why = 'No operation came back with an answer, so nothing was tested.';
    return { verdict: 'unknown', reason: why, operations: [], steps: judgement.steps };
  }
  if (verdict !== 'violated') return judgement;
  const failed = foundOfFailed(history, object, operations);
  if (failed !== null) return { ...judgement, reason: failed };
  const more =
    object === 'multi-register'
      ? asTransactions(history, operations, options)
      : (heldBefore(history, operations) ?? inTheEnd[object]);
  return more ? { ...judgement, reason: `${reason} ${more}` } : judgement;
}
