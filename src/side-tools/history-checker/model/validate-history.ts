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
import type { Json } from '#/engine/sim';
import { capitalize, formatList } from '#/engine/text';
import { findUncheckedPart, findUnusedInitialKey } from './find-unchecked-part';
import { resolveInitialValues } from './initial-values';
import { isJsonObject } from './json-values';
import { OPERATION_TYPES, unifyTypes } from './operation-types';
import { ParseError } from './parse-error';
import type { ParseOptions, ParseRemark } from './parse-options';
import { quote } from './record-fields';

/** Locates a history's fields in the source text, for error positions. */
interface HistoryOffsets {
  readonly initial: () => number;
  readonly operation: (index: number, member?: 'type' | 'value') => number;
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

/** What the file declares about the history. */
export interface Declarations {
  readonly name: string;
  readonly object?: ObjectName | undefined;
  readonly initial?: Json | undefined;
  readonly replicas?: History['replicas'] | undefined;
  /** True for a file as Faultline writes it. It may hold an unfinished drawing, which must open again. */
  readonly isExport?: boolean;
}

/** Rewrites a lock as a register that holds its owner, or nothing while it is free. */
function trackLockOwner({ result, ...op }: HistoryOperation): HistoryOperation {
  // A process that continues after a timeout, such as 3/2, still holds what 3 held.
  const owner = `held by ${op.process.replace(/\/\d+$/, '')}`;
  const value = op.type === 'acquire' ? [null, owner] : [owner, null];
  const isRefused = op.outcome === 'failed' && result === false;
  return { ...op, type: 'cas', value, result: !isRefused, outcome: isRefused ? 'ok' : op.outcome };
}

const LOCK_OWNER_REMARK = {
  text: 'The lock is checked as a register that names its holder, or holds nothing while it is free.',
};

/** Detects a key-value store that returns "" instead of null for a missing key. */
function hasEmptyStringDefault({ operations }: History, object: ObjectName): boolean {
  const results = operations.filter((op) => op.type === 'get' && isOk(op)).map((op) => op.value);
  return object === 'kv' && results.includes('') && !results.includes(null);
}

function describeIgnored({ ignore = [] }: ParseOptions): ParseRemark[] {
  if (ignore.length === 0) return [];
  const text = `As you asked, the check ignores ${formatList(ignore.map(quote))}. If that holds a key, a time, an outcome or an answer, the verdict may be wrong.`;
  return [{ text, isWarning: true }];
}

/**
 * Resolves the object type and the initial value, and validates the history against them.
 * @throws {ParseError}
 */
export function validateHistory(
  operations: readonly HistoryOperation[],
  declared: Declarations,
  options: ParseOptions,
  offsets: HistoryOffsets,
  readerRemarks: readonly ParseRemark[] = [],
): ParsedHistory {
  const remarks = [...describeIgnored(options), ...readerRemarks];
  const { name, replicas } = declared;
  const history: History = {
    name,
    initial: declared.initial ?? null,
    operations: unifyTypes(operations),
    ...(replicas && { replicas }),
  };
  const object = options.object ?? declared.object ?? inferObject(history, offsets);
  const isEmptyStringDefault =
    options.initial === undefined && declared.initial === undefined && hasEmptyStringDefault(history, object);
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
  const unchecked = declared.isExport ? null : findUncheckedPart(resolved, object);
  if (unchecked) throw new ParseError(offsets.operation(unchecked.index), unchecked.reason);
  const unusedKey = declared.isExport ? undefined : findUnusedInitialKey(resolved);
  if (unusedKey !== undefined)
    throw new ParseError(
      offsets.initial(),
      `The initial value names the key ${quote(unusedKey)}, which no operation uses, and lacks one that they do use. Correct the name, or list every key.`,
    );
  if (object === 'mutex' && options.lock === 'strict') {
    if (initial !== null && initial !== false)
      throw new ParseError(offsets.initial(), 'To check who holds a lock, it must begin free.');
    const owned = { ...resolved, initial: null, operations: resolved.operations.map(trackLockOwner) };
    return {
      history: owned,
      object: 'cas-register',
      objectSource: 'operations',
      remarks: [...remarks, LOCK_OWNER_REMARK],
    };
  }
  const text = 'A key without a write is taken to hold an empty text, since reads found one.';
  const defaultSource = declared.object ? 'file' : 'operations';
  return {
    history: resolved,
    object,
    objectSource: options.object ? 'options' : defaultSource,
    remarks: isEmptyStringDefault ? [...remarks, { text }] : remarks,
  };
}
