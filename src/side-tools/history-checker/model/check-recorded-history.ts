/** Checks user-supplied histories, and adds hints for common recording mistakes. */

import {
  type CheckOptions,
  type CheckResult,
  checkHistory,
  findHistoryError,
  getInitialValue,
  getSequentialObject,
  type History,
  type HistoryOperation,
  isOk,
  jsonEquals,
  type ModelName,
  modelNames,
  type ObjectName,
} from '#/engine/checkers';
import { describeIsolation } from './describe-isolation';
import { findUncheckedPart } from './find-unchecked-part';
import { resolveInitialValues } from './initial-values';
import { isJsonObject, toArray } from './json-values';
import { findImpossibleRead, getReadValues, getWrittenValues } from './observed-values';
import { suggestInitialValue } from './suggest-initial-value';

/** The step budget of each extra check that is run only to produce a hint. */
const MAX_HINT_STEPS = 100_000;

function formatProcessAndLine({ process, line }: HistoryOperation): string {
  const name = /^\d+$/.test(process) ? `process ${process}` : process;
  return line === undefined ? name : `${name}, line ${line}`;
}

/** Returns the values that a read of the key can observe without any write. */
function getInitialContents(history: History, object: ObjectName, key: string | undefined) {
  const initial = getInitialValue(history, key);
  if (object === 'multi-register') return isJsonObject(initial) && key !== undefined ? [initial[key]] : [];
  return ['set', 'queue', 'stack'].includes(object) ? toArray(initial) : [initial];
}

const PRAM_GUARANTEES = ['read-your-writes', 'monotonic-reads', 'monotonic-writes'] as const;

/** Textbooks equate these models with session guarantees, which holds only if one execution meets them all. */
const GUARANTEES_BY_MODEL: Partial<Record<ModelName, readonly ModelName[]>> = {
  pram: PRAM_GUARANTEES,
  causal: [...PRAM_GUARANTEES, 'writes-follow-reads'],
};

const CHECKED_ALONE =
  'Its session guarantees still hold, because each is checked alone, and may explain the reads in a different way.';

const FAILS_TOGETHER =
  'But it holds only when checked alone: no single explanation of the reads keeps all session guarantees, so a textbook may call it violated.';

const TIMEOUT_ADVICE =
  'If it timed out, it may have happened: record it as unknown, which is :info in a Jepsen history.';

/** Explains a read of a value whose writes are all recorded as failed. Returns null if there is none. */
function explainReadOfFailedWrite(
  history: History,
  object: ObjectName,
  counterexample: readonly number[],
): string | null {
  const { operations } = history;
  for (const index of counterexample) {
    const op = operations[index] as HistoryOperation;
    for (const { key, value } of getReadValues(op, object)) {
      if (value === null || getInitialContents(history, object, key).some((item) => jsonEquals(item, value)))
        continue;
      const writers = operations.filter((other) =>
        getWrittenValues(other).some((written) => written.key === key && jsonEquals(written.value, value)),
      );
      const [failedWrite, ...otherWriters] = writers;
      if (!failedWrite || writers.some(({ outcome }) => outcome !== 'failed')) continue;
      const valueText = JSON.stringify(value);
      const writeNoun = ['cas', 'txn', 'put'].includes(failedWrite.type) ? 'write' : failedWrite.type;
      const subject =
        otherWriters.length === 0
          ? `the only ${writeNoun} of ${valueText}`
          : `every ${writeNoun} of ${valueText}`;
      const readVerb = ['dequeue', 'pop'].includes(op.type) ? 'taken out' : 'read';
      return `${valueText} was ${readVerb} (${formatProcessAndLine(op)}), but ${subject} is recorded as failed (${formatProcessAndLine(failedWrite)}). ${TIMEOUT_ADVICE}`;
    }
  }
  return null;
}

/** Explains a read that has a written value in another form, as a text or inside an object. Otherwise returns null. */
function explainOtherForm({ operations }: History, object: ObjectName, counterexample: readonly number[]) {
  const written = operations.flatMap(getWrittenValues).map(({ value }) => value);
  const reads = counterexample.flatMap((index) =>
    getReadValues(operations[index] as HistoryOperation, object),
  );
  for (const { value } of reads) {
    if (written.some((other) => jsonEquals(other, value))) continue;
    const parts = (isJsonObject(value) ? Object.values(value) : [value]).filter(
      (part) => typeof part !== 'object',
    );
    const similar = written.find(
      (other) => typeof other !== 'object' && parts.map(String).includes(String(other)),
    );
    if (similar !== undefined)
      return `If ${JSON.stringify(value)} stands for the written value ${JSON.stringify(similar)}, record both in the same form, and check again.`;
  }
  return null;
}

/** Reports a read of a counter or set that every model forbids. Returns null if there is none. */
function checkImpossibleRead(history: History, object: ObjectName): CheckResult | null {
  const index = findImpossibleRead(history, object);
  const read = history.operations[index];
  if (!read || findHistoryError(history, getSequentialObject(object)) !== null) return null;
  const failedAdd = history.operations.find(
    ({ type, key, outcome }) => type === 'add' && key === read.key && outcome === 'failed',
  );
  const keyText = read.key === undefined ? '' : ` from ${read.key}`;
  const failureText =
    object === 'counter' && failedAdd
      ? ` An add of ${JSON.stringify(failedAdd.value ?? null)} is recorded as failed (${formatProcessAndLine(failedAdd)}). ${TIMEOUT_ADVICE}`
      : '';
  const reason = `${JSON.stringify(read.value)} was read${keyText} (${formatProcessAndLine(read)}), but no combination of the adds that may have happened gives that. No consistency model allows this.${failureText}`;
  return { verdict: 'violated', reason, operations: [index], steps: 0 };
}

/** Hints for objects that are often replicated without coordination. */
const eventualConsistencyHints: Partial<Readonly<Record<ObjectName, string>>> = {
  set: 'A set that is only eventually consistent may do this.',
  counter: 'A counter that is only eventually consistent may do this.',
};

/** Returns why an "ok" would claim more than was checked, or null. Drawings and links don't pass a parser. */
function explainUntested(history: History, object: ObjectName, model: ModelName): string | null {
  if (model === 'convergent')
    return Object.keys(history.replicas ?? {}).length < 2
      ? 'There is only one replica, so nothing was compared.'
      : null;
  if (!history.operations.some(isOk)) return 'No operation came back with an answer, so nothing was tested.';
  return findUncheckedPart(history, object)?.reason ?? null;
}

/**
 * Like `checkHistory`, but accepts an initial value per key, returns `unknown` instead of an "ok" that didn't
 * test every answer, and explains violations that may stem from the recording: a write wrongly marked as failed,
 * or a missing initial value.
 */
export function checkRecordedHistory(
  recordedHistory: History,
  object: ObjectName,
  model: ModelName,
  options: CheckOptions = {},
): CheckResult {
  const history = resolveInitialValues(recordedHistory, object);
  const impossibleRead =
    model === 'linearizable' || model === 'sequential' ? checkImpossibleRead(history, object) : null;
  const checkResult = impossibleRead ?? checkHistory(history, object, model, options);
  const { verdict, reason, operations } = checkResult;
  const doubt = verdict === 'ok' ? explainUntested(history, object, model) : null;
  if (doubt !== null) return { verdict: 'unknown', reason: doubt, operations: [], steps: checkResult.steps };
  const steps = Math.min(MAX_HINT_STEPS, options.budget?.steps ?? MAX_HINT_STEPS);
  const hintOptions = { budget: { ...options.budget, steps } };
  const getVerdict = (other: ModelName) => checkHistory(history, object, other, hintOptions).verdict;
  const holds = (other: ModelName) => getVerdict(other) === 'ok';
  if (verdict === 'ok') {
    const failsTogether = modelNames.some((whole) => {
      const guarantees = GUARANTEES_BY_MODEL[whole] ?? [];
      return guarantees.includes(model) && getVerdict(whole) === 'violated' && guarantees.every(holds);
    });
    return failsTogether ? { ...checkResult, reason: `${reason} ${FAILS_TOGETHER}` } : checkResult;
  }
  if (verdict !== 'violated' || model === 'convergent') return checkResult;

  const failedWriteReason = explainReadOfFailedWrite(history, object, operations);
  const initialHint = suggestInitialValue(history, object, model, operations, hintOptions);
  const sentences = [failedWriteReason ?? reason];
  if (failedWriteReason === null && impossibleRead === null) {
    const weakerModelHint =
      object === 'multi-register'
        ? describeIsolation(history, options, hintOptions)
        : eventualConsistencyHints[object];
    if (weakerModelHint) sentences.push(weakerModelHint);
  }
  if (GUARANTEES_BY_MODEL[model]?.every(holds)) sentences.push(CHECKED_ALONE);
  const recordingHint = explainOtherForm(history, object, operations) ?? initialHint;
  if (recordingHint !== null) sentences.push(recordingHint);
  return { ...checkResult, reason: sentences.join(' ') };
}
