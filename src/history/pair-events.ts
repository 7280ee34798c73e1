/**
 * Pairs each Jepsen `invoke` with the next event of its process. An operation without a definite outcome
 * stays open and may still take effect, so its process continues under a new name: 3, then 3/2.
 */

import { type HistoryOperation, jsonEquals } from '#/checkers';
import type { Json } from '#/sim';
import { MAX_OPERATIONS, ParseError } from './source-text';
import { OPERATION_TYPES } from './validate-history';

type EventType = 'invoke' | 'ok' | 'fail' | 'info';

export const eventTypes: readonly EventType[] = ['invoke', 'ok', 'fail', 'info'];

export interface HistoryEvent {
  readonly process: string;
  readonly type: EventType;
  readonly f: string;
  readonly key?: string;
  /** Undefined if the event has no value. */
  readonly value: Json | undefined;
  /** Set if a `fail` or `info` event gives an error. */
  readonly hasError?: true;
  /** Only the order of times matters. */
  readonly time: number;
  /** 1-based. */
  readonly line: number;
  /** The offset in the text. */
  readonly offset: number;
}

/** How a file format interprets ambiguous events. */
export interface Dialect {
  /** True if a completed read of nil means that the result is unknown. */
  readonly isNilUnknown: boolean;
  /** True if a failed compare-and-set means that the comparison failed, rather than that it never ran. */
  readonly isFailedCasMismatch: boolean;
}

/** Operations whose value is a result. */
const RESULT_TYPES = new Set(['read', 'get', 'dequeue', 'pop', 'length', 'txn']);
/** Operations that can be dropped if they have no result. */
const READ_ONLY_TYPES = new Set(['read', 'get', 'length']);
/** Operations whose value is ignored, since some locks return a token. */
const VALUELESS_TYPES = new Set(['acquire', 'release']);

interface PairedOperation {
  readonly operation: HistoryOperation;
  /** The offset of the invocation. */
  readonly offset: number;
  /** Set if the operation's meaning depends on the dialect. */
  readonly ambiguity?: 'nil' | 'cas';
}

const isNil = (value: Json | undefined): boolean => value === undefined || value === null;

function validateSteps(invocation: HistoryEvent, completion: HistoryEvent): void {
  const toArray = (value: Json | undefined) => (Array.isArray(value) ? (value as readonly Json[]) : []);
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

/** Throws a ParseError if a completion doesn't match its invocation. */
function validateCompletion(invocation: HistoryEvent, completion: HistoryEvent): void {
  const { f, value, key } = completion;
  if (value === ':timed-out') throw new ParseError(completion.offset, `A ${f} that timed out cannot be :ok.`);
  if (key !== undefined && invocation.key !== undefined && key !== invocation.key) {
    throw new ParseError(
      completion.offset,
      `This ${f} ends on key ${key}, and began on key ${invocation.key} in line ${invocation.line}.`,
    );
  }
  if (f === 'txn' && value !== undefined) return validateSteps(invocation, completion);
  // Unknown operation types are rejected later, by name.
  if (RESULT_TYPES.has(f) || VALUELESS_TYPES.has(f) || !OPERATION_TYPES.has(f) || isNil(value)) return;
  if (jsonEquals(value, invocation.value)) return;
  const [invokedText, completedText] = [invocation.value ?? null, value].map((v) => JSON.stringify(v));
  throw new ParseError(
    completion.offset,
    `This ${f} ends with ${completedText}, and began with ${invokedText} in line ${invocation.line}.`,
  );
}

function toOperation(
  process: string,
  invocation: HistoryEvent,
  completion: HistoryEvent | null,
  dialect: Dialect,
): Omit<PairedOperation, 'offset'> | null {
  const { f: type, time: start, line } = invocation;
  const key = invocation.key ?? completion?.key;
  const base = { process, type, ...(key === undefined ? {} : { key }), start, line };
  const argument = invocation.value === undefined ? {} : { value: invocation.value };
  if (!completion || completion.type === 'info') {
    if (READ_ONLY_TYPES.has(type)) return null;
    // An open operation has no result.
    const openValue = RESULT_TYPES.has(type) && type !== 'txn' ? {} : argument;
    return { operation: { ...base, ...openValue, end: null, outcome: 'unknown' } };
  }
  const { value, time: end } = completion;
  if (completion.type === 'fail') {
    if (READ_ONLY_TYPES.has(type)) return null;
    const isAmbiguousCas = type === 'cas' && !completion.hasError;
    const outcomeFields: Pick<HistoryOperation, 'outcome' | 'result'> =
      isAmbiguousCas && dialect.isFailedCasMismatch
        ? { outcome: 'ok', result: false }
        : { outcome: 'failed' };
    return {
      operation: { ...base, ...argument, ...outcomeFields, end },
      ...(isAmbiguousCas ? { ambiguity: 'cas' } : {}),
    };
  }
  validateCompletion(invocation, completion);
  const isIgnoredNil = READ_ONLY_TYPES.has(type) && value === null && dialect.isNilUnknown;
  const valueField = !RESULT_TYPES.has(type)
    ? argument
    : value === undefined || isIgnoredNil
      ? {}
      : { value };
  const resultField = type === 'cas' ? { result: true } : {};
  return {
    operation: { ...base, ...valueField, ...resultField, end, outcome: 'ok' },
    ...(isIgnoredNil ? { ambiguity: 'nil' } : {}),
  };
}

/**
 * Returns the operations in invocation order.
 * @throws {ParseError} If an event cannot be paired.
 */
export function pairEvents(events: readonly HistoryEvent[], dialect: Dialect): readonly PairedOperation[] {
  const open = new Map<string, number>();
  const operations: (PairedOperation | null)[] = [];
  const invocations: HistoryEvent[] = [];
  const incarnations = new Map<string, number>();
  const close = (process: string, completion: HistoryEvent | null): void => {
    const index = open.get(process) as number;
    const invocation = invocations[index] as HistoryEvent;
    const incarnation = incarnations.get(process) ?? 1;
    const name = incarnation === 1 ? process : `${process}/${incarnation}`;
    const paired = toOperation(name, invocation, completion, dialect);
    operations[index] = paired && { ...paired, offset: invocation.offset };
    if (paired?.operation.outcome === 'unknown') incarnations.set(process, incarnation + 1);
    open.delete(process);
  };
  for (const event of events) {
    const { process, type, f } = event;
    const index = open.get(process);
    if (type === 'invoke') {
      if (index !== undefined) close(process, null);
      if (invocations.length === MAX_OPERATIONS)
        throw new ParseError(event.offset, `More than ${MAX_OPERATIONS} operations.`);
      open.set(process, invocations.length);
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
    close(process, event);
  }
  for (const process of [...open.keys()]) close(process, null);
  return operations.filter((paired): paired is PairedOperation => paired !== null && paired !== undefined);
}
