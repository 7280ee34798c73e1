/**
 * Checks that a parsed history is well-formed, and infers its object: the data type, such as register or
 * queue. Consistency is left to the checkers.
 */

import {
  getSequentialObject,
  type History,
  type HistoryOperation,
  isOk,
  isOpen,
  type ObjectName,
  objectNames,
} from '#/engine/checkers';
import { capitalize, formatCount, formatList } from '#/engine/text';
import { resolveInitialValues } from './initial-values';
import { isJsonObject } from './json-values';
import { ParseError } from './parse-error';
import type { ParseOptions, ParseRemark } from './parse-options';

/** Locates a history's fields in the source text, for error positions. */
interface HistoryOffsets {
  readonly history: () => number;
  readonly initial: () => number;
  readonly operation: (index: number, member?: keyof HistoryOperation) => number;
}

/** Where the object type came from. `operations` means that it was inferred. */
type ObjectSource = 'options' | 'file' | 'operations';

export interface ParsedHistory {
  readonly history: History;
  readonly object: ObjectName;
  readonly objectSource: ObjectSource;
  /** The assumptions that the parser made. */
  readonly remarks: readonly ParseRemark[];
}

/** The operation types of all objects. */
export const OPERATION_TYPES: ReadonlySet<string> = new Set(
  objectNames.flatMap((name) => getSequentialObject(name).types),
);

/** Sets and counters have the same operations, so decide by their values. */
function inferSetOrCounter({ initial, operations }: History): ObjectName {
  const reads = operations.filter((op) => op.type === 'read' && op.outcome === 'ok').map((op) => op.value);
  const values = [...(isJsonObject(initial) ? Object.values(initial) : [initial]), ...reads].filter(
    (value) => value !== null && value !== undefined,
  );
  if (values.length > 0) return values.some((value) => Array.isArray(value)) ? 'set' : 'counter';
  const adds = operations.filter((op) => op.type === 'add');
  return adds.every((op) => Number.isSafeInteger(op.value)) ? 'counter' : 'set';
}

/** Returns the first data type in `objectNames` that supports all the operations. */
function inferObject(history: History, offsets: HistoryOffsets): ObjectName {
  let candidates: readonly ObjectName[] = objectNames;
  const types: string[] = [];
  for (const [index, { type }] of history.operations.entries()) {
    if (types.includes(type)) continue;
    types.push(type);
    candidates = candidates.filter((name) => getSequentialObject(name).types.includes(type));
    if (candidates.length > 0) continue;
    const reason = OPERATION_TYPES.has(type)
      ? `No object has the operations ${formatList(types)}.`
      : `No object has an operation ${JSON.stringify(type)}. There are: ${formatList([...OPERATION_TYPES])}.`;
    throw new ParseError(offsets.operation(index, 'type'), reason);
  }
  const first = candidates[0] ?? 'register';
  return first === 'set' ? inferSetOrCounter(history) : first;
}

function validateOperation(
  op: HistoryOperation,
  name: ObjectName,
  getOffset: (member?: 'type' | 'value') => number,
): void {
  const object = getSequentialObject(name);
  if (!object.types.includes(op.type)) {
    throw new ParseError(
      getOffset('type'),
      `A ${name} has no operation ${JSON.stringify(op.type)}, only ${formatList(object.types)}.`,
    );
  }
  // Failed operations are not validated.
  const error = op.outcome === 'failed' ? null : object.validateOperation(op);
  if (error !== null) throw new ParseError(getOffset('value'), `${capitalize(error)}.`);
}

/** Checks that each process runs one operation at a time. Open operations don't block their process. */
function validateProcesses(operations: readonly HistoryOperation[], offsets: HistoryOffsets): void {
  const order = operations.map((_, index) => index);
  const getStart = (index: number) => operations[index]?.start ?? 0;
  // With equal starts, a zero-length operation comes first.
  const getEnd = (index: number) => operations[index]?.end ?? Number.MAX_VALUE;
  order.sort((a, b) => getStart(a) - getStart(b) || getEnd(a) - getEnd(b) || a - b);
  const lastOperationByProcess = new Map<string, HistoryOperation>();
  for (const index of order) {
    const op = operations[index] as HistoryOperation;
    const previous = lastOperationByProcess.get(op.process);
    if (previous && previous.end !== null && op.start < previous.end) {
      const overlap = `${previous.type} from ${previous.start} to ${previous.end}, and ${op.type} from ${op.start}`;
      throw new ParseError(
        offsets.operation(index),
        `Process ${op.process} does two things at a time: ${overlap}. A process does one after another.`,
      );
    }
    if (!isOpen(op)) lastOperationByProcess.set(op.process, op);
  }
}

/** Warns about completed reads without a value, which match any state. */
export function getMissingResultWarnings(operations: readonly HistoryOperation[]): readonly ParseRemark[] {
  const count = operations.filter(
    (op) => (op.type === 'read' || op.type === 'get') && isOk(op) && op.value === undefined,
  ).length;
  const text = `${count} completed ${count === 1 ? 'read has no value, and was' : 'reads have no value, and were'} ignored.`;
  return count === 0 ? [] : [{ text, isWarning: true }];
}

/**
 * Counts the failures that the check leaves out. Reads get a warning, because their error may have been an answer.
 * @param droppedReadCount Reads without a result that are not among the operations.
 */
export function getLeftOutRemarks(
  operations: readonly HistoryOperation[],
  droppedReadCount = 0,
): readonly ParseRemark[] {
  const failed = operations.filter(({ outcome }) => outcome === 'failed');
  const updateCount = failed.filter(({ type }) => type !== 'read' && type !== 'get').length;
  const readCount = droppedReadCount + failed.length - updateCount;
  const remarks: ParseRemark[] = [];
  if (readCount > 0) {
    const text = `The check leaves out ${formatCount(readCount, 'read')} that failed or never returned.`;
    remarks.push({ text, isWarning: true });
  }
  if (updateCount > 0) {
    const text = `The check leaves out ${formatCount(updateCount, 'operation')} that failed and so had no effect.`;
    remarks.push({ text });
  }
  return remarks;
}

/** What the file declares about the history. */
interface Declarations {
  readonly object: ObjectName | null;
  readonly hasInitial: boolean;
}

/** Detects a key-value store that returns "" instead of null for a missing key. */
function hasEmptyStringDefault({ operations }: History, object: ObjectName): boolean {
  const results = operations.filter((op) => op.type === 'get' && isOk(op)).map((op) => op.value);
  return object === 'kv' && results.includes('') && !results.includes(null);
}

/**
 * Resolves the object type and the initial value, and validates the history against them.
 * @throws {ParseError}
 */
export function validateHistory(
  history: History,
  declared: Declarations,
  options: ParseOptions,
  offsets: HistoryOffsets,
  remarks: readonly ParseRemark[] = [],
): ParsedHistory {
  const object = options.object ?? declared.object ?? inferObject(history, offsets);
  const isEmptyStringDefault =
    options.initial === undefined && !declared.hasInitial && hasEmptyStringDefault(history, object);
  const defaultInitial = isEmptyStringDefault ? '' : history.initial;
  const initial = options.initial === undefined ? defaultInitial : options.initial;
  const resolved = { ...history, initial };
  const { initial: sharedInitial, initialByKey } = resolveInitialValues(resolved, object);
  for (const value of [sharedInitial, ...(initialByKey?.values() ?? [])]) {
    const initialError = getSequentialObject(object).validateInitial(value);
    if (initialError !== null) throw new ParseError(offsets.initial(), `A ${object} ${initialError}.`);
  }
  resolved.operations.forEach((op, index) => {
    validateOperation(op, object, (member) => offsets.operation(index, member));
  });
  validateProcesses(resolved.operations, offsets);
  const text = 'A key without a write is taken to hold an empty text, since reads found one.';
  const defaultSource = declared.object ? 'file' : 'operations';
  return {
    history: resolved,
    object,
    objectSource: options.object ? 'options' : defaultSource,
    remarks: isEmptyStringDefault ? [...remarks, { text }] : remarks,
  };
}
