/** The state of a running design. It is immutable, and a move shares with it every member that it doesn't change. */

import { type Comparison, getSide } from './comparison';
import { type CompiledFlow, NO_USER, type Program, type Step, type Subject } from './program';
import type { Answer, CardOf, Constant, Operand } from './schema';

/** Null stands for a missing row. */
export type Value = Constant | null;
export type StoredRow = { readonly value: Constant; readonly expires: boolean } | null;

interface Lock {
  readonly slot: number;
  /** The row as the transaction has changed it. Left out if it has only locked the row. */
  readonly pending?: StoredRow;
}

/** What starts a flow: a request, a message or a timer's tick. */
export interface Input extends Subject {
  readonly value: Value;
}

export interface Message extends Input {
  readonly id: string;
  readonly queue: string;
}

/** How a step went, as its execution sees it. */
export type StepResult = 'ok' | 'refused' | 'unknown';

/** One pass through a flow's cards. */
export interface Execution extends Input {
  /** Counts executions as they start, so that a story can tell them apart. It has no effect on a run. */
  readonly serial: number;
  readonly flow: number;
  /** The index of its next step in the flow's code. */
  readonly pc: number;
  readonly messageId: string | null;
  /** Its own idempotency key, if a call needs one. Only its late requests share it. */
  readonly runKey: string | null;
  /**
   * `awaited`: its user, queue or timer waits for it.
   * `detached`: it goes on, but nothing waits for it.
   * `late`: only its next step is left, as a request that has timed out and is still on its way.
   */
  readonly status: 'awaited' | 'detached' | 'late';
  /** The parts that an outage has cut it off from, sorted. */
  readonly unreachable: readonly string[];
  readonly reads: ReadonlyMap<string, Value>;
  /** The results that a further test will ask about, after the blocks that it is in. The innermost is last. */
  readonly pendingResults: readonly StepResult[];
  /** Sorted by slot. */
  readonly locks: readonly Lock[];
}

export interface UserState {
  /** `unsure` follows an error or silence, and leads to a retry or to giving up. */
  readonly phase: 'new' | 'waiting' | 'unsure' | 'done';
  readonly told: Answer;
  readonly key: number;
  /** The users who were told ok before this one first asked, sorted. Left out if none, or unless `tracksOrder`. */
  readonly askedAfter?: readonly number[];
}

interface Effect {
  readonly name: string;
  readonly user: number;
}

export interface State {
  /** The committed rows, by slot. */
  readonly rows: readonly StoredRow[];
  /** The slots that have lost an expiring row, sorted. Without them, a row that was never saved would look expired. */
  readonly expiredSlots: readonly number[];
  /** One entry for each time that a call took effect, up to `maxCopies`. Sorted by name and user. */
  readonly effects: readonly Effect[];
  /** The idempotency keys that outside services have seen, sorted. */
  readonly usedKeys: readonly string[];
  /** Sorted by id. */
  readonly messages: readonly Message[];
  readonly users: readonly UserState[];
  readonly executions: readonly Execution[];
  readonly nextSerial: number;
}

export const createInitialState = ({ slots, users }: Program): State => ({
  rows: slots.map(({ item: { start, per }, user }) =>
    start === undefined || (per && user === NO_USER) ? null : { value: start, expires: false },
  ),
  expiredSlots: [],
  effects: [],
  usedKeys: [],
  messages: [],
  users: users.map(() => ({ phase: 'new', told: 'nothing', key: 0 })),
  executions: [],
  nextSerial: 0,
});

export const getFlow = ({ flows }: Program, { flow }: { readonly flow: number }) =>
  flows[flow] as CompiledFlow;

export const getStep = (program: Program, execution: Execution) =>
  getFlow(program, execution).code[execution.pc] as Step;

export const countEffects = ({ effects }: State, name: string, user?: number): number =>
  effects.filter((effect) => effect.name === name && (user === undefined || effect.user === user)).length;

/** Anything but a number counts as 0. */
export const toNumber = (value: Value): number => (typeof value === 'number' ? value : 0);

export function evaluate(operand: Operand, execution: Execution): Value {
  if (typeof operand !== 'object') return operand;
  if ('request' in operand) return execution.value;
  const value = execution.reads.get(operand.read) ?? null;
  return operand.plus ? toNumber(value) + operand.plus : value;
}

/** Returns what a card adds to its row, which is negative if it takes something away. */
export const getAmount = ({ by, subtracts }: CardOf<'change'>, execution: Execution): number =>
  toNumber(evaluate(by, execution)) * (subtracts ? -1 : 1);

/** Decides the comparison of an If or a fact. `resolve` gives the value of its right side. */
export function satisfies<Side>(
  actual: Value,
  comparison: Comparison<Side>,
  resolve: (side: Side) => Value,
): boolean {
  const { is, isBelow, isAbove } = comparison;
  if (isBelow !== undefined) return toNumber(actual) < toNumber(resolve(isBelow));
  if (isAbove !== undefined) return toNumber(actual) > toNumber(resolve(isAbove));
  const side = getSide(comparison);
  const expected = side === 'missing' ? null : resolve(side);
  const isMatch = side === 'present' ? actual !== null : actual === expected;
  return is === undefined ? !isMatch : isMatch;
}
