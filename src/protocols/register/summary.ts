/** Result summaries for the register protocols. */

import type { Json, OperationRecord, View } from '#/sim';
import { getNodeDisk, getRoleNodes } from '../selectors';
import type { RunSnapshot, Summarizer, Summary } from '../summarizer';
import { type Cell, createCell, getLatestVersion, isEqual } from './cell';
import { formatValue } from './describe';
import { getRecord } from './disk';
import { type Edit, unionItems } from './edits';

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

/**
 * True if some replica has recorded a withdrawal that no client was told about: its balance is below
 * `expectedBalance`.
 */
const hasUnconfirmedDebit = (view: View, initial: number, expectedBalance: number): boolean =>
  getRoleNodes(view, 'replica').some(
    (node) =>
      Number(getLatestVersion(getRecord(getNodeDisk(node)).cells[''] ?? createCell(initial)).value) <
      expectedBalance,
  );

function summarizePayouts(initial: number, { view, operations }: RunSnapshot): Summary {
  const changes = operations.filter(({ f, value }) => f === 'cas' && Array.isArray(value));
  const withdrawals = changes.filter((call) => getDebit(call) > 0);
  const succeeded = changes.filter((call) => isAnswered(call) && call.observation?.value === true);
  const payouts = succeeded.filter((call) => getDebit(call) > 0);
  const paid = payouts.reduce((sum, call) => sum + getDebit(call), 0);
  const balance = initial - succeeded.reduce((sum, call) => sum + Math.min(0, getDebit(call)), 0);
  const waiting = withdrawals.filter(isOpen);
  const unanswered = withdrawals.filter((call) => !isOpen(call) && !isAnswered(call));
  const declined = withdrawals.filter((call) => isAnswered(call) && call.observation?.value === false);
  const values = {
    paid,
    balance,
    remaining: balance - paid,
    parts: payouts.map(getDebit).join(' + '),
    recipients: formatClients(payouts),
    waiting: formatClients(waiting),
    unanswered: formatClients(unanswered),
    declined: formatClients(declined),
  };
  const toSummary = (outcome: string): Summary => ({ outcome, values });
  if (withdrawals.length === 0) return toSummary('no requests');
  if (paid > balance) return toSummary('overpaid');
  if (waiting.length > 0) return toSummary(paid > 0 ? 'paid, one pending' : 'pending');
  if (unanswered.length > 0) {
    if (hasUnconfirmedDebit(view, initial, balance - paid)) return toSummary('booked, not paid');
    return toSummary(paid > 0 ? 'paid, no answer' : 'no answer');
  }
  if (declined.length > 0) return toSummary(paid > 0 ? 'paid, declined' : 'declined');
  return toSummary('paid');
}

/** Reports the payouts from an account that starts at `initial`. */
export const createPayoutSummary = (initial: number): Summarizer => ({
  outcomes: {
    'no requests': { text: 'Nobody has asked for money yet.', tone: 'plain' },
    pending: { text: '{waiting} asked for money.', tone: 'waiting' },
    'paid, one pending': { text: '{recipients} got {paid}. {waiting} is waiting.', tone: 'waiting' },
    overpaid: { text: 'Paid out: {parts} = {paid} of {balance}', tone: 'bad' },
    'booked, not paid': { text: 'Money was booked, but {unanswered} got none.', tone: 'apart' },
    'paid, no answer': { text: '{recipients} got {paid}. {unanswered} got an error.', tone: 'apart' },
    'no answer': { text: 'Nothing was paid out. {unanswered} got an error.', tone: 'apart' },
    'paid, declined': {
      text: '{recipients} got {paid}. {declined} got nothing: {remaining} left.',
      tone: 'good',
    },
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
  const observedWrite = writes.find(({ value }) => isEqual(value, read.observation?.value ?? null));
  const observedWriteEnd = observedWrite ? (observedWrite.completedEntry ?? Number.POSITIVE_INFINITY) : -1;
  return writes.findLast(
    (write) =>
      isAnswered(write) &&
      write.invokedEntry > observedWriteEnd &&
      Number(write.completedEntry) < read.invokedEntry,
  );
}

function summarizeReads({ operations }: RunSnapshot): Summary {
  const writes = operations.filter(({ f }) => f === 'write');
  const reads = operations.filter(({ f }) => f === 'read');
  const completedReads = reads
    .filter((read) => !isOpen(read))
    .sort((a, b) => Number(a.completedEntry) - Number(b.completedEntry));
  const answered = completedReads.filter(isAnswered);
  const stale = answered.filter((read) => findMissedWrite(read, writes));
  const lastRead = completedReads.at(-1);
  const lastWrite = writes.at(-1);
  const missedWrite = lastRead && findMissedWrite(lastRead, writes);
  const values = {
    reads: answered.length,
    stale: stale.length,
    reader: lastRead ? formatClient(lastRead) : 'Nobody',
    value: formatValue(lastRead?.observation?.value ?? null),
    newer: formatValue(missedWrite?.value ?? null),
    writer: lastWrite ? formatClient(lastWrite) : 'Nobody',
    written: formatValue(lastWrite?.value ?? null),
    waiting: formatClients(reads.filter(isOpen)),
  };
  const toSummary = (outcome: string): Summary => ({ outcome, values });
  if (reads.some(isOpen)) return toSummary('reading');
  if (lastWrite && isOpen(lastWrite)) return toSummary('writing');
  if (!lastRead) return toSummary(lastWrite ? 'written' : 'no requests');
  if (!isAnswered(lastRead)) return toSummary('no answer');
  if (missedWrite) return toSummary('stale');
  return toSummary(stale.length > 0 ? 'stale earlier' : 'fresh');
}

/** Reports the latest read and whether it was stale. Assumes that each value is written only once. */
export const readSummary: Summarizer = {
  outcomes: {
    'no requests': { text: 'Nobody has read or written yet.', tone: 'plain' },
    writing: { text: '{writer} is writing {written}.', tone: 'waiting' },
    written: { text: '{writer} has written {written}. Nobody has read it yet.', tone: 'plain' },
    reading: { text: '{waiting} is reading.', tone: 'waiting' },
    'no answer': { text: '{reader} asked for the value and got an error.', tone: 'apart' },
    stale: { text: '{reader} read {value}, but {newer} was already written.', tone: 'bad' },
    'stale earlier': {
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
  const cells = getRoleNodes(view, 'replica').map(
    (node): Cell => getRecord(getNodeDisk(node)).cells[''] ?? createCell(initial),
  );
  const values = cells.map(({ versions }) => versions.map(({ value }) => value));
  const [first = []] = values;
  return values.every((replicaValues) => isEqual(replicaValues, first)) ? first : null;
}

const getCompletedEdits = ({ operations }: RunSnapshot, edit: Edit): readonly OperationRecord[] =>
  operations.filter(({ f, outcome }) => f === edit && outcome === 'ok');

const hasPendingCalls = ({ operations }: RunSnapshot): boolean =>
  operations.some(({ outcome }) => outcome === 'open');

/** Reports whether the list contains every added item. */
export const createListSummary = (initial: string): Summarizer => ({
  outcomes: {
    'nothing added': { text: 'The list says {list}.', tone: 'plain' },
    diverged: { text: 'The lists differ.', tone: 'waiting' },
    missing: { text: 'All lists say {list}. Missing: {missing}.', tone: 'bad' },
    complete: { text: 'All lists say {list}. Nothing is missing.', tone: 'good' },
  },
  summarize(snapshot): Summary {
    const lists = getConvergedValues(snapshot, initial);
    const added = getCompletedEdits(snapshot, 'add').map(({ value }) => value);
    const items = unionItems(lists ?? [initial]);
    const lost = lists ? added.filter((item) => !items.includes(String(item))) : [];
    const values = {
      list: items.join(', '),
      added: added.length,
      missing: lost.join(', '),
      lostCount: lost.length,
    };
    if (lists === null || hasPendingCalls(snapshot)) return { outcome: 'diverged', values };
    if (added.length === 0) return { outcome: 'nothing added', values };
    if (lost.length > 0) return { outcome: 'missing', values };
    return { outcome: 'complete', values };
  },
});

/** Returns the values that a `choose` call saw and replaced. */
const getReplacedValues = ({ observation }: OperationRecord): readonly Json[] => {
  const value = observation?.value ?? null;
  return Array.isArray(value) ? value : [value];
};

/** Reports the current plan, and whether earlier plans were deliberately replaced or silently lost. */
export const createPlanSummary = (initial: string): Summarizer => ({
  outcomes: {
    'no plan': { text: 'Nobody has made a plan yet.', tone: 'plain' },
    diverged: { text: 'The phones don’t agree yet.', tone: 'waiting' },
    lost: { text: 'The plan is {plan}. {lostPlans} is gone, and nobody was told.', tone: 'bad' },
    'several lost': { text: 'The plan is {plan}. {lostPlans} are gone. Nobody knows.', tone: 'bad' },
    conflict: { text: 'All phones show {plans} plans: {allPlans}.', tone: 'good' },
    replaced: { text: 'The plan is {plan}. {client} chose to replace {replaced}.', tone: 'good' },
    'one plan': { text: 'The plan is {plan}.', tone: 'good' },
  },
  summarize(snapshot): Summary {
    const plans = getConvergedValues(snapshot, initial) ?? [];
    const choices = getCompletedEdits(snapshot, 'choose');
    const replaced = choices.flatMap(getReplacedValues);
    const lost = choices
      .map(({ value }) => value)
      .filter((plan) => plans.length > 0 && !plans.includes(plan) && !replaced.includes(plan));
    const lastChoice = choices.findLast(({ value }) => plans.includes(value));
    const overwritten = lastChoice ? getReplacedValues(lastChoice).filter((plan) => plan !== initial) : [];
    const values = {
      /** Milliseconds from the first plan to the last. */
      gapMs: ((choices.at(-1)?.invokedAt ?? 0) - (choices[0]?.invokedAt ?? 0)) / 1000,
      plans: plans.length,
      plan: joinWithAnd(plans),
      allPlans: joinWithAnd(plans),
      lostCount: lost.length,
      lostPlans: capitalize(joinWithAnd(lost)),
      client: capitalize(lastChoice?.node ?? 'nobody'),
      replaced: joinWithAnd(overwritten),
    };
    if (plans.length === 0 || hasPendingCalls(snapshot)) return { outcome: 'diverged', values };
    if (choices.length === 0) return { outcome: 'no plan', values };
    if (lost.length > 0) return { outcome: lost.length > 1 ? 'several lost' : 'lost', values };
    if (plans.length > 1) return { outcome: 'conflict', values };
    return { outcome: overwritten.length > 0 ? 'replaced' : 'one plan', values };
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
    saved: { text: 'The new price is saved. That took {writeMs} ms.', tone: 'plain' },
    reading: { text: 'The customers are waiting for the price.', tone: 'waiting' },
    'no answer': { text: '{unanswered} of {reads} got no answer.', tone: 'apart' },
    early: { text: '{early} of {reads} looked too early and saw the old price.', tone: 'plain' },
    stale: {
      text: '{stale} of {reads} saw the old price. Save {writeMs} ms, look {readMs} ms.',
      tone: 'bad',
    },
    fresh: { text: 'All saw the new price. Save {writeMs} ms, look {readMs} ms.', tone: 'good' },
  },
  summarize({ operations }: RunSnapshot): Summary {
    const writes = operations.filter(({ f }) => f === 'write');
    const reads = operations.filter(({ f }) => f === 'read');
    const staleCount = reads.filter((read) => read.outcome === 'ok' && findMissedWrite(read, writes)).length;
    const unanswered = reads.filter(({ outcome }) => outcome === 'failed' || outcome === 'unknown').length;
    // A read concurrent with the write may return either price.
    const newestValue = JSON.stringify(writes.at(-1)?.value ?? null);
    const freshCount = reads.filter(
      ({ outcome, observation }) =>
        outcome === 'ok' && JSON.stringify(observation?.value ?? null) === newestValue,
    ).length;
    const earlyCount = reads.filter(({ outcome }) => outcome === 'ok').length - freshCount - staleCount;
    const values = {
      stale: staleCount,
      early: earlyCount,
      unanswered,
      reads: reads.length,
      writeMs: getMaxDurationMs(writes),
      readMs: getMaxDurationMs(reads),
    };
    if (writes.length === 0) return { outcome: 'unchanged', values };
    if (writes.some(isOpen)) return { outcome: 'saving', values };
    if (reads.length === 0) return { outcome: 'saved', values };
    if (reads.some(isOpen)) return { outcome: 'reading', values };
    if (staleCount > 0) return { outcome: 'stale', values };
    if (unanswered > 0) return { outcome: 'no answer', values };
    return { outcome: earlyCount > 0 ? 'early' : 'fresh', values };
  },
};
