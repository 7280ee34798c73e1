/** The property of a design that declares `linearizable`. */

import { getSequentialObject } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { findFirst, withEvidence } from '../author';
import type { ExerciseProperty, RunFacts, UserCall } from '../exercise';
import { LINEARIZABLE_OBJECTS, type LinearizableName } from './declaration';

const isReader = (name: LinearizableName, type: string): boolean =>
  LINEARIZABLE_OBJECTS[name].readers.some((reader) => reader === type);

/**
 * Says why the checker couldn't judge a call, or returns null.
 * @param result Omitted if the call hasn't returned.
 */
export function findOperationError(name: LinearizableName, type: string, body: Json, result?: Json) {
  const { key, value = null } = (body ?? {}) as { key?: Json; value?: Json };
  if (name === 'kv' && typeof key !== 'string') return 'its body needs a `key` that is a string';
  const argument = typeof key === 'string' ? value : body;
  const hasReturned = result !== undefined;
  return getSequentialObject(LINEARIZABLE_OBJECTS[name].object).validateOperation({
    process: '',
    type,
    start: 0,
    end: hasReturned ? 1 : null,
    outcome: hasReturned ? 'ok' : 'unknown',
    value: hasReturned && type !== 'cas' && isReader(name, type) ? result : argument,
    ...(hasReturned && type === 'cas' && { result }),
  });
}

const formatShortJson = (value: Json): string => JSON.stringify(value).slice(0, 40);

const formatCall = (run: RunFacts, { node, name, value }: UserCall): string =>
  `${name}(${value === null ? '' : formatShortJson(value)}) on ${run.getName(node)}`;

export function createLinearizableProperty(name: LinearizableName, initial: Json): ExerciseProperty {
  function explain(run: RunFacts) {
    const calls = run.findNonLinearizableCalls();
    if (calls.length === 0) return null;
    const sentences = calls.map((call, i) => {
      const isAfterPrevious = (calls[i - 1]?.answer?.order ?? Number.POSITIVE_INFINITY) < call.order;
      const connective = isAfterPrevious ? 'Then ' : 'Meanwhile, ';
      const start = i === 0 ? '' : connective;
      const result = call.answer && isReader(name, call.name) ? ` ${formatShortJson(call.answer.value)}` : '';
      return `${start}${formatCall(run, call)} ${call.answer ? 'returned' : 'started'}${result}.`;
    });
    const readers = calls.filter((call) => isReader(name, call.name));
    const first = name === 'counter' ? (initial ?? 0) : initial;
    const subject =
      readers.length === calls.length ? `copy whose \`initial\` value is ${formatShortJson(first)}` : 'copy';
    return withEvidence(`${sentences.join(' ')} A single ${subject} can’t do that.`, ...readers);
  }
  return {
    description: 'Each call seems to take effect at one moment between its start and its end.',
    findViolation: (run) =>
      findFirst(run.getCalls(), (call) => {
        const error = call.answer && findOperationError(name, call.name, call.value, call.answer.value);
        return (
          error &&
          `${formatCall(run, call)} returned ${formatShortJson(call.answer?.value ?? null)}, but ${error}.`
        );
      }) ?? explain(run),
  };
}
