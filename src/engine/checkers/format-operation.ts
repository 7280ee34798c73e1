/** Formats operations as English phrases for explanations. */

import type { Json } from '#/engine/sim';
import { type HistoryOperation, isOk } from './operation-history';

export type Op = HistoryOperation;

export const formatQuotedValue = (value: Json | undefined): string =>
  value === null || value === undefined ? 'nothing' : JSON.stringify(value);

/** Prefixes numeric process names, which could be mistaken for values. */
export const formatProcess = (op: Op): string =>
  /^\d+$/.test(op.process) ? `process ${op.process}` : op.process;

/** Returns "at 3–7", or "from 3 on" for an operation that did not complete. */
function formatInterval(op: Op): string {
  if (!isOk(op)) return `from ${op.start} on`;
  return op.start === op.end ? `at ${op.start}` : `at ${op.start}–${op.end}`;
}

const getItems = (op: Op): readonly Json[] => (Array.isArray(op.value) ? op.value : []);
const isEmptyResult = (op: Op): boolean => isOk(op) && op.value === null;
const formatRemoved = (op: Op): string =>
  isOk(op) && op.value !== undefined ? formatQuotedValue(op.value) : 'something';

function formatTransaction(op: Op, writeVerb: string): string {
  const steps = getItems(op).map((step) => {
    const [verb, key, value] = step as readonly Json[];
    return `${verb === 'write' ? writeVerb : 'read'} ${key} = ${formatQuotedValue(value)}`;
  });
  return steps.join(', ');
}

const verbPhrases: Readonly<Record<string, (op: Op) => readonly [string, string]>> = {
  read: (op) => [`read ${formatQuotedValue(op.value)}`, `read ${formatQuotedValue(op.value)}`],
  get: (op) => [`got ${formatQuotedValue(op.value)}`, `got ${formatQuotedValue(op.value)}`],
  write: (op) => [`wrote ${formatQuotedValue(op.value)}`, `written ${formatQuotedValue(op.value)}`],
  put: (op) => [`put ${formatQuotedValue(op.value)}`, `put ${formatQuotedValue(op.value)}`],
  append: (op) => [`appended ${formatQuotedValue(op.value)}`, `appended ${formatQuotedValue(op.value)}`],
  cas(op) {
    const [expected, next] = getItems(op);
    if (isOk(op) && op.result === false)
      return [`did not find ${formatQuotedValue(expected)}`, `not found ${formatQuotedValue(expected)}`];
    return [
      `changed ${formatQuotedValue(expected)} to ${formatQuotedValue(next)}`,
      `changed ${formatQuotedValue(expected)} to ${formatQuotedValue(next)}`,
    ];
  },
  enqueue: (op) => [`put in ${formatQuotedValue(op.value)}`, `put in ${formatQuotedValue(op.value)}`],
  dequeue: (op) =>
    isEmptyResult(op)
      ? ['found it empty', 'found it empty']
      : [`took out ${formatRemoved(op)}`, `taken out ${formatRemoved(op)}`],
  push: (op) => [`pushed ${formatQuotedValue(op.value)}`, `pushed ${formatQuotedValue(op.value)}`],
  pop: (op) =>
    isEmptyResult(op)
      ? ['found it empty', 'found it empty']
      : [`popped ${formatRemoved(op)}`, `popped ${formatRemoved(op)}`],
  length: (op) => [`counted ${formatQuotedValue(op.value)}`, `counted ${formatQuotedValue(op.value)}`],
  acquire: () => ['acquired the lock', 'acquired the lock'],
  release: () => ['released the lock', 'released the lock'],
  add: (op) => [`added ${formatQuotedValue(op.value)}`, `added ${formatQuotedValue(op.value)}`],
  txn: (op) => [formatTransaction(op, 'wrote'), formatTransaction(op, 'written')],
};

/** Returns the operation's verb phrase in the simple past ("wrote 1") and as a participle ("written 1"). */
export const getVerbPhrases = (op: Op): readonly [string, string] =>
  verbPhrases[op.type]?.(op) ?? [op.type, op.type];

/** Returns "C1 wrote 1 at 3–7", or "C2 may have written 2 from 5 on". */
export const formatOperation = (op: Op): string =>
  isOk(op)
    ? `${formatProcess(op)} ${getVerbPhrases(op)[0]} ${formatInterval(op)}`
    : `${formatProcess(op)} may have ${getVerbPhrases(op)[1]} ${formatInterval(op)}`;

/** Returns "C1 had written 1 at 3–7", or "it had itself written …" if `subjectOp` is from the same process. */
export function formatPastPerfect(op: Op, subjectOp: Op, adverb = ''): string {
  const subject = op.process === subjectOp.process ? 'it had itself' : `${formatProcess(op)} had`;
  return `${subject}${adverb} ${getVerbPhrases(op)[1]} ${formatInterval(op)}`;
}

/** Returns true if `a` ended before `b` started. Within one process, equal times also count. */
export function precedes(a: Op, b: Op): boolean {
  if (a === b || !isOk(a)) return false;
  const end = a.end as number;
  return end < b.start || (a.process === b.process && end === b.start && a.start < b.start);
}
