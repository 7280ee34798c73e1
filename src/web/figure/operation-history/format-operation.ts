/** Formats an operation of a history in a few words: "write 1", "read → 2", "cas 1 → 2: no". */

import type { HistoryOperation } from '#/engine/checkers';
import { summarizeValue } from '../format/names';

/** Operations whose `value` is their result. */
const HAS_RESULT = /^(?:read|get|dequeue|pop|length|txn)$/;

/** True if no reply says whether the operation took effect. */
const isUnanswered = (op: HistoryOperation): boolean =>
  op.outcome === 'unknown' || (op.outcome === 'ok' && op.end === null);

export function formatOperation(op: HistoryOperation, maxLength = 14): string {
  const { type, key, value, result, outcome } = op;
  const keySuffix = key === undefined ? '' : ` ${key}`;
  const format = (v: typeof value) => summarizeValue(v ?? null, maxLength);
  if (HAS_RESULT.test(type)) {
    return outcome !== 'ok' || isUnanswered(op)
      ? `${type}${keySuffix}`
      : `${type}${keySuffix} → ${format(value)}`;
  }
  if (type === 'cas' && Array.isArray(value)) {
    const resultSuffix = isUnanswered(op) || outcome !== 'ok' ? '' : result === false ? ': no' : ': yes';
    return `cas${keySuffix} ${format(value[0])} → ${format(value[1])}${resultSuffix}`;
  }
  return value === undefined || value === null
    ? `${type}${keySuffix}`
    : `${type}${keySuffix} ${format(value)}`;
}

/** Describes a failed or unanswered operation. Empty otherwise. */
export const formatOperationStatus = (op: HistoryOperation): string =>
  op.outcome === 'failed' ? 'failed: it did not happen' : isUnanswered(op) ? 'no answer: unknown' : '';
