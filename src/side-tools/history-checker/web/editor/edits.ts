/**
 * The edits of the history editor, as pure functions from one draft to the next. An impossible edit returns
 * the draft unchanged. A lane is the operations of one process, and `step` is the smallest distance between
 * two times.
 */

import type { ObjectName } from '#/engine/checkers';
import { type Draft, type DraftOperation, findOperation, getLane, getTimeSpan } from './draft';
import { getOperationKind, operationKinds, type ValueKind } from './operation-kinds';
import type { Value } from './value-syntax';

/** A free time interval in a lane. A process's operations never overlap, and none follows a pending one. */
interface Gap {
  readonly from: number;
  readonly to: number;
}

const INFINITY = Number.POSITIVE_INFINITY;

/** Returns the free intervals of a lane, leaving `margin` next to each operation. */
function findGaps(lane: readonly DraftOperation[], margin: number, earliest: number): Gap[] {
  const gaps: Gap[] = [];
  let from = earliest;
  for (const { start, end } of lane) {
    if (start - margin >= from) gaps.push({ from, to: start - margin });
    from = Math.max(from, (end ?? INFINITY) + margin);
  }
  if (from < INFINITY) gaps.push({ from, to: INFINITY });
  return gaps;
}

const getOtherOperations = (draft: Draft, op: DraftOperation, process: string): DraftOperation[] =>
  getLane(draft, process).filter(({ id }) => id !== op.id);

/** Returns the free start time nearest to `target`, or null if the operation fits nowhere. */
function findNearestStart(
  draft: Draft,
  op: DraftOperation,
  process: string,
  target: number,
  margin: number,
  earliest = 0,
): number | null {
  const length = op.end === null ? INFINITY : op.end - op.start;
  let nearestStart: number | null = null;
  for (const { from, to } of findGaps(getOtherOperations(draft, op, process), margin, earliest)) {
    // A pending operation must be last in its lane.
    const latestIfPending = to === INFINITY ? INFINITY : Number.NEGATIVE_INFINITY;
    const latest = length === INFINITY ? latestIfPending : to - length;
    if (latest < from) continue;
    const start = Math.min(Math.max(target, from), latest);
    if (nearestStart === null || Math.abs(start - target) < Math.abs(nearestStart - target))
      nearestStart = start;
  }
  return nearestStart;
}

/** Returns the interval between an operation's neighbours. */
function getResizeLimits(draft: Draft, op: DraftOperation, margin: number, earliest = 0): Gap {
  let [from, to] = [Math.min(earliest, op.start), INFINITY];
  for (const other of getOtherOperations(draft, op, op.process)) {
    if (other.start < op.start)
      from = Math.max(from, Math.min(op.start, (other.end ?? other.start) + margin));
    else to = Math.min(to, Math.max(op.end ?? other.start, other.start - margin));
  }
  return { from, to };
}

/** Larger files are rejected when they are opened. */
export const MAX_OPERATIONS = 20_000;
export const MAX_PROCESSES = 2_000;

function mapOperation(draft: Draft, id: number, update: (op: DraftOperation) => DraftOperation): Draft {
  let changed = false;
  const operations = draft.operations.map((op) => {
    if (op.id !== id) return op;
    const next = update(op);
    changed ||= next !== op;
    return next;
  });
  return changed ? { ...draft, operations } : draft;
}

/** Moves an operation to the free position nearest to `start`, at least `step` away from its neighbours. */
export function moveOperation(
  draft: Draft,
  id: number,
  start: number,
  process: string,
  step: number,
  earliest = 0,
): Draft {
  const op = findOperation(draft, id);
  if (!op || !draft.processes.includes(process)) return draft;
  const newStart = findNearestStart(draft, op, process, start, step, earliest);
  if (newStart === null || (newStart === op.start && process === op.process)) return draft;
  const end = op.end === null ? null : op.end + (newStart - op.start);
  return mapOperation(draft, id, (previous) => ({ ...previous, process, start: newStart, end }));
}

/** Moves one end of an operation, up to its neighbour. */
export function resizeOperation(
  draft: Draft,
  id: number,
  edge: 'start' | 'end',
  to: number,
  step: number,
  earliest = 0,
): Draft {
  const op = findOperation(draft, id);
  if (!op) return draft;
  const limits = getResizeLimits(draft, op, step, earliest);
  if (edge === 'start') {
    const latest = op.end === null ? limits.to : op.end - step;
    const start = Math.max(limits.from, Math.min(to, Math.max(latest, op.start)));
    return start === op.start ? draft : mapOperation(draft, id, (previous) => ({ ...previous, start }));
  }
  if (op.end === null) return draft;
  const end = Math.min(limits.to, Math.max(to, Math.min(op.start + step, op.end)));
  return end === op.end ? draft : mapOperation(draft, id, (previous) => ({ ...previous, end }));
}

export type OperationFields = Pick<DraftOperation, 'type' | 'key' | 'value' | 'result'>;

/** Updates an operation's type, key, value or result. An undefined field is removed. */
export function updateFields(
  draft: Draft,
  id: number,
  changes: { [K in keyof OperationFields]?: OperationFields[K] | undefined },
): Draft {
  return mapOperation(draft, id, (op) => {
    const next: Record<string, unknown> = { ...op, ...changes };
    for (const name of ['key', 'value', 'result']) if (next[name] === undefined) delete next[name];
    return next as typeof next & DraftOperation;
  });
}

/** Converts an operation to another type, and keeps its value if that still makes sense. */
function convertOperation(
  draft: Draft,
  op: DraftOperation,
  type: string,
  previousKind: ValueKind,
): DraftOperation {
  const { key: _key, value: _value, result: _result, ...rest } = op;
  const valueKind = getOperationKind(draft.object, type).value;
  const isCompatible =
    previousKind === valueKind ||
    (previousKind === 'in' && valueKind === 'out') ||
    (previousKind === 'out' && valueKind === 'in');
  const value = isCompatible ? op.value : getUnusedValue(draft, type);
  return {
    ...rest,
    type,
    ...(op.key === undefined || valueKind === 'steps' ? {} : { key: op.key }),
    ...(value === undefined ? {} : { value }),
    ...(valueKind === 'pair' ? { result: true } : {}),
  };
}

export const setType = (draft: Draft, id: number, type: string): Draft =>
  mapOperation(draft, id, (op) =>
    op.type === type ? op : convertOperation(draft, op, type, getOperationKind(draft.object, op.type).value),
  );

/**
 * Sets the outcome. A pending operation that completes gets an end time. Only the last in its lane can become
 * pending.
 */
export function setOutcome(
  draft: Draft,
  id: number,
  outcome: DraftOperation['outcome'],
  step: number,
): Draft {
  const op = findOperation(draft, id);
  if (!op || op.outcome === outcome) return draft;
  if (outcome !== 'unknown') {
    const end = op.end ?? Math.min(op.start + 3 * step, getResizeLimits(draft, op, step).to);
    return mapOperation(draft, id, (previous) => ({ ...previous, outcome, end }));
  }
  const isLastInLane = getLane(draft, op.process).at(-1)?.id === id;
  return isLastInLane ? mapOperation(draft, id, (previous) => ({ ...previous, outcome, end: null })) : draft;
}

export function removeOperation(draft: Draft, id: number): Draft {
  const operations = draft.operations.filter((op) => op.id !== id);
  return operations.length === draft.operations.length ? draft : { ...draft, operations };
}

const getNextId = (draft: Draft): number => draft.operations.reduce((max, op) => Math.max(max, op.id), 0) + 1;

/** Returns a value that hasn't been written yet, so that writes can be told apart. */
function getUnusedValue(draft: Draft, type: string): Value | undefined {
  const { value } = getOperationKind(draft.object, type);
  const numbers = draft.operations.flatMap((op) => (typeof op.value === 'number' ? [op.value] : []));
  const max = Math.min(
    numbers.reduce((a, b) => Math.max(a, b), 0),
    1_000_000,
  );
  if (value === 'in') return max + 1;
  if (value === 'out') return max > 0 ? max : null;
  if (value === 'pair') return [max, max + 1];
  return value === 'steps' ? [['write', 'x', max + 1]] : undefined;
}

function createOperation(draft: Draft, process: string, start: number, end: number): DraftOperation {
  const last = getLane(draft, process).at(-1);
  const type = last?.type ?? operationKinds[draft.object][0]?.type ?? 'read';
  const value = getUnusedValue(draft, type);
  const key = last?.key;
  return {
    id: getNextId(draft),
    process,
    type,
    ...(key === undefined ? {} : { key }),
    ...(value === undefined ? {} : { value }),
    ...(getOperationKind(draft.object, type).value === 'pair' ? { result: true } : {}),
    start,
    end,
    outcome: 'ok',
  };
}

export interface AddResult {
  readonly draft: Draft;
  readonly id: number;
}

const withOperation = (draft: Draft, op: DraftOperation): AddResult => ({
  draft: { ...draft, operations: [...draft.operations, op] },
  id: op.id,
});

/** Appends an operation to a process. Returns null if its last operation is pending or the draft is full. */
export function appendOperation(draft: Draft, process: string, step: number): AddResult | null {
  if (draft.operations.length >= MAX_OPERATIONS) return null;
  const last = getLane(draft, process).at(-1);
  if (last && last.end === null) return null;
  const start = last?.end == null ? getTimeSpan(draft.operations).from : last.end + step;
  return withOperation(draft, createOperation(draft, process, start, start + 3 * step));
}

/** Adds a minimal operation at a given time. Returns null if that position is occupied. */
export function insertOperation(draft: Draft, process: string, at: number, step: number): AddResult | null {
  if (draft.operations.length >= MAX_OPERATIONS || !draft.processes.includes(process)) return null;
  const op = createOperation(draft, process, Math.max(0, at), Math.max(0, at) + step);
  return findNearestStart(draft, op, process, op.start, step) === op.start ? withOperation(draft, op) : null;
}

/** Adds a process with the next free name. */
export function addProcess(draft: Draft): { draft: Draft; process: string } | null {
  if (draft.processes.length >= MAX_PROCESSES) return null;
  const prefix = /^(.*?)\d*$/.exec(draft.processes[0] ?? 'C1')?.[1] ?? 'C';
  let number = draft.processes.length + 1;
  while (draft.processes.includes(`${prefix}${number}`)) number++;
  const process = `${prefix}${number}`;
  return { draft: { ...draft, processes: [...draft.processes, process] }, process };
}

/** Removes a process, if it has no operations. */
export function removeProcess(draft: Draft, process: string): Draft {
  if (draft.operations.some((op) => op.process === process)) return draft;
  const processes = draft.processes.filter((name) => name !== process);
  return processes.length === draft.processes.length ? draft : { ...draft, processes };
}

/** Changes the object type, and converts operations to their equivalents (write to put, enqueue, push or add). */
export function setObject(draft: Draft, object: ObjectName): Draft {
  if (draft.object === object) return draft;
  const kinds = operationKinds[object];
  const next = { ...draft, object };
  const operations = draft.operations.map((op) => {
    if (kinds.some(({ type }) => type === op.type)) return op;
    const previous = getOperationKind(draft.object, op.type).value;
    const targetKind = kinds.find(({ value }) => value === previous) ?? kinds[0];
    return targetKind ? convertOperation(next, op, targetKind.type, previous) : op;
  });
  return { ...next, operations };
}

export const setInitial = (draft: Draft, initial: Draft['initial']): Draft => ({ ...draft, initial });

/** Spaces all start and end times evenly, keeping their order. */
export function spaceEvenly(draft: Draft): Draft {
  const times = [
    ...new Set(draft.operations.flatMap(({ start, end }) => (end === null ? [start] : [start, end]))),
  ];
  const rank = new Map(times.sort((a, b) => a - b).map((time, index) => [time, index + 1]));
  const getRank = (time: number): number => rank.get(time) ?? 0;
  return {
    ...draft,
    operations: draft.operations.map((op) => ({
      ...op,
      start: getRank(op.start),
      end: op.end === null ? null : getRank(op.end),
    })),
  };
}
