/**
 * Explains counterexamples for registers, multi-registers and key-value stores. Each function returns null if
 * its pattern doesn't match.
 */

import type { Json } from '#/engine/sim';
import { canonicalJson } from '#/engine/sim';
import { formatList } from '#/engine/text';
import {
  formatOperation,
  formatPastPerfect,
  formatQuotedValue,
  type Op,
  precedes,
} from '../format-operation';
import { hasResult, jsonEquals } from '../object-specs';
import { isOk } from '../operation-history';

/** An operation with the values it read and wrote, as canonical JSON; null where it did not. */
interface Access {
  readonly op: Op;
  readonly readValue: string | null;
  readonly writtenValue: string | null;
}

function toAccess(op: Op): Access {
  if (op.type === 'write' || op.type === 'put')
    return { op, readValue: null, writtenValue: canonicalJson(op.value ?? null) };
  if (op.type !== 'cas')
    return { op, readValue: hasResult(op) ? canonicalJson(op.value ?? null) : null, writtenValue: null };
  const [expected, next] = op.value as readonly [Json, Json];
  if (isOk(op) && op.result === false) return { op, readValue: null, writtenValue: null };
  return {
    op,
    readValue: isOk(op) ? canonicalJson(expected) : null,
    writtenValue: jsonEquals(expected, next) ? null : canonicalJson(next),
  };
}

/** Projects a transaction onto one key: what it read before writing there, and what it wrote last. */
function toKeyAccess(op: Op, key: string): Access {
  let [readValue, writtenValue]: (string | null)[] = [null, null];
  for (const [verb, stepKey, value] of op.value as readonly (readonly [string, string, Json])[]) {
    if (stepKey !== key) continue;
    if (verb === 'write') writtenValue = canonicalJson(value);
    else if (writtenValue === null && hasResult(op) && value !== undefined) readValue = canonicalJson(value);
  }
  return { op, readValue: readValue ?? null, writtenValue: writtenValue ?? null };
}

class RegisterAccesses {
  readonly accesses: readonly Access[];
  readonly reads: readonly Access[];
  readonly initial: string;

  constructor(accesses: readonly Access[], initial: Json) {
    this.accesses = accesses;
    this.reads = this.accesses.filter(({ readValue }) => readValue !== null);
    this.initial = canonicalJson(initial);
  }

  getWriters(value: string | null): Op[] {
    return this.accesses
      .filter(({ writtenValue }) => writtenValue !== null && writtenValue === value)
      .map(({ op }) => op);
  }

  /** Returns how many times a value can have been stored, counting the initial value. */
  countStores(value: string): number {
    return this.getWriters(value).length + (value === this.initial ? 1 : 0);
  }
}

const formatCanonical = (key: string): string => formatQuotedValue(JSON.parse(key) as Json);

/** Matches a read of a value that was written only later, or never. */
function explainUnwrittenRead(register: RegisterAccesses): string | null {
  for (const { op, readValue } of register.reads) {
    if (readValue === null || readValue === register.initial) continue;
    const writers = register.getWriters(readValue).filter((writer) => writer !== op);
    if (writers.length === 0)
      return `${formatOperation(op)}, but nobody had put ${formatCanonical(readValue)} there.`;
    const first = writers.reduce((a, other) => (other.start < a.start ? other : a));
    if (writers.every((writer) => precedes(op, writer))) {
      return `${formatOperation(op)}, before it was there: ${formatOperation(first)}.`;
    }
  }
  return null;
}

/** Matches a read of a value that had certainly been overwritten. */
function explainStaleRead(register: RegisterAccesses): string | null {
  for (const { op, readValue } of register.reads) {
    for (const { op: newerWrite, writtenValue } of register.accesses) {
      if (
        readValue === null ||
        writtenValue === null ||
        writtenValue === readValue ||
        newerWrite === op ||
        !precedes(newerWrite, op)
      )
        continue;
      const writers = register.getWriters(readValue).filter((writer) => writer !== op);
      if (!writers.every((writer) => precedes(writer, newerWrite))) continue;
      const last = writers.at(-1);
      const olderValueNote = last
        ? `; ${formatCanonical(readValue)} was older (${formatOperation(last)})`
        : '';
      return `${formatOperation(op)}, although ${formatPastPerfect(newerWrite, op)}${olderValueNote}.`;
    }
  }
  return null;
}

/** Matches a read of a newer value followed by a read of an older one. */
function explainReadInversion(register: RegisterAccesses): string | null {
  for (const { op: first, readValue: newerValue } of register.reads) {
    for (const { op: second, readValue: olderValue } of register.reads) {
      if (newerValue === null || olderValue === null || newerValue === olderValue || !precedes(first, second))
        continue;
      const writers = register.getWriters(newerValue);
      if (newerValue === register.initial || writers.length === 0) continue;
      if (!register.getWriters(olderValue).every((a) => writers.every((other) => precedes(a, other))))
        continue;
      return `${formatOperation(second)}, after ${formatPastPerfect(first, second, ' already')}; ${formatCanonical(newerValue)} was written later than ${formatCanonical(olderValue)}.`;
    }
  }
  return null;
}

/** Matches a value that compare-and-sets replaced more often than it was stored. */
function explainDoubleCas(register: RegisterAccesses): string | null {
  for (const { readValue } of register.reads) {
    if (readValue === null) continue;
    const replacingOps = register.reads.filter(
      (access) =>
        access.readValue === readValue && access.writtenValue !== null && access.writtenValue !== readValue,
    );
    const storeCount = register.countStores(readValue);
    if (replacingOps.length <= storeCount || storeCount === 0) continue;
    const frequency = storeCount === 1 ? 'only once' : `only ${storeCount} times`;
    return `${formatList(replacingOps.map(({ op }) => formatOperation(op)))}, but ${formatCanonical(readValue)} was there ${frequency} in that time.`;
  }
  return null;
}

/** Returns evidence that value `a` preceded value `b`, or null. Both must have been stored only once. */
function findOrderEvidence(register: RegisterAccesses, a: string, b: string): string | null {
  const [writeOfA] = register.getWriters(a);
  const [writeOfB] = register.getWriters(b);
  if (writeOfB === undefined) return null;
  if (writeOfA === undefined) return 'it was there to begin with';
  if (precedes(writeOfA, writeOfB)) return `${formatOperation(writeOfA)} and ${formatOperation(writeOfB)}`;
  for (const { op, readValue, writtenValue } of register.reads) {
    if (readValue === a && writtenValue === b) return formatOperation(op);
    if (readValue === a && precedes(op, writeOfB))
      return `${formatOperation(op)}, and only then ${formatOperation(writeOfB)}`;
    if (readValue === b && precedes(writeOfA, op))
      return `${formatOperation(op)}, when ${formatOperation(writeOfA)} was done`;
    const next = register.reads.find((access) => access.readValue === b && precedes(op, access.op));
    if (readValue === a && next) return `${formatOperation(op)} and then ${formatOperation(next.op)}`;
  }
  return null;
}

function explainOrderCycle(register: RegisterAccesses): string | null {
  const values = [
    ...new Set(register.accesses.flatMap(({ readValue, writtenValue }) => [readValue, writtenValue])),
  ];
  for (const a of values) {
    for (const b of values) {
      if (a === null || b === null || a >= b) continue;
      if (register.countStores(a) !== 1 || register.countStores(b) !== 1) continue;
      const [forward, backward] = [findOrderEvidence(register, a, b), findOrderEvidence(register, b, a)];
      if (forward === null || backward === null) continue;
      const [textA, textB] = [formatCanonical(a), formatCanonical(b)];
      return `${textA} must have come before ${textB}, since ${forward}, but also ${textB} before ${textA}, since ${backward}; each was there only once in that time.`;
    }
  }
  return null;
}

/** Matches a compare-and-set that failed although the register held the expected value throughout. */
function explainFailedCas(register: RegisterAccesses): string | null {
  for (const { op } of register.accesses) {
    if (op.type !== 'cas' || !isOk(op) || op.result !== false) continue;
    const expected = canonicalJson((op.value as readonly Json[])[0] ?? null);
    const others = register.accesses.filter(
      (access) => access.writtenValue !== null && access.writtenValue !== expected,
    );
    const expectedWrite = register.getWriters(expected).find((writer) => precedes(writer, op));
    const isUndisturbed =
      expectedWrite && others.every((other) => precedes(op, other.op) || precedes(other.op, expectedWrite));
    if (expectedWrite && isUndisturbed)
      return `${formatOperation(op)}, although ${formatPastPerfect(expectedWrite, op)} and nothing else had come since.`;
    if (expected === register.initial && others.every((other) => precedes(op, other.op))) {
      return `${formatOperation(op)}, although ${formatCanonical(expected)} was there from the beginning.`;
    }
  }
  return null;
}

const explainAccesses = (register: RegisterAccesses): string | null =>
  explainUnwrittenRead(register) ??
  explainStaleRead(register) ??
  explainReadInversion(register) ??
  explainDoubleCas(register) ??
  explainFailedCas(register) ??
  explainOrderCycle(register);

export const explainRegister = (ops: readonly Op[], initial: Json): string | null =>
  explainAccesses(new RegisterAccesses(ops.map(toAccess), initial));

/** Looks for an anomaly in each register separately. */
export function explainMultiRegister(ops: readonly Op[], initial: Json): string | null {
  const keys = new Set(
    ops.flatMap((op) => (op.value as readonly (readonly [string, string])[]).map(([, key]) => key)),
  );
  const initialValues = (initial ?? {}) as { readonly [key: string]: Json };
  for (const key of keys) {
    const register = new RegisterAccesses(
      ops.map((op) => toKeyAccess(op, key)),
      initialValues[key] ?? null,
    );
    const reason = explainAccesses(register);
    if (reason !== null) return reason;
  }
  return null;
}

/** Matches a get that lacks an earlier put or append, with no other put in between. */
function explainLostUpdate(ops: readonly Op[]): string | null {
  const puts = ops.filter((op) => op.type === 'put');
  for (const get of ops) {
    if (get.type !== 'get' || !hasResult(get)) continue;
    const text = typeof get.value === 'string' ? get.value : '';
    for (const lostWrite of ops) {
      if (lostWrite.type === 'get' || !precedes(lostWrite, get)) continue;
      const fragment = String(lostWrite.value);
      if (lostWrite.type === 'put' ? text.startsWith(fragment) : text.includes(fragment)) continue;
      const others = puts.filter((put) => put !== lostWrite);
      if (others.every((put) => precedes(put, lostWrite) || precedes(get, put)))
        return `${formatOperation(get)}, although ${formatPastPerfect(lostWrite, get)}.`;
    }
  }
  return null;
}

export const explainKv = (ops: readonly Op[], initial: Json): string | null =>
  ops.some((op) => op.type === 'append') ? explainLostUpdate(ops) : explainRegister(ops, initial);
