/** Works out what a record's fields say about one call: who called what, how it ended, and with which value. */

import { jsonEquals } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { classifyError } from './classify-error';
import { isJsonObject } from './json-values';
import { getOperationType, LOCK_TYPES, normalizeWord, OPERATION_TYPES, QUERY_TYPES } from './operation-types';
import type { ParseOptions } from './parse-options';
import { createIgnoreChoice, quote, type RecordFields, type Refuse } from './record-fields';

/** An invocation or a completion, in Jepsen's terms. */
export interface Call {
  readonly process: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  readonly key?: string | undefined;
  /** The answer of a query, and otherwise the argument. Undefined if there is none. */
  readonly value: Json | undefined;
  /** Set if the reply was a "no", as in `"ok": false`, or an error without Jepsen's word that it had no effect. */
  readonly isRefused?: boolean;
  /** The error, as text. */
  readonly error?: string | undefined;
}

/** `error` doesn't say whether the operation took effect. */
type Status = 'ok' | 'fail' | 'info' | 'error';

const STATUS_WORDS: Readonly<Record<Status, RegExp>> = {
  ok: /^(?:ok|success|successful|succeeded|done|completed|committed|ack|acked|20[014])$/,
  fail: /^(?:fail|failed|failure|aborted|rejected|notfound|404|empty|mismatch)$/,
  info: /^(?:unknown|info|timeout|timedout|pending|indeterminate)$/,
  error: /^error$/,
};

function parseStatus(value: Json | undefined): Status | undefined {
  if (typeof value !== 'string' && typeof value !== 'number') return undefined;
  const word = normalizeWord(String(value));
  return (['ok', 'fail', 'info', 'error'] as const).find((status) => STATUS_WORDS[status].test(word));
}

export const isNil = (value: Json | undefined): value is null | undefined =>
  value === undefined || value === null;

/**
 * Recognizes an event of Jepsen's nemesis, which injects faults. A name alone doesn't make one: whatever gets
 * an answer from the object is a client.
 */
export function isNemesis(process: Json | undefined, phase: string | undefined, f = ''): boolean {
  if (typeof process !== 'string') return false;
  const isOperation = OPERATION_TYPES.has(getOperationType(f).type);
  if (/^:?nemesis/i.test(process)) return phase === 'info' || (f !== '' && !isOperation);
  return process.startsWith(':') && phase === 'info' && f !== '' && !isOperation;
}

/** Normalizes the steps of a transaction (`:r` to `read`, keys to strings). Other values are unchanged. */
export function normalizeValue(f: string, value: Json | undefined): Json | undefined {
  if (f !== 'txn' || !Array.isArray(value)) return value;
  return (value as readonly Json[]).map((step) => {
    if (!Array.isArray(step)) return step;
    const [verb = null, key = null, ...rest] = step as readonly Json[];
    const name = typeof key === 'number' ? String(key) : key;
    return [typeof verb === 'string' ? getOperationType(verb).type : verb, name, ...rest];
  });
}

/** Recognizes a list of steps such as `[:r :x 1]`. Elle's histories may omit `:f :txn`. */
const isTransaction = (value: Json | undefined): boolean =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((step) => Array.isArray(step) && /^:?(?:r|w|read|write|append)$/.test(String(step[0])));

/** Refuses a field. It offers to ignore only a key, because the others say what was asked or answered. */
type RefuseField = (field: keyof RecordFields['names'], reason: string) => never;

/** Returns the value, and what `result` says about the outcome, if that is what it holds. */
function readValue(f: string, { values, names }: RecordFields, refuseField: RefuseField) {
  const { argument, expected, next, result } = values;
  let { value } = values;
  if (!isNil(argument)) {
    if (QUERY_TYPES.has(f))
      refuseField('argument', `but a ${f} takes no argument. If it is the key, call it key.`);
    if (value !== undefined && !jsonEquals(value, argument))
      refuseField('argument', `but the value is ${quote(value)}.`);
    value = argument;
  }
  if (expected !== undefined || next !== undefined) {
    const field = expected === undefined ? 'next' : 'expected';
    if (f !== 'cas') refuseField(field, 'but only a cas has that field.');
    if (expected === undefined || (next === undefined) === (value === undefined))
      refuseField(field, 'but a cas needs "expected" and "new", or else "value": [expected, new].');
    value = [expected, next === undefined ? (value as Json) : next];
  } else if (f === 'cas' && isJsonObject(value) && Object.keys(value).length === 2) {
    const pair = [value.expected, value.old, value.from, value.new, value.to].filter(
      (item) => item !== undefined,
    );
    if (pair.length === 2 && 'new' in value !== 'to' in value) value = pair;
  }
  if (result === undefined) return { value };

  const status = typeof result === 'string' ? parseStatus(result) : undefined;
  if (QUERY_TYPES.has(f) || (f === 'txn' && Array.isArray(result))) {
    // Beside a null value, a word such as "pending" may be what the read found.
    if (status && value === null && !/^(?:ok|success|not.?found|empty)$/i.test(String(result)))
      refuseField('result', 'which may be the answer or the outcome. Call it value or outcome.');
    if (status && value !== undefined && value !== result) return { value, status };
    if (isNil(value) || jsonEquals(value, result)) return { value: result };
    return refuseField('result', `but ${quote(names.value)} is ${quote(value)}. Keep only the answer.`);
  }
  if (status) return { value, status };
  if (typeof result === 'boolean' && (result || f === 'cas' || f === 'acquire'))
    return { value, flag: result };
  const isEcho = (f === 'write' || f === 'put') && jsonEquals(value, result);
  if ((result === null && f !== 'cas' && f !== 'acquire') || isEcho || !OPERATION_TYPES.has(f))
    return { value };
  const rule =
    f === 'cas'
      ? 'The result of a cas is true or false.'
      : `The checker has no rule for what this ${f} returns. If it changed one value into another, record it as a cas from the old value to the new.`;
  return refuseField('result', `which can’t be checked. ${rule} If it failed, write "outcome": "failed".`);
}

/**
 * Reads a record. Without a phase, it is a completion.
 * @param previousF The operation that a completion without a name ends.
 * @throws {ParseError} Through `refuse`, if a field is missing, can't be used or contradicts another.
 */
export function readCall(
  fields: RecordFields,
  options: ParseOptions,
  refuse: Refuse,
  previousF?: string,
): Call {
  const { values, names } = fields;
  const refuseField: RefuseField = (field, reason) => {
    const name = names[field] as string;
    const choices = field === 'key' ? [createIgnoreChoice([name], options)] : [];
    return refuse(`${quote(name)} is ${quote(values[field])}, ${reason}`, name, choices);
  };
  const { process, phase = 'return', key } = values;
  if (typeof process !== 'string' && typeof process !== 'number')
    return refuse(
      'It names no process. Add "process", with the name or number of the client.',
      names.process,
    );
  const name =
    values.f ??
    (phase === 'invoke' ? undefined : previousF) ??
    (isTransaction(values.value) ? 'txn' : undefined);
  if (name === undefined) return refuse('It names no operation. Add "op", with a name such as "read".');
  const { type: f, defaultValue } = getOperationType(name);
  const read = readValue(f, fields, refuseField);
  let value = normalizeValue(
    f,
    read.value === undefined && values.f !== undefined ? defaultValue : read.value,
  );
  if (defaultValue === null && !isNil(value) && !Array.isArray(value))
    refuse(`A ${name} takes no value. If ${quote(value)} is the key, call it key.`, names.value);

  const stated = isNil(values.status) ? undefined : parseStatus(values.status);
  if (!isNil(values.status) && !stated) refuseField('status', 'but an outcome is ok, failed or unknown.');
  if (values.flag !== undefined && typeof values.flag !== 'boolean')
    refuseField('flag', 'but must be true or false.');
  const errorField = (['error', 'exception'] as const).find(
    (field) => !isNil(values[field]) && values[field] !== '' && values[field] !== false,
  );
  if (names.key !== 'key' && !isNil(key) && typeof key !== 'string' && typeof key !== 'number')
    refuseField('key', 'but a key is a name or a number.');
  const keyText = typeof key === 'object' ? JSON.stringify(key) : String(key);
  // One literal for every call, because spreads are slow on large files.
  const createCall = (type: Call['type'], error?: string, isRefused = false): Call => ({
    process: String(process),
    type,
    f,
    key: isNil(key) ? undefined : keyText,
    value,
    error,
    isRefused,
  });
  if (phase === 'invoke') {
    const reply = (['result', 'flag', 'status'] as const).find((field) => !isNil(values[field]));
    if (errorField || (reply && stated !== 'info'))
      refuseField(
        errorField ?? reply ?? 'status',
        'but an invocation has no reply yet. Move it to the completion.',
      );
    return createCall('invoke');
  }

  // These answer yes or no, so their "no" may come with a call that went well.
  const isQuestion = f === 'cas' || f === 'acquire';
  let flag = read.flag ?? (values.flag as boolean | undefined);
  if (isQuestion && typeof value === 'boolean' && flag !== !value) [flag, value] = [value, undefined];
  if (read.flag && values.flag === false) refuseField('flag', `but ${quote(names.result)} is true.`);
  if (flag === undefined && !stated && !read.status && !errorField)
    return createCall(phase === 'return' ? 'ok' : phase);
  const statuses = [phase === 'return' ? undefined : phase, stated, read.status, flag ? 'ok' : undefined];
  const [status, ...otherStatuses] = new Set(statuses.filter((each) => each !== undefined));
  const isRefused = flag === false;
  if (
    (otherStatuses.length > 0 && statuses.includes('ok')) ||
    (statuses.includes('fail') && statuses.includes('info')) ||
    (isRefused && status === 'ok' && !isQuestion)
  ) {
    const field =
      (['flag', 'status', 'result'] as const).find((each) => names[each] !== undefined) ?? 'value';
    refuseField(field, 'but another field says that it ended in another way.');
  }

  const statusError = [values.status, values.result].find(
    (word) => parseStatus(word) === 'fail' && classifyError(String(word)) !== 'other',
  );
  const error = errorField ? JSON.stringify(values[errorField]) : statusError?.toString();
  const errorKind = error === undefined ? undefined : classifyError(error);
  const complete = (type: Call['type']) =>
    createCall(type, error, isRefused || (error !== undefined && phase !== 'fail'));
  if (status === 'fail' || status === 'info') return complete(status);
  if (status === 'ok' && error !== undefined) {
    const isAnswer =
      f === 'cas'
        ? errorKind === 'mismatch'
        : QUERY_TYPES.has(f) && isNil(value) && (errorKind === 'missing-key' || errorKind === 'empty');
    if (!isAnswer)
      refuseField(
        errorField ?? 'status',
        'but the operation is recorded as ok. Record it as failed or unknown.',
      );
  }
  if (status === 'error' || error !== undefined) return complete(errorKind === 'timeout' ? 'info' : 'fail');
  return complete(isRefused && f !== 'cas' ? 'fail' : 'ok');
}

/** Refuses a lock's value in JSON. It may be the lock's name or a fencing token, and the checker would use neither. */
export function validateLockValue(
  { f, value, process }: Call,
  { names }: RecordFields,
  options: ParseOptions,
  refuse: Refuse,
): void {
  if (!LOCK_TYPES.has(f) || isNil(value) || Array.isArray(value) || String(value) === process) return;
  const name = (names.value ?? names.argument) as string;
  refuse(
    `${quote(name)} is ${quote(value)}, but a lock has no value. If it is the lock’s name, call it key.`,
    name,
    [createIgnoreChoice([name], options)],
  );
}
