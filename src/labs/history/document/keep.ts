/** A drawing as a text, and back. What is read is trusted in nothing, and a bad operation spoils no other. */

import { type HistoryOperation, objectNames } from '#/checkers';
import type { Drawn, DrawnOperation } from './drawn';
import { MOST_OPERATIONS, MOST_PROCESSES } from './edits';

const VERSION = 1;
/** A history that was opened may have a process for each operation, and more can be added by hand. */
const MOST_LANES = MOST_OPERATIONS + MOST_PROCESSES;

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isTime = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value);
const isName = (value: unknown): value is string => typeof value === 'string';
const outcomes: readonly unknown[] = ['ok', 'failed', 'unknown'];

function isOperation(value: unknown, processes: ReadonlySet<string>): value is DrawnOperation {
  if (!isRecord(value)) return false;
  const { id, process, type, key, start, end, outcome } = value;
  return (
    Number.isInteger(id) &&
    isName(process) &&
    processes.has(process) &&
    isName(type) &&
    (key === undefined || isName(key)) &&
    isTime(start) &&
    (end === null || (isTime(end) && end >= start)) &&
    outcomes.includes(outcome)
  );
}

/** Only what is known is taken over; values are any JSON. */
function operation({
  id,
  process,
  type,
  key,
  value,
  result,
  start,
  end,
  outcome,
}: DrawnOperation): DrawnOperation {
  const kept: HistoryOperation = {
    process,
    type,
    ...(key === undefined ? {} : { key }),
    ...(value === undefined ? {} : { value }),
    ...(result === undefined ? {} : { result }),
    start,
    end,
    outcome,
  };
  return { ...kept, id };
}

/** A drawing, and how many of its parts could not be read. */
export interface ReadDrawing {
  readonly drawn: Drawn;
  readonly lost: number;
}

/** Null when it is no drawing. */
function drawingFrom(value: unknown): ReadDrawing | null {
  if (!isRecord(value)) return null;
  const { name, initial = null, processes, operations, replicas } = value;
  const object = objectNames.find((known) => known === value.object);
  if (!isName(name) || !object || !Array.isArray(processes) || !Array.isArray(operations)) return null;
  const lanes = new Set<string>(processes.filter(isName).slice(0, MOST_LANES));
  const ids = new Set<number>();
  const read: DrawnOperation[] = [];
  for (const op of operations.slice(0, MOST_OPERATIONS)) {
    if (!isOperation(op, lanes) || ids.has(op.id)) continue;
    ids.add(op.id);
    read.push(operation(op));
  }
  const drawn: Drawn = {
    name,
    object,
    initial: initial as Drawn['initial'],
    processes: [...lanes],
    operations: read,
    ...(isRecord(replicas) ? { replicas: replicas as NonNullable<Drawn['replicas']> } : {}),
  };
  return { drawn, lost: processes.length - lanes.size + operations.length - read.length };
}

export const drawnText = (drawn: Drawn): string => JSON.stringify({ v: VERSION, drawn });

/** Null when the text is no drawing, `newer` when a newer lab has written it. Never throws. */
export function readDrawing(text: string): ReadDrawing | 'newer' | null {
  try {
    const read: unknown = JSON.parse(text, (key, value: unknown) => {
      if (key === '__proto__') throw new SyntaxError('A drawing has no such member.');
      return value;
    });
    if (!isRecord(read)) return null;
    if (typeof read.v === 'number' && read.v > VERSION) return 'newer';
    return read.v === VERSION ? drawingFrom(read.drawn) : null;
  } catch {
    return null;
  }
}

/** Null when the text is no whole drawing of this version. */
export function drawnFromText(text: string): Drawn | null {
  const read = readDrawing(text);
  return read && read !== 'newer' && read.lost === 0 ? read.drawn : null;
}
