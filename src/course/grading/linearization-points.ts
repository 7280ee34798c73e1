/**
 * The answer key and grading of `linearization-points` questions. A placement is graded by applying the
 * operations to the sequential object in point order. The linearizability checker decides whether any
 * placement exists.
 */

import {
  type CheckResult,
  checkHistory,
  getSequentialObject,
  type HistoryOperation,
  isOpen,
} from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts';
import type { FinishedRun } from '#/engine/scenario/finished-run';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { type Json, SimulationError } from '#/engine/sim';
import type { QuestionOf } from '../schema/quiz';
import { getQuestionHistory, type QuestionHistory } from './question-history';

/** Points are placed on a horizontal grid with this many columns. */
const COLUMNS = 240;

/** The range of grid columns in which an operation's point may be placed. */
export interface Slot {
  /** The operation's number, from 1. */
  readonly number: number;
  /** The columns inside the interval, inclusive. Empty if `last < first`. */
  readonly first: number;
  readonly last: number;
  /** True if the outcome is unknown, so that the operation may have no point. */
  readonly isOptional: boolean;
}

/** Returns a function from display time to a fractional column. */
export function createColumnScale({
  displayed,
}: Pick<QuestionHistory, 'displayed'>): (time: number) => number {
  const { from, columnsPerUnit } = getScale(displayed);
  return (time) => (time - from) * columnsPerUnit;
}

function getScale(operations: readonly HistoryOperation[]): {
  readonly from: number;
  readonly columnsPerUnit: number;
} {
  const times = operations.flatMap((op) => (op.end === null ? [op.start] : [op.start, op.end]));
  const startTime = Math.min(...times);
  const span = Math.max(1e-9, Math.max(...times) - startTime);
  // Reserve the last eighth for incomplete operations.
  const width = operations.some((op) => isOpen(op)) ? (COLUMNS * 7) / 8 : COLUMNS;
  return { from: startTime, columnsPerUnit: width / span };
}

/** Converts columns back to display time. */
export function pointsToTimes(
  { displayed }: Pick<QuestionHistory, 'displayed'>,
  points: Points,
): Readonly<Record<number, number>> {
  const { from, columnsPerUnit } = getScale(displayed);
  return Object.fromEntries(
    Object.entries(points).map(([number, column]) => [number, from + column / columnsPerUnit]),
  );
}

/** Returns a slot for each operation that didn't fail. */
function getSlots(subject: Pick<QuestionHistory, 'displayed'>): readonly Slot[] {
  const toColumn = createColumnScale(subject);
  return subject.displayed.flatMap((op, i) => {
    if (op.outcome === 'failed') return [];
    const isIncomplete = isOpen(op);
    const last = isIncomplete || op.end === null ? COLUMNS : Math.floor(toColumn(op.end) + 1e-6);
    const first = Math.ceil(toColumn(op.start) - 1e-6);
    return [{ number: i + 1, first, last, isOptional: isIncomplete }];
  });
}

/** The column of each point, by operation number. Operations that never took effect are omitted. */
export type Points = Readonly<Record<number, number>>;

/** Places points in `order`, each as early as possible. Returns null if the intervals don't allow that order. */
export function placeInOrder(slots: readonly Slot[], order: readonly number[]): Points | null {
  const points: Record<number, number> = {};
  let previous = -1;
  for (const number of order) {
    const slot = slots.find((s) => s.number === number);
    if (!slot) return null;
    previous = Math.max(slot.first, previous + 1);
    if (previous > slot.last) return null;
    points[number] = previous;
  }
  return slots.every((s) => s.isOptional || s.number in points) ? points : null;
}

/** Places each point at `fraction` (0 to 1) of its interval, shifting it if the column is taken. */
function spreadPoints(slots: readonly Slot[], fraction: number): Points {
  const points: Record<number, number> = {};
  const usedColumns = new Set<number>();
  for (const { number, first, last } of slots) {
    let column = Math.round(first + (last - first) * fraction);
    while (usedColumns.has(column) && column < last) column++;
    while (usedColumns.has(column) && column > first) column--;
    usedColumns.add(column);
    points[number] = column;
  }
  return points;
}

export interface LinearizationPointsKey extends QuestionHistory {
  readonly kind: 'linearization-points';
  readonly slots: readonly Slot[];
  readonly checkResult: CheckResult;
  /** A valid placement, derived from the checker's witness, or null. */
  readonly witness: Points | null;
  /**
   * The placement that the learner starts from. It is an invalid one, unless all three default layouts are
   * valid.
   */
  readonly start: Points;
}

export interface PointsAnswer {
  readonly points: Points;
  /** True if the learner answered that no placement exists. */
  readonly none: boolean;
}

export type PointsGrade =
  | { readonly isCorrect: true; readonly order: readonly number[] | null }
  /** Two points share a column. */
  | { readonly isCorrect: false; readonly reason: 'tie'; readonly operations: readonly [number, number] }
  /** A required point is missing, or lies outside its interval. */
  | { readonly isCorrect: false; readonly reason: 'outside'; readonly operation: number }
  | { readonly isCorrect: false; readonly reason: 'conflict'; readonly conflict: Conflict }
  /** The learner answered "none", but a placement exists. */
  | { readonly isCorrect: false; readonly reason: 'placement exists'; readonly witness: Points };

export interface Conflict {
  /** The first operation whose result is impossible. */
  readonly operation: number;
  /** The result that the object would have returned, or undefined if none is possible. */
  readonly expected: Json | undefined;
  /** The operations applied before it, in order. */
  readonly before: readonly number[];
}

/**
 * Checks the question's history and lays out its points.
 * @throws {SimulationError} If the history can't be checked or displayed, or an interval is too short for a
 * point.
 */
export function computeLinearizationPointsKey(
  question: QuestionOf<'linearization-points'>,
  module: ProtocolModule,
  run: (variant: Variant) => FinishedRun,
): LinearizationPointsKey {
  const subject = getQuestionHistory(question.subject, module, run);
  const checkResult = checkHistory(subject.history, subject.object, 'linearizable');
  if (checkResult.verdict === 'not-applicable') throw new SimulationError(checkResult.reason);
  const slots = getSlots(subject);
  const tooShort = slots.find((s) => s.last < s.first);
  if (tooShort) throw new SimulationError(`Operation ${tooShort.number} is too short to put a point in it.`);
  const order = checkResult.witness?.[0]?.order.map((index) => index + 1);
  const witness = checkResult.verdict === 'ok' && order ? placeInOrder(slots, order) : null;
  const layouts = [0.5, 0, 1].map((position) => spreadPoints(slots, position));
  const start =
    layouts.find((points) => findConflict(subject, getPointOrder(points)) !== null) ?? (layouts[0] as Points);
  return { kind: 'linearization-points', ...subject, slots, checkResult, witness, start };
}

/** Returns the operation numbers in the order of their points. */
export const getPointOrder = (points: Points): readonly number[] =>
  Object.entries(points)
    .sort(([a, x], [b, y]) => x - y || Number(a) - Number(b))
    .map(([number]) => Number(number));

/** Applies the operations in `order` and returns the first conflict, or null. */
export function findConflict(
  { object, history }: Pick<QuestionHistory, 'object' | 'history'>,
  order: readonly number[],
): Conflict | null {
  const sequential = getSequentialObject(object);
  const states = new Map<string | undefined, Json>();
  const before: number[] = [];
  for (const number of order) {
    const op = history.operations[number - 1];
    if (!op) throw new SimulationError(`The history has no operation ${number}.`);
    const key = sequential.isKeyed ? op.key : undefined;
    const state = states.has(key) ? (states.get(key) as Json) : sequential.createState(history.initial);
    const next = sequential.apply(state, op);
    if (next === undefined)
      return { operation: number, expected: findExpectedResult(state, op, object), before };
    states.set(key, next);
    before.push(number);
  }
  return null;

  /** Finds the result that the object accepts, by trying every plausible value. */
  function findExpectedResult(state: Json, op: HistoryOperation, name: typeof object): Json | undefined {
    if (op.type === 'cas') return op.result !== true;
    if (name === 'mutex' || name === 'multi-register') return undefined;
    const values = history.operations.flatMap((o) => [
      o.value ?? null,
      ...(Array.isArray(o.value) ? o.value : []),
    ]);
    const counts = Array.from({ length: history.operations.length + 1 }, (_, n) => n);
    const candidates: readonly Json[] = [state, null, history.initial, ...values, ...counts];
    return candidates.find((value) => sequential.apply(state, { ...op, value }) !== undefined);
  }
}

/** Grades a placement. The page rejects ties and out-of-range points before it records an answer. */
export function gradePoints(key: LinearizationPointsKey, { points, none }: PointsAnswer): PointsGrade {
  if (none) {
    return key.witness
      ? { isCorrect: false, reason: 'placement exists', witness: key.witness }
      : { isCorrect: true, order: null };
  }
  for (const { number, first, last, isOptional } of key.slots) {
    const position = points[number];
    if (position === undefined ? !isOptional : position < first || position > last) {
      return { isCorrect: false, reason: 'outside', operation: number };
    }
  }
  const order = getPointOrder(points);
  const tieIndex = order.findIndex((number, i) => i > 0 && points[number] === points[order[i - 1] as number]);
  if (tieIndex > 0) {
    return {
      isCorrect: false,
      reason: 'tie',
      operations: [order[tieIndex - 1] as number, order[tieIndex] as number],
    };
  }
  const conflict = findConflict(key, order);
  return conflict ? { isCorrect: false, reason: 'conflict', conflict } : { isCorrect: true, order };
}
