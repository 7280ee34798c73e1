/**
 * Serializes drafts as `{ v, drawn }` JSON, for storage and links. Parsing treats the input as untrusted, and
 * skips invalid operations.
 */

import { type HistoryOperation, objectNames } from '#/engine/checkers';
import { isInTimeRange } from '../../model/precise-numbers';
import type { Draft, DraftOperation } from './draft';
import { MAX_OPERATIONS, MAX_PROCESSES } from './edits';

const VERSION = 1;
/** An imported history may have one process per operation, and the user can add more. */
const MAX_LANES = MAX_OPERATIONS + MAX_PROCESSES;
const MAX_WARNINGS = 10;

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isTime = (value: unknown): value is number => typeof value === 'number' && isInTimeRange(value);
const isString = (value: unknown): value is string => typeof value === 'string';
const outcomes: readonly unknown[] = ['ok', 'failed', 'unknown'];

function isOperation(value: unknown, processes: ReadonlySet<string>): value is DraftOperation {
  if (!isRecord(value)) return false;
  const { id, process, type, key, start, end, outcome } = value;
  return (
    Number.isSafeInteger(id) &&
    isString(process) &&
    processes.has(process) &&
    isString(type) &&
    (key === undefined || isString(key)) &&
    isTime(start) &&
    (end === null || (isTime(end) && end >= start)) &&
    outcomes.includes(outcome)
  );
}

/** Copies only the known fields. */
function sanitizeOperation({
  id,
  process,
  type,
  key,
  value,
  result,
  start,
  end,
  outcome,
}: DraftOperation): DraftOperation {
  const fields: HistoryOperation = {
    process,
    type,
    ...(key === undefined ? {} : { key }),
    ...(value === undefined ? {} : { value }),
    ...(result === undefined ? {} : { result }),
    start,
    end,
    outcome,
  };
  return { ...fields, id };
}

/** A parsed draft, and the number of invalid parts that were skipped. */
export interface ParsedDraft {
  readonly draft: Draft;
  readonly skipped: number;
}

/** Returns null if the value is not a draft. */
function validateDraft(value: unknown): ParsedDraft | null {
  if (!isRecord(value)) return null;
  const { name, initial = null, processes, operations, replicas, warnings } = value;
  const object = objectNames.find((objectName) => objectName === value.object);
  if (!isString(name) || !object || !Array.isArray(processes) || !Array.isArray(operations)) return null;
  const lanes = new Set<string>(processes.filter(isString).slice(0, MAX_LANES));
  const ids = new Set<number>();
  const validOperations: DraftOperation[] = [];
  for (const op of operations.slice(0, MAX_OPERATIONS)) {
    if (!isOperation(op, lanes) || ids.has(op.id)) continue;
    ids.add(op.id);
    validOperations.push(sanitizeOperation(op));
  }
  const draft: Draft = {
    name,
    object,
    initial: initial as Draft['initial'],
    processes: [...lanes],
    operations: validOperations,
    ...(isRecord(replicas) ? { replicas: replicas as NonNullable<Draft['replicas']> } : {}),
    ...(Array.isArray(warnings)
      ? { warnings: [...new Set(warnings.filter(isString))].slice(0, MAX_WARNINGS) }
      : {}),
  };
  return { draft, skipped: processes.length - lanes.size + operations.length - validOperations.length };
}

export const serializeDraft = (draft: Draft): string => JSON.stringify({ v: VERSION, drawn: draft });

/** Returns null for invalid text, or 'newer' if a newer version wrote it. Never throws. */
export function parseDraft(text: string): ParsedDraft | 'newer' | null {
  try {
    const parsed: unknown = JSON.parse(text, (key, value: unknown) => {
      if (key === '__proto__') throw new SyntaxError('Forbidden key.');
      return value;
    });
    if (!isRecord(parsed)) return null;
    if (typeof parsed.v === 'number' && parsed.v > VERSION) return 'newer';
    return parsed.v === VERSION ? validateDraft(parsed.drawn) : null;
  } catch {
    return null;
  }
}

/** Like `parseDraft`, but returns null unless every part is valid. */
export function parseDraftStrict(text: string): Draft | null {
  const parsed = parseDraft(text);
  return parsed && parsed !== 'newer' && parsed.skipped === 0 ? parsed.draft : null;
}
