/**
 * Pairs each Jepsen `invoke` with the next event of its process. An operation without a definite outcome
 * stays open and may still take effect, so its process continues under a new name: 3, then 3/2.
 */

import { type HistoryOperation, jsonEquals } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { classifyError } from './classify-error';
import { type InterpretedOperation, interpretReply, type ReplyPolicy } from './interpret-reply';
import { toArray } from './json-values';
import { LOCK_TYPES, OPERATION_TYPES, QUERY_TYPES, READ_ONLY_TYPES } from './operation-types';
import { MAX_OPERATIONS, ParseError } from './parse-error';
import { type Call, isNil } from './read-call';
import { quote } from './record-fields';

export interface OperationEvent extends Call {
  /** Only the order of times matters. */
  readonly time: number;
  /** 1-based. */
  readonly line: number;
  /** The offset in the text. */
  readonly offset: number;
}

function validateSteps(invocation: OperationEvent, completion: OperationEvent): void {
  const invokedSteps = toArray(invocation.value);
  const completedSteps = toArray(completion.value);
  const mismatchIndex = invokedSteps.findIndex((step, i) => {
    const [verb, key, value] = toArray(step);
    const [completedVerb, completedKey, completedValue] = toArray(completedSteps[i]);
    return (
      verb !== completedVerb ||
      key !== completedKey ||
      (verb !== 'read' && !jsonEquals(value, completedValue))
    );
  });
  if (mismatchIndex < 0 && invokedSteps.length === completedSteps.length) return;
  const formatStep = (step: Json | undefined) => (step === undefined ? 'nothing' : JSON.stringify(step));
  const index = mismatchIndex < 0 ? invokedSteps.length : mismatchIndex;
  throw new ParseError(
    completion.offset,
    `This answers another question than the one in line ${invocation.line}: ${formatStep(invokedSteps[index])} was asked, and ${formatStep(completedSteps[index])} came back. The client that recorded it may have a mistake.`,
  );
}

/** Clients put an error such as `:timed-out` in the place of a failure's value. */
function moveErrorFromValue(completion: OperationEvent): OperationEvent {
  const { type, value, error } = completion;
  const isError =
    type !== 'ok' && typeof value === 'string' && (value.startsWith(':') || classifyError(value) !== 'other');
  return isError ? { ...completion, value: undefined, error: error ?? value } : completion;
}

/** A query is invoked with nil, or with the shape of its answer, such as `[]` or `[x nil]`. */
const isPlaceholder = (value: Json | undefined): boolean =>
  isNil(value) || (typeof value === 'object' && (Object.values(value).at(-1) ?? null) === null);

/** Throws a ParseError if a completion doesn't match its invocation. */
function validateCompletion(invocation: OperationEvent, completion: OperationEvent): void {
  const { type, f, value, key } = completion;
  const refuse = (reason: string) => {
    throw new ParseError(completion.offset, reason);
  };
  if (value === ':timed-out') refuse(`A ${f} that timed out cannot be :ok.`);
  if (key !== undefined && invocation.key !== undefined && key !== invocation.key)
    refuse(`This ${f} ends on key ${key}, and began on key ${invocation.key} in line ${invocation.line}.`);
  if (f === 'txn')
    return type === 'ok' && value !== undefined ? validateSteps(invocation, completion) : undefined;
  // Unknown operation types are rejected later, with a clearer error. Some locks return a token.
  if (LOCK_TYPES.has(f) || !OPERATION_TYPES.has(f) || jsonEquals(value, invocation.value)) return;
  if (QUERY_TYPES.has(f) && type !== 'ok' && !isNil(value))
    refuse(
      `This ${f} did not succeed, but has the answer ${quote(value)}. Remove the answer, or record it as ok.`,
    );
  const isConsistent = QUERY_TYPES.has(f)
    ? type !== 'ok' || isPlaceholder(invocation.value)
    : isNil(value) || invocation.value === undefined;
  if (!isConsistent)
    refuse(
      `This ${f} ends with ${quote(value)}, and began with ${quote(invocation.value)} in line ${invocation.line}. Only a read or a removal returns another value, and it begins with nil.`,
    );
}

function toOperation(
  process: string,
  invocation: OperationEvent,
  completion: OperationEvent | null,
  policy: ReplyPolicy,
): InterpretedOperation {
  const { f, time: start, line } = invocation;
  const reply = completion && moveErrorFromValue(completion);
  if (reply) validateCompletion(invocation, reply);
  const key = invocation.key ?? reply?.key;
  const argument = invocation.value === undefined ? reply?.value : invocation.value;
  const { fields, ambiguity } = interpretReply(f, argument, reply, policy);
  const end = reply && fields.outcome !== 'unknown' ? reply.time : null;
  const operation: HistoryOperation = {
    process,
    ...(key === undefined ? {} : { key }),
    ...fields,
    start,
    end,
    line,
  };
  return { operation, ambiguity, getOffset: () => invocation.offset };
}

/** Returns true for a history without invocations, which Elle accepts. */
export const hasOnlyCompletions = (events: readonly OperationEvent[]): boolean =>
  events.every(({ type }) => type !== 'invoke');

/**
 * Inserts an invocation before each completion.
 * @param mayOverlap If true, it gets the earliest possible time: when its process completed the previous
 * operation. Otherwise it gets the time of its completion.
 */
export function addInvocations(
  completions: readonly OperationEvent[],
  mayOverlap: boolean,
): readonly OperationEvent[] {
  const lastTimes = new Map<string, number>();
  return completions.flatMap((completion) => {
    const time = mayOverlap ? (lastTimes.get(completion.process) ?? 0) : completion.time;
    lastTimes.set(completion.process, completion.time);
    const value = QUERY_TYPES.has(completion.f) ? undefined : completion.value;
    return [{ ...completion, type: 'invoke', value, time }, completion];
  });
}

/**
 * Returns the operations in invocation order.
 * @throws {ParseError} If an event cannot be paired.
 */
export function pairEvents(
  events: readonly OperationEvent[],
  policy: ReplyPolicy,
): readonly InterpretedOperation[] {
  const openIndexByProcess = new Map<string, number>();
  const operations: InterpretedOperation[] = [];
  const invocations: OperationEvent[] = [];
  const incarnations = new Map<string, number>();
  const closeOperation = (process: string, completion: OperationEvent | null): void => {
    const index = openIndexByProcess.get(process) as number;
    const invocation = invocations[index] as OperationEvent;
    const incarnation = incarnations.get(process) ?? 1;
    const name = incarnation === 1 ? process : `${process}/${incarnation}`;
    const paired = toOperation(name, invocation, completion, policy);
    operations[index] = paired;
    if (paired.operation.outcome === 'unknown' && !READ_ONLY_TYPES.has(invocation.f))
      incarnations.set(process, incarnation + 1);
    openIndexByProcess.delete(process);
  };
  for (const event of events) {
    const { process, type, f } = event;
    const index = openIndexByProcess.get(process);
    if (type === 'invoke') {
      if (index !== undefined) closeOperation(process, null);
      if (invocations.length === MAX_OPERATIONS)
        throw new ParseError(event.offset, `More than ${MAX_OPERATIONS} operations.`);
      openIndexByProcess.set(process, invocations.length);
      invocations.push(event);
      continue;
    }
    const invocation = index === undefined ? undefined : invocations[index];
    if (!invocation)
      throw new ParseError(event.offset, `Process ${process} has begun no ${f} that could end here.`);
    if (invocation.f !== f) {
      throw new ParseError(
        event.offset,
        `This ends a ${f}, and process ${process} began a ${invocation.f} in line ${invocation.line}.`,
      );
    }
    closeOperation(process, event);
  }
  for (const process of [...openIndexByProcess.keys()]) closeOperation(process, null);
  return operations;
}
