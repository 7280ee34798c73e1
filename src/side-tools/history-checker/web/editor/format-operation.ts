/** Formats operations: short labels for the timeline, and descriptions for tables and screen readers. */

import { isOpen, type ObjectName } from '#/engine/checkers';
import type { DraftOperation } from './draft';
import { getOperationKind } from './operation-kinds';
import { formatTxn, formatValueInput, type Value } from './value-syntax';

const EMPTY = 'empty';

const displayValue = (value: Value | undefined): string => formatValueInput(value) || EMPTY;

function formatPair(value: Value | undefined): string {
  if (!Array.isArray(value)) return displayValue(value);
  return `${displayValue(value[0])}→${displayValue(value[1])}`;
}

/** Returns a short label, such as `w 1`, `r x=2`, `cas 1→2 no` or `enq a`. */
export function formatLabel(op: DraftOperation, object: ObjectName): string {
  const { short, value } = getOperationKind(object, op.type);
  const key = op.key ?? '';
  if (value === 'steps') return formatTxn(op.value) || short;
  if (value === 'none') return [short, key].filter(Boolean).join(' ');
  // A pending or failed read has no known result.
  const isUnknown = value === 'out' && (isOpen(op) || op.outcome === 'failed');
  const formatKnown = value === 'pair' ? formatPair : displayValue;
  const valueLabel = isUnknown ? '?' : formatKnown(op.value);
  const mismatchSuffix = value === 'pair' && op.result === false ? ' no' : '';
  return `${short} ${key ? `${key}=` : ''}${valueLabel}${mismatchSuffix}`;
}

/** Formats a unitless time with at most three decimals. */
export const formatHistoryTime = (time: number): string => String(Math.round(time * 1000) / 1000);

/** Describes what an operation did: `write 1`, or `read of x, which gave 2`. */
export function formatAction(op: DraftOperation, object: ObjectName): string {
  const { value } = getOperationKind(object, op.type);
  const keySuffix = op.key === undefined ? '' : ` of ${op.key}`;
  if (value === 'none') return `${op.type}${keySuffix}`;
  if (value === 'steps') return `transaction ${formatTxn(op.value) || 'of nothing'}`;
  if (value === 'pair') {
    const mismatch = op.result === false ? ', which found another value' : '';
    return `compare and set${keySuffix} from ${formatPair(op.value).replace('→', ' to ')}${mismatch}`;
  }
  if (value === 'in') return `${op.type}${keySuffix} ${displayValue(op.value)}`;
  return isOpen(op) || op.outcome === 'failed'
    ? `${op.type}${keySuffix}`
    : `${op.type}${keySuffix}, which gave ${displayValue(op.value)}`;
}

function formatOutcomeSuffix(op: DraftOperation): string {
  if (op.outcome === 'failed') return ', failed: it did not happen';
  if (isOpen(op)) return ', outcome unknown';
  return '';
}

/** Describes an operation fully: process, action, times and outcome. */
export function describeOperation(op: DraftOperation, object: ObjectName): string {
  const interval =
    op.end === null
      ? `from ${formatHistoryTime(op.start)}, never answered`
      : `from ${formatHistoryTime(op.start)} to ${formatHistoryTime(op.end)}`;
  const outcome = formatOutcomeSuffix(op);
  return `${op.process}: ${formatAction(op, object)}, ${interval}${outcome}`;
}
