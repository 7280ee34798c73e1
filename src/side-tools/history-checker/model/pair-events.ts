/**
 * Pairs each Jepsen `invoke` with the next event of its process. An operation without a definite outcome
 * stays open and may still take effect, so its process continues under a new name: 3, then 3/2.
 */

import { type HistoryOperation, jsonEquals } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { toArray } from './json-values';
import { MAX_OPERATIONS, ParseError } from './parse-error';
import { OPERATION_TYPES } from './validate-history';

type EventType = 'invoke' | 'ok' | 'fail' | 'info';

export const eventTypes: readonly EventType[] = ['invoke', 'ok', 'fail', 'info'];

export interface OperationEvent {
  readonly process: string;
  readonly type: EventType;
  readonly f: string;
  readonly key?: string;
  /** Undefined if the event has no value. */
  readonly value: Json | undefined;
  /** The error of a `fail` or `info` event, as text. */
  readonly error?: string;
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
  /**
   * The kinds of compare-and-set failure that are interpreted as "the value didn't match". All others mean
   * that the operation had no effect.
   */
  readonly casMismatches: readonly CasFailure[];
}

/**
 * Classifies a failed compare-and-set by its error. Errors such as timeouts, which show that the comparison
 * never ran, have no class.
 */
export const casFailures = ['mismatch-error', 'no-error', 'unrecognized-error'] as const;
export type CasFailure = (typeof casFailures)[number];

/** 22 is Maelstrom's code for a failed precondition. */
const MISMATCH_ERROR = /precondition.?failed|(?:value|cas|compare).?mismatch|^\W*(?:code\W*)?22\b/i;
const UNAVAILABLE_ERROR = /unavailable|timed?.?out|leader|connect|unreachable|quorum/i;

function classifyCasFailure(error: string | undefined): CasFailure | null {
  if (error === undefined) return 'no-error';
  if (MISMATCH_ERROR.test(error)) return 'mismatch-error';
  return UNAVAILABLE_ERROR.test(error) ? null : 'unrecognized-error';
}

/** Returns the type of read that a failure amounts to, or null if it doesn't say that its key is missing. */
export type MissingKeyReader = (failure: OperationEvent) => string | null;

/** Operations whose `value` is their result rather than their argument. */
const RESULT_TYPES = new Set(['read', 'get', 'dequeue', 'pop', 'length', 'txn']);
/** Operations that can be dropped if they have no result. */
const READ_ONLY_TYPES = new Set(['read', 'get', 'length']);
/** Operations whose value is ignored, since some locks return a token. */
const VALUELESS_TYPES = new Set(['acquire', 'release']);

export type Ambiguity = 'nil' | 'missing-key' | CasFailure;

interface PairedOperation {
  readonly operation: HistoryOperation;
  /** The offset of the invocation. */
  readonly offset: number;
  /** Set if the operation's meaning depends on the dialect. */
  readonly ambiguity?: Ambiguity;
}

const isNil = (value: Json | undefined): boolean => value === undefined || value === null;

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

/** Throws a ParseError if a completion doesn't match its invocation. */
function validateCompletion(invocation: OperationEvent, completion: OperationEvent): void {
  const { f, value, key } = completion;
  if (value === ':timed-out') throw new ParseError(completion.offset, `A ${f} that timed out cannot be :ok.`);
  if (key !== undefined && invocation.key !== undefined && key !== invocation.key) {
    throw new ParseError(
      completion.offset,
      `This ${f} ends on key ${key}, and began on key ${invocation.key} in line ${invocation.line}.`,
    );
  }
  if (f === 'txn' && value !== undefined) return validateSteps(invocation, completion);
  // Unknown operation types are rejected later, with a clearer error.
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
  invocation: OperationEvent,
  completion: OperationEvent | null,
  dialect: Dialect,
  readMissingKey: MissingKeyReader,
): Omit<PairedOperation, 'offset'> | null {
  const { f: type, time: start, line } = invocation;
  const key = invocation.key ?? completion?.key;
  const commonFields = { process, type, ...(key === undefined ? {} : { key }), start, line };
  const argumentField = invocation.value === undefined ? {} : { value: invocation.value };
  if (!completion || completion.type === 'info') {
    if (READ_ONLY_TYPES.has(type)) return null;
    // An operation that never completed has no result.
    const openValue = RESULT_TYPES.has(type) && type !== 'txn' ? {} : argumentField;
    return { operation: { ...commonFields, ...openValue, end: null, outcome: 'unknown' } };
  }
  const { value, time: end } = completion;
  if (completion.type === 'fail') {
    const readType = readMissingKey(completion);
    if (readType !== null) {
      return {
        operation: { ...commonFields, type: readType, value: null, end, outcome: 'ok' },
        ambiguity: 'missing-key',
      };
    }
    if (READ_ONLY_TYPES.has(type)) return null;
    const casFailure = type === 'cas' ? classifyCasFailure(completion.error) : null;
    const outcomeFields: Pick<HistoryOperation, 'outcome' | 'result'> =
      casFailure && dialect.casMismatches.includes(casFailure)
        ? { outcome: 'ok', result: false }
        : { outcome: 'failed' };
    return {
      operation: { ...commonFields, ...argumentField, ...outcomeFields, end },
      ...(casFailure ? { ambiguity: casFailure } : {}),
    };
  }
  validateCompletion(invocation, completion);
  const isIgnoredNil = READ_ONLY_TYPES.has(type) && value === null && dialect.isNilUnknown;
  const returnedField = value === undefined || isIgnoredNil ? {} : { value };
  const valueField = RESULT_TYPES.has(type) ? returnedField : argumentField;
  const resultField = type === 'cas' ? { result: true } : {};
  return {
    operation: { ...commonFields, ...valueField, ...resultField, end, outcome: 'ok' },
    ...(isIgnoredNil ? { ambiguity: 'nil' } : {}),
  };
}

/** Returns true for a history without invocations, which Elle accepts. */
export const hasOnlyCompletions = (events: readonly OperationEvent[]): boolean =>
  events.every(({ type }) => type !== 'invoke') && events.some(({ value }) => value !== undefined);

/**
 * Inserts an invocation before each completion, at the earliest possible time: when its process completed the
 * previous operation. A later time could imply an order that didn't exist, and cause a false violation.
 */
export function addInvocations(completions: readonly OperationEvent[]): readonly OperationEvent[] {
  const lastTimes = new Map<string, number>();
  return completions.flatMap((completion) => {
    const time = lastTimes.get(completion.process) ?? 0;
    lastTimes.set(completion.process, completion.time);
    return [{ ...completion, type: 'invoke', time }, completion];
  });
}

/**
 * Returns the operations in invocation order, and the number of reads that were dropped for lack of a result.
 * @throws {ParseError} If an event cannot be paired.
 */
export function pairEvents(
  events: readonly OperationEvent[],
  dialect: Dialect,
  readMissingKey: MissingKeyReader,
): { readonly paired: readonly PairedOperation[]; readonly droppedReadCount: number } {
  const openIndexByProcess = new Map<string, number>();
  const operations: (PairedOperation | null)[] = [];
  const invocations: OperationEvent[] = [];
  const incarnations = new Map<string, number>();
  const closeOperation = (process: string, completion: OperationEvent | null): void => {
    const index = openIndexByProcess.get(process) as number;
    const invocation = invocations[index] as OperationEvent;
    const incarnation = incarnations.get(process) ?? 1;
    const name = incarnation === 1 ? process : `${process}/${incarnation}`;
    const paired = toOperation(name, invocation, completion, dialect, readMissingKey);
    operations[index] = paired && { ...paired, offset: invocation.offset };
    if (paired?.operation.outcome === 'unknown') incarnations.set(process, incarnation + 1);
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
  const paired = operations.filter((operation) => operation !== null);
  return { paired, droppedReadCount: invocations.length - paired.length };
}
