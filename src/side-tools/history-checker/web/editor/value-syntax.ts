/** Parses and formats values typed in the editor: JSON if possible, otherwise a string. Empty text is null. */

import type { HistoryOperation } from '#/engine/checkers';

export type Value = NonNullable<HistoryOperation['value']> | null;

const MAX_INPUT_LENGTH = 400;

/** Formats a value so that `parseValue` returns it again. */
export function formatValueInput(value: Value | undefined): string {
  if (value === null || value === undefined) return '';
  if (typeof value !== 'string') return JSON.stringify(value);
  return parseValue(value) === value ? value : JSON.stringify(value);
}

function parseJsonOrString(text: string): Value {
  try {
    return JSON.parse(text) as Value;
  } catch {
    return text;
  }
}

export function parseValue(text: string, maxLength = MAX_INPUT_LENGTH): Value {
  const trimmed = text.trim().slice(0, maxLength);
  return trimmed === '' ? null : parseJsonOrString(trimmed);
}

export type TxnStep = readonly ['read' | 'write', string, Value];

function isTxn(value: Value | undefined): value is Value & TxnStep[] {
  return (
    Array.isArray(value) &&
    value.every(
      (step) =>
        Array.isArray(step) && (step[0] === 'read' || step[0] === 'write') && typeof step[1] === 'string',
    )
  );
}

/** Formats a transaction as `w x 1, r y 2`. */
export function formatTxn(value: Value | undefined): string {
  if (!isTxn(value)) return '';
  return value
    .map(([kind, key, stepValue]) =>
      `${kind === 'read' ? 'r' : 'w'} ${key} ${formatValueInput(stepValue)}`.trim(),
    )
    .join(', ');
}

/** Parses the format of `formatTxn`, or returns an error message. */
export function parseTxn(text: string): { readonly steps: TxnStep[] } | { readonly error: string } {
  const steps: TxnStep[] = [];
  for (const stepText of text.slice(0, MAX_INPUT_LENGTH).split(',')) {
    if (stepText.trim() === '') continue;
    const match = /^\s*(r|read|w|write)\s+([^\s,]+)(?:\s+([^,]*))?$/.exec(stepText);
    if (!match) {
      return { error: `“${stepText.trim()}” is neither a read such as “r x 1” nor a write such as “w x 1”.` };
    }
    const [, kind = 'r', key = '', stepValue = ''] = match;
    steps.push([kind.startsWith('r') ? 'read' : 'write', key, parseValue(stepValue)]);
  }
  return { steps };
}
