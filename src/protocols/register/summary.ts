/** Result summaries for the register protocols. */

import type { Json, OperationRecord, View } from '#/sim';
import { diskOf, nodesOf } from '../selectors';
import type { RunSnapshot, Summarizer, Summary } from '../summarizer';
import { type Cell, createCell, type Edit, getLatestVersion, isEqual, unionItems } from './cell';
import { formatValue } from './describe';
import { getRecord } from './disk';

const formatClient = ({ node }: OperationRecord): string => node.charAt(0).toUpperCase() + node.slice(1);

const formatClients = (calls: readonly OperationRecord[]): string =>
  [...new Set(calls.map(formatClient))].join(' and ');

const isOpen = ({ outcome }: OperationRecord): boolean => outcome === 'open';
const isAnswered = ({ outcome }: OperationRecord): boolean => outcome === 'ok';

/** Returns the amount a compare-and-set withdraws; negative for a deposit. */
const getDebit = ({ value }: OperationRecord): number => {
  const [from, to] = value as readonly Json[];
  return Number(from) - Number(to);
};

/** True if some replica's balance is lower than the payouts explain. */
const isBooked = (view: View, initial: number, expected: number): boolean =>
  nodesOf(view, 'replica').some(
    (node) =>
      Number(getLatestVersion(getRecord(diskOf(node)).cells[''] ?? createCell(initial)).value) < expected,
  );

function summarizePayouts(initial: number, { view, operations }: RunSnapshot): Summary {
  const changes = operations.filter(({ f, value }) => f === 'cas' && Array.isArray(value));
  const withdrawals = changes.filter((call) => getDebit(call) > 0);
  const succeeded = changes.filter((call) => isAnswered(call) && call.seen?.value === true);
  const payouts = succeeded.filter((call) => getDebit(call) > 0);
  const paid = payouts.reduce((sum, call) => sum + getDebit(call), 0);
  const balance = initial - succeeded.reduce((sum, call) => sum + Math.min(0, getDebit(call)), 0);
  const waiting = withdrawals.filter(isOpen);
  const unanswered = withdrawals.filter((call) => !isOpen(call) && !isAnswered(call));
  const declined = withdrawals.filter((call) => isAnswered(call) && call.seen?.value === false);
  const numbers = {
    ...{
      paid,
      balance,
      left: balance - paid,
      parts: payouts.map(getDebit).join(' + '),
      got: formatClients(payouts),
    },
    ...{
      waiting: formatClients(waiting),
      unanswered: formatClients(unanswered),
      declined: formatClients(declined),
    },
  };
  const toSummary = (outcome: string): Summary => ({ outcome, numbers });
  if (withdrawals.length === 0) return toSummary('nothing asked');
  if (paid > balance) return toSummary('overpaid');
  if (waiting.length > 0) return toSummary(paid > 0 ? 'paid, asked again' : 'asked');
  if (unanswered.length > 0) {
    if (isBooked(view, initial, balance - paid)) return toSummary('booked, not paid');
    return toSummary(paid > 0 ? 'paid, no answer' : 'no answer');
  }
  if (declined.length > 0) return toSummary(paid > 0 ? 'paid, declined' : 'declined');
  return toSummary('paid');
}

/** Reports the payouts from an account that starts at `initial`. */
export const createPayoutSummary = (initial: number): Summarizer => ({
  outcomes: {
    'nothing asked': { text: 'Nobody has asked for money yet.', tone: 'plain' },
    asked: { text: '{waiting} asked for money.', tone: 'waiting' },
    'paid, asked again': { text: '{got} got {paid}. {waiting} is waiting.', tone: 'waiting' },
    overpaid: { text: 'Paid out: {parts} = {paid} of {balance}', tone: 'bad' },
    'booked, not paid': { text: 'Money was booked, but {unanswered} got none.', tone: 'apart' },
    'paid, no answer': { text: '{got} got {paid}. {unanswered} got an error.', tone: 'apart' },
    'no answer': { text: 'Nothing was paid out. {unanswered} got an error.', tone: 'apart' },
    'paid, declined': { text: '{got} got {paid}. {declined} got nothing: {left} left.', tone: 'good' },
    declined: { text: 'Nothing was paid out. {declined} asked for too much.', tone: 'good' },
    paid: { text: 'Paid out: {paid} of {balance}', tone: 'good' },
  },
  summarize: (snapshot) => summarizePayouts(initial, snapshot),
});

/**
 * Returns the latest write that makes this read stale: it began after the read's value was written, and
 * completed before the read began.
 */
function findMissedWrite(
  read: OperationRecord,
  writes: readonly OperationRecord[],
): OperationRecord | undefined {
  const source = writes.find(({ value }) => isEqual(value, read.seen?.value ?? null));
  const since = source ? (source.completedEntry ?? Number.POSITIVE_INFINITY) : -1;
  return writes.findLast(
    (write) =>
      isAnswered(write) && write.invokedEntry > since && Number(write.completedEntry) < read.invokedEntry,
  );
}

function summarizeReads({ operations }: RunSnapshot): Summary {
  const writes = operations.filter(({ f }) => f === 'write');
  const reads = operations.filter(({ f }) => f === 'read');
  const ended = reads
    .filter((read) => !isOpen(read))
    .sort((a, b) => Number(a.completedEntry) - Number(b.completedEntry));
  const answered = ended.filter(isAnswered);
  const stale = answered.filter((read) => findMissedWrite(read, writes));
  const last = ended.at(-1);
  const write = writes.at(-1);
  const missed = last && findMissedWrite(last, writes);
  const numbers = {
    reads: answered.length,
    stale: stale.length,
    reader: last ? formatClient(last) : 'Nobody',
    value: formatValue(last?.seen?.value ?? null),
    newer: formatValue(missed?.value ?? null),
    writer: write ? formatClient(write) : 'Nobody',
    written: formatValue(write?.value ?? null),
    waiting: formatClients(reads.filter(isOpen)),
  };
  const toSummary = (outcome: string): Summary => ({ outcome, numbers });
  if (reads.some(isOpen)) return toSummary('reading');
  if (write && isOpen(write)) return toSummary('writing');
  if (!last) return toSummary(write ? 'written' : 'nothing asked');
  if (!isAnswered(last)) return toSummary('no answer');
  if (missed) return toSummary('stale');
  return toSummary(stale.length > 0 ? 'stale before' : 'fresh');
}

/** Reports the latest read and whether it was stale. Assumes that each value is written only once. */
export const readSummary: Summarizer = {
  outcomes: {
    'nothing asked': { text: 'Nobody has read or written yet.', tone: 'plain' },
    writing: { text: '{writer} is writing {written}.', tone: 'waiting' },
    written: { text: '{writer} has written {written}. Nobody has read it yet.', tone: 'plain' },
    reading: { text: '{waiting} is reading.', tone: 'waiting' },
    'no answer': { text: '{reader} asked for the value and got an error.', tone: 'apart' },
    stale: { text: '{reader} read {value}, but {newer} was already written.', tone: 'bad' },
    'stale before': {
      text: '{reader} read {value}. {stale} of {reads} reads returned old data.',
      tone: 'bad',
    },
    fresh: { text: '{reader} read {value}, and nothing newer was written.', tone: 'good' },
  },
  summarize: summarizeReads,
};

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const joinWithAnd = (texts: readonly Json[]): string => texts.join(' and ');

/** Returns the values held by all replicas, or null while they differ. */
function getConvergedValues({ view }: RunSnapshot, initial: Json): readonly Json[] | null {
  const cells = nodesOf(view, 'replica').map(
    (node): Cell => getRecord(diskOf(node)).cells[''] ?? createCell(initial),
  );
  const values = cells.map(({ versions }) => versions.map(({ value }) => value));
  const [first = []] = values;
  return values.every((each) => isEqual(each, first)) ? first : null;
}

const getCompletedEdits = ({ operations }: RunSnapshot, edit: Edit): readonly OperationRecord[] =>
  operations.filter(({ f, outcome }) => f === edit && outcome === 'ok');

const hasPendingCalls = ({ operations }: RunSnapshot): boolean =>
  operations.some(({ outcome }) => outcome === 'open');

/** Reports whether the list contains every added item. */
export const createListSummary = (initial: string): Summarizer => ({
  outcomes: {
    'nothing added': { text: 'The list says {list}.', tone: 'plain' },
    apart: { text: 'The lists differ.', tone: 'waiting' },
    missing: { text: 'All lists say {list}. Missing: {missing}.', tone: 'bad' },
    complete: { text: 'All lists say {list}. Nothing is missing.', tone: 'good' },
  },
  summarize(snapshot): Summary {
    const lists = getConvergedValues(snapshot, initial);
    const added = getCompletedEdits(snapshot, 'add').map(({ value }) => value);
    const items = unionItems(lists ?? [initial]);
    const lost = lists ? added.filter((item) => !items.includes(String(item))) : [];
    const numbers = {
      list: items.join(', '),
      added: added.length,
      missing: lost.join(', '),
      gone: lost.length,
    };
    if (lists === null || hasPendingCalls(snapshot)) return { outcome: 'apart', numbers };
    if (added.length === 0) return { outcome: 'nothing added', numbers };
    if (lost.length > 0) return { outcome: 'missing', numbers };
    return { outcome: 'complete', numbers };
  },
});

/** Returns the values that a `choose` deliberately replaced. */
const getReplacedValues = ({ seen }: OperationRecord): readonly Json[] => {
  const value = seen?.value ?? null;
  return Array.isArray(value) ? value : [value];
};

/** Reports whether each vanished plan was deliberately replaced. */
export const createPlanSummary = (initial: string): Summarizer => ({
  outcomes: {
    'no plan': { text: 'Nobody has made a plan yet.', tone: 'plain' },
    apart: { text: 'The phones don’t agree yet.', tone: 'waiting' },
    lost: { text: 'The plan is {plan}. {Gone} is gone, and nobody was told.', tone: 'bad' },
    'more lost': { text: 'The plan is {plan}. {Gone} are gone. Nobody knows.', tone: 'bad' },
    conflict: { text: 'All phones show {plans} plans: {all}.', tone: 'good' },
    replaced: { text: 'The plan is {plan}. {who} chose to replace {replaced}.', tone: 'good' },
    'one plan': { text: 'The plan is {plan}.', tone: 'good' },
  },
  summarize(snapshot): Summary {
    const plans = getConvergedValues(snapshot, initial) ?? [];
    const choices = getCompletedEdits(snapshot, 'choose');
    const replaced = choices.flatMap(getReplacedValues);
    const lost = choices
      .map(({ value }) => value)
      .filter((plan) => plans.length > 0 && !plans.includes(plan) && !replaced.includes(plan));
    const last = choices.findLast(({ value }) => plans.includes(value));
    const overwritten = last ? getReplacedValues(last).filter((plan) => plan !== initial) : [];
    const numbers = {
      /** Milliseconds from the first plan to the last. */
      waited: ((choices.at(-1)?.invokedAt ?? 0) - (choices[0]?.invokedAt ?? 0)) / 1000,
      plans: plans.length,
      plan: joinWithAnd(plans),
      all: joinWithAnd(plans),
      gone: lost.length,
      ...{
        Gone: capitalize(joinWithAnd(lost)),
        who: capitalize(last?.node ?? 'nobody'),
        replaced: joinWithAnd(overwritten),
      },
    };
    if (plans.length === 0 || hasPendingCalls(snapshot)) return { outcome: 'apart', numbers };
    if (choices.length === 0) return { outcome: 'no plan', numbers };
    if (lost.length > 0) return { outcome: lost.length > 1 ? 'more lost' : 'lost', numbers };
    if (plans.length > 1) return { outcome: 'conflict', numbers };
    return { outcome: overwritten.length > 0 ? 'replaced' : 'one plan', numbers };
  },
});

const getDurationMs = ({ invokedAt, completedAt }: OperationRecord): number =>
  Math.round(((completedAt ?? invokedAt) - invokedAt) / 1000);

const getMaxDurationMs = (calls: readonly OperationRecord[]): number =>
  Math.max(0, ...calls.map(getDurationMs));

/** Reports write and read latency, and how many reads were stale. */
export const latencySummary: Summarizer = {
  outcomes: {
    unchanged: { text: 'Nobody has changed the price yet.', tone: 'plain' },
    saving: { text: 'The new price is being saved.', tone: 'waiting' },
    saved: { text: 'The new price is saved. That took {saved} ms.', tone: 'plain' },
    looking: { text: 'The customers are waiting for the price.', tone: 'waiting' },
    'no answer': { text: '{unanswered} of {views} got no answer.', tone: 'apart' },
    early: { text: '{early} of {views} looked too early and saw the old price.', tone: 'plain' },
    old: { text: '{old} of {views} saw the old price. Save {saved} ms, look {looked} ms.', tone: 'bad' },
    fresh: { text: 'All saw the new price. Save {saved} ms, look {looked} ms.', tone: 'good' },
  },
  summarize({ operations }: RunSnapshot): Summary {
    const writes = operations.filter(({ f }) => f === 'write');
    const reads = operations.filter(({ f }) => f === 'read');
    const staleCount = reads.filter((read) => read.outcome === 'ok' && findMissedWrite(read, writes)).length;
    const unanswered = reads.filter(({ outcome }) => outcome === 'failed' || outcome === 'unknown').length;
    // A read concurrent with the write may return either price.
    const newest = JSON.stringify(writes.at(-1)?.value ?? null);
    const freshCount = reads.filter(
      ({ outcome, seen }) => outcome === 'ok' && JSON.stringify(seen?.value ?? null) === newest,
    ).length;
    const early = reads.filter(({ outcome }) => outcome === 'ok').length - freshCount - staleCount;
    const numbers = {
      old: staleCount,
      early,
      unanswered,
      views: reads.length,
      saved: getMaxDurationMs(writes),
      looked: getMaxDurationMs(reads),
    };
    if (writes.length === 0) return { outcome: 'unchanged', numbers };
    if (writes.some(isOpen)) return { outcome: 'saving', numbers };
    if (reads.length === 0) return { outcome: 'saved', numbers };
    if (reads.some(isOpen)) return { outcome: 'looking', numbers };
    if (staleCount > 0) return { outcome: 'old', numbers };
    if (unanswered > 0) return { outcome: 'no answer', numbers };
    return { outcome: early > 0 ? 'early' : 'fresh', numbers };
  },
};
