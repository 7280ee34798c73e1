/** The types of operation that the checkers know, and the other names that recordings have for them. */

import { getSequentialObject, type HistoryOperation, objectNames } from '#/engine/checkers';
import type { Json } from '#/engine/sim';

/** The operation types of all objects. */
export const OPERATION_TYPES: ReadonlySet<string> = new Set(
  objectNames.flatMap((name) => getSequentialObject(name).types),
);
/** Operations that take no argument, and whose `value` is their answer. */
export const QUERY_TYPES: ReadonlySet<string> = new Set(['read', 'get', 'dequeue', 'pop', 'length']);
/** Operations that don't matter if they have no answer. */
export const READ_ONLY_TYPES: ReadonlySet<string> = new Set(['read', 'get', 'length']);
export const LOCK_TYPES: ReadonlySet<string> = new Set(['acquire', 'release']);

interface OperationType {
  readonly type: string;
  /** The argument of an operation that states none. */
  readonly defaultValue?: Json;
}

const define = (names: string, type: OperationType) => names.split(' ').map((name) => [name, type] as const);

const TYPES_BY_NAME: ReadonlyMap<string, OperationType> = new Map([
  ...[...OPERATION_TYPES].flatMap((type) => define(type, { type })),
  ...define('r', { type: 'read' }),
  ...define('w set', { type: 'write' }),
  ...define('delete del', { type: 'write', defaultValue: null }),
  ...define('compareandset compareandswap', { type: 'cas' }),
  ...define('enq', { type: 'enqueue' }),
  ...define('deq', { type: 'dequeue' }),
  ...define('size len', { type: 'length' }),
  ...define('lock trylock', { type: 'acquire' }),
  ...define('unlock', { type: 'release' }),
  ...define('increment incr inc', { type: 'add', defaultValue: 1 }),
  ...define('transaction', { type: 'txn' }),
]);

/** Makes `start_time`, `startTime` and `:start-time` the same word. */
export const normalizeWord = (word: string): string => word.toLowerCase().replace(/[\s_:?-]/g, '');

/** Looks up an operation by any of its names. An unknown name is returned as the type. */
export const getOperationType = (name: string): OperationType =>
  TYPES_BY_NAME.get(name) ?? TYPES_BY_NAME.get(normalizeWord(name)) ?? { type: name.replace(/^:/, '') };

/** Renames `get` and `put` to `read` and `write`, or the reverse, if a history mixes them with another object's. */
export function unifyTypes(operations: readonly HistoryOperation[]): readonly HistoryOperation[] {
  const types = new Set(operations.map(({ type }) => type));
  const hasAny = (...names: string[]) => names.some((name) => types.has(name));
  if (!hasAny('get', 'put', 'append') || !hasAny('read', 'write', 'cas', 'add')) return operations;
  const names = new Map(
    Object.entries(types.has('append') ? { read: 'get', write: 'put' } : { get: 'read', put: 'write' }),
  );
  return operations.map((op) => ({ ...op, type: names.get(op.type) ?? op.type }));
}
