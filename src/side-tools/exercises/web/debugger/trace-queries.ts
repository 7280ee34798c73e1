/** Reads a debug trace at the cursor, which is the index of the step that has just happened. */

import { rollup } from 'd3-array';
import type { Comparison, DebugStep, DebugTrace, ValueText } from '../../model/debugger/debug-trace';

export const isFault = ({ type }: DebugStep): boolean => type === 'crash' || type === 'fault';

/** Returns the indexes of the steps at which the cursor stops. The cursor's own step is always among them. */
export const listStops = ({ steps }: DebugTrace, showsRoutine: boolean, cursor: number): number[] =>
  steps.flatMap((step, index) => (showsRoutine || !step.isRoutine || index === cursor ? index : []));

/**
 * Returns where to open a run: at the line that breaks a property or throws. If the run lacks progress instead,
 * no line is to blame, so it opens at its first fault.
 */
export function findOpeningStep({ steps, messages }: DebugTrace): number {
  const error = steps.findIndex(({ type }) => type === 'error');
  if (error >= 0) return error;
  const violation = steps.findIndex(({ type }) => type === 'violation');
  if (violation < 0) return 0;
  const cause = steps.findLastIndex(
    ({ type }, i) => i < violation && (type === 'output' || type === 'answer'),
  );
  const event = steps[violation]?.event;
  if (steps[cause]?.event === event) {
    // One of Faultline's nodes has no lines, so the line to look at is the one that sent it a message.
    const input = steps.find((step) => step.event === event && step.type === 'receive');
    const sentIn = messages[input?.message ?? -1]?.sentIn;
    return steps[cause]?.lines.length === 0 && sentIn !== undefined ? sentIn : cause;
  }
  const fault = steps.findIndex(isFault);
  return fault >= 0 ? fault : violation;
}

export const hasConflict = ({ tables }: Comparison): boolean =>
  tables.some(({ rows }) => rows.some(({ cells }) => cells.flat().some(({ isConflict }) => isConflict)));

/**
 * Returns the index of the next step that a line causes, itself or through a call. After the last one it starts
 * again. Heartbeats count only for a line that causes nothing else. Null if the line has no step.
 */
export function findNextStepOfLine({ steps }: DebugTrace, cursor: number, line: number): number | null {
  const all = steps.flatMap(({ lines }, index) => (lines.includes(line) ? index : []));
  const notable = all.filter((index) => !steps[index]?.isRoutine);
  const candidates = notable.length > 0 ? notable : all;
  return candidates.find((index) => index > cursor) ?? candidates[0] ?? null;
}

type Store = 'variables' | 'disk';

/** Returns a node's variables or disk after the cursor's step. */
export function getValues(
  { steps }: DebugTrace,
  cursor: number,
  node: string,
  store: Store,
): ReadonlyMap<string, ValueText> {
  const values = new Map<string, ValueText>();
  for (const step of steps.slice(0, cursor + 1)) {
    if (step.node !== node) continue;
    for (const [name, value] of Object.entries(step[store] ?? {})) {
      if (value) values.set(name, value);
      else values.delete(name);
    }
  }
  return values;
}

/** About what a cell of the table of values has room for. */
const MAX_COLLAPSED_LENGTH = 24;

/** Returns a value's text for one line. Long lists such as logs start alike, so it gives their last item. */
export function formatCollapsed({ summary, items }: ValueText): string {
  const [key = '', last] = items?.at(-1) ?? [];
  if (last?.entry?.request) return `…${key}: term ${last.entry.term}, ${last.entry.request}`;
  return last && /^\d+$/.test(key) && summary.length > MAX_COLLAPSED_LENGTH
    ? `…${key}: ${last.summary}`
    : summary;
}

/** Returns the part of a value that the keys lead to. */
export const getItem = (
  value: ValueText | null | undefined,
  keys: readonly string[],
): ValueText | undefined =>
  keys.reduce((parent, key) => parent?.items?.find(([other]) => other === key)?.[1], value ?? undefined);

/** Returns the index of the step that gave a variable, or a part of it, the value that it has at the cursor. */
export function findLastChange(
  { steps }: DebugTrace,
  cursor: number,
  node: string,
  store: Store,
  [name = '', ...keys]: readonly string[],
): number {
  let last = { index: 0, text: '' };
  for (const [index, step] of steps.slice(0, cursor + 1).entries()) {
    if (step.node !== node || !Object.hasOwn(step[store] ?? {}, name)) continue;
    const text = JSON.stringify(getItem(step[store]?.[name], keys) ?? null);
    if (text !== last.text) last = { index, text };
  }
  return last.index;
}

/** Returns every name that has a value at some time. Those that are the same everywhere and always come last. */
export function listNames({ steps }: DebugTrace, store: Store): readonly string[] {
  const counts = rollup(
    steps.flatMap((step) => Object.entries(step[store] ?? {}).filter(([, value]) => value !== null)),
    (entries) => new Set(entries.map(([, value]) => value?.summary)).size,
    ([name]) => name,
  );
  return [...counts.keys()].sort((a, b) => Number(counts.get(a) === 1) - Number(counts.get(b) === 1));
}

/** What the editor marks. Lines start at 1. */
export interface CodeMarks {
  readonly current: { readonly line: number; readonly label: string } | null;
  /** The lines from which the current one was called. */
  readonly callers: readonly number[];
  /** The line to scroll to. */
  readonly inView: number | null;
  /** The latest crash inside a handler. */
  readonly crash: {
    readonly line: number;
    readonly side: 'after' | 'before';
    readonly label: string;
  } | null;
}

/** @param frame Which of the step's lines to bring into view. */
export function getCodeMarks(
  { steps }: DebugTrace,
  cursor: number,
  getName: (node: string) => string,
  frame = 0,
): CodeMarks {
  const step = steps[cursor];
  const [line, ...callers] = step && step.type !== 'crash' ? step.lines : [];
  const crash = steps.findLast(({ between }, index) => index <= cursor && between?.some(Boolean));
  const [after = null, before = null] = crash?.between ?? [];
  return {
    current: line && step?.node ? { line, label: `${getName(step.node)} is here` } : null,
    callers,
    inView: callers[frame - 1] ?? line ?? (crash === step ? (after ?? before) : null),
    crash: crash?.node
      ? {
          line: (after ?? before) as number,
          side: after === null ? 'before' : 'after',
          label: `${getName(crash.node)} ${crash === step ? 'crashes here' : 'crashed here earlier'}`,
        }
      : null,
  };
}

/** Drawing more steps than this would make stepping slow. */
const WINDOW_SIZE = 600;

/** Returns the items around a position. The window moves in large jumps, so that it is mostly the same. */
export function getWindow<Item>(items: readonly Item[], position: number): readonly Item[] {
  const stride = WINDOW_SIZE / 3;
  const start = Math.min((Math.floor(position / stride) - 1) * stride, items.length - WINDOW_SIZE);
  return items.slice(Math.max(0, start)).slice(0, WINDOW_SIZE);
}
