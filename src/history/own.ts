/**
 * The lab's own history JSON: one history or a list of them. Of a history's further members, which collections of
 * histories have (`source`, `verdict` and the like), nothing is asked; an operation has none, since a misspelt
 * `outcome` would change the verdict without a word.
 */

import { type History, type HistoryOperation, type ObjectName, objectNames } from '#/checkers';
import type { Json } from '#/sim';
import { isMap } from './event-maps';
import { isTime, timeLine } from './exact';
import type { Path } from './json';
import { operationsWithKeys } from './keys';
import { makeSense, type ReadHistory } from './sense';
import type { Remark, Wishes } from './wishes';

const OUTCOMES = ['ok', 'failed', 'unknown'] as const;
const MEMBERS = ['process', 'type', 'key', 'value', 'result', 'start', 'end', 'outcome', 'id', 'note'];

/** Throws a Stop at the place of a path. */
export type Refuse = (path: Path, reason: string) => never;

function asText(value: Json | undefined, path: Path, refuse: Refuse): string {
  if (typeof value === 'number') return String(value);
  if (typeof value === 'string') return value;
  return refuse(path, `${String(path.at(-1))} is missing or is no text.`);
}

/** `start` and `end` are what the operation says of them, as numbers in the order of all times. */
function operation(
  given: Json,
  [start, end]: readonly (number | null)[],
  path: Path,
  refuse: Refuse,
): HistoryOperation {
  if (!isMap(given)) return refuse(path, 'An operation is an object, {"process", "type", …}.');
  for (const name of Object.keys(given)) {
    if (!MEMBERS.includes(name)) refuse([...path, name], `An operation has no member called ${name}.`);
  }
  const { outcome = 'ok' } = given;
  const process = asText(given.process, [...path, 'process'], refuse);
  const type = asText(given.type, [...path, 'type'], refuse);
  if (typeof start !== 'number') return refuse([...path, 'start'], 'start is missing or is no number.');
  if (given.end !== null && typeof end !== 'number') {
    return refuse(
      [...path, 'end'],
      'end is missing or is no number: null means that no reply was ever seen.',
    );
  }
  if (typeof end === 'number' && end < start) {
    refuse([...path, 'end'], `It ends at ${given.end}, before it starts at ${given.start}.`);
  }
  const known = OUTCOMES.find((word) => word === outcome);
  if (!known) return refuse([...path, 'outcome'], `outcome is one of ${OUTCOMES.join(', ')}.`);
  return {
    process,
    type,
    ...(given.key === undefined ? {} : { key: asText(given.key, [...path, 'key'], refuse) }),
    ...(given.value === undefined ? {} : { value: given.value }),
    ...(given.result === undefined ? {} : { result: given.result }),
    start,
    end: end ?? null,
    outcome: known,
  };
}

function stated(model: Json | undefined, path: Path, refuse: Refuse): ObjectName | null {
  if (model === undefined) return null;
  const object = objectNames.find((name) => name === model);
  return object ?? refuse([...path, 'model'], `model is one of ${objectNames.join(', ')}.`);
}

/** The operations of a list, and what their times are counted from where they are too long to be kept. */
function operationsOf(ops: readonly Json[], path: Path, refuse: Refuse) {
  const moments = ops.flatMap((op) => (isMap(op) ? [op.start ?? null, op.end ?? null] : [null, null]));
  const { times, from } = timeLine(moments.map((time) => (isTime(time) ? time : null)));
  const operations = ops.map((op, i) => operation(op, times.slice(2 * i, 2 * i + 2), [...path, i], refuse));
  const text = `Times are counted from the first of them, ${from}.`;
  return { operations, remarks: from === null ? [] : [{ text }] };
}

/** One history, given as an object that has its operations in a list, or as that list alone. Throws a Stop. */
export function ownHistory(
  given: Json,
  path: Path,
  name: string,
  wishes: Wishes,
  refuse: Refuse,
  offsetOf: (path: Path) => number,
): ReadHistory {
  const bare = Array.isArray(given);
  if (!bare && !isMap(given)) return refuse(path, 'A history is an object, {"name", "initial", "ops"}.');
  const members = bare ? { ops: given } : given;
  const { ops, initial, replicas, name: called, model } = members as { readonly [name: string]: Json };
  const at: Path = bare ? path : [...path, 'ops'];
  if (!Array.isArray(ops)) return refuse(at, 'ops is missing or is no list.');
  if (called !== undefined && typeof called !== 'string') refuse([...path, 'name'], 'name is a text.');
  if (replicas !== undefined && !isMap(replicas)) {
    return refuse(
      [...path, 'replicas'],
      'replicas is an object that says what each replica holds at the end.',
    );
  }
  const object = stated(model, path, refuse);
  const read = operationsOf(ops as readonly Json[], at, refuse);
  const place = (index: number, member?: string) =>
    offsetOf([...at, index, ...(member === undefined ? [] : [member])]);
  const keyed = operationsWithKeys(read.operations, object, wishes, place);
  const history: History = {
    name: typeof called === 'string' ? called : name,
    initial: initial ?? null,
    operations: keyed.operations,
    ...(replicas === undefined ? {} : { replicas }),
  };
  const remarks: readonly Remark[] = [...read.remarks, ...keyed.remarks];
  return makeSense(
    history,
    { object, initial: initial !== undefined },
    wishes,
    {
      history: () => offsetOf(path),
      initial: () => offsetOf([...path, 'initial']),
      operation: place,
    },
    remarks,
  );
}
