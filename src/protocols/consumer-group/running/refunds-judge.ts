/** Follows each refund to its payments. It is wrong once it has two, or once no consumer can still pay it. */

import { asMessage } from '#/engine/contracts/selectors';
import { getMessageKey } from '#/engine/running/message-key';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { second } from '#/engine/units';
import type { Assignment, GroupMessages, GroupParams, Refund } from '../types';
import {
  type Batch,
  explainRefund,
  type Flight,
  findAbandonedBatch,
  type RefundState,
  type TrackedRefund,
  type Write,
} from './explain-refund';

/**
 * `skipped-by-drop`: it was skipped because its payment was dropped.
 * `healed-zombie`: its repeated payment came from a replaced consumer, whose earlier try had hit a cut link.
 * `recovered`: it has one payment, after another was dropped, or from a consumer that crashed meanwhile.
 */
export type RefundTag = Status | 'skipped-by-drop' | 'healed-zombie' | 'recovered';

export interface RefundFacts {
  /** The refunds with the latest payments or skips, by offset. */
  readonly settled: readonly { readonly offset: number; readonly paymentCount: number }[];
  readonly skippedCount: number;
  /** Payments for a refund that already had one. */
  readonly extraCount: number;
  readonly lag: number;
}

const STATUSES: Readonly<Record<RefundState, Status>> = {
  rejected: 'error',
  waiting: 'unsynced',
  paid: 'right',
  skipped: 'wrong',
  repeated: 'wrong',
};
/** An unpaid refund is reported as waiting from this age on. */
const LATE_US = 4 * second;
const SETTLED_COUNT = 4;

function listTags(refund: TrackedRefund, state: RefundState): RefundTag[] {
  const { droppedWrite, payments } = refund;
  const tags: RefundTag[] = [STATUSES[state]];
  if (state === 'paid' && (droppedWrite || payments[0]?.batch.crashedAt)) tags.push('recovered');
  if (droppedWrite?.end?.type !== 'dropped') return tags;
  if (state === 'skipped') tags.push('skipped-by-drop');
  const { batch, end } = droppedWrite;
  if (end.reason === 'cut' && batch === findAbandonedBatch(refund) && batch === payments[1]?.batch)
    tags.push('healed-zombie');
  return tags;
}

const listOffsets = ({ sent }: Batch) =>
  (sent.body as GroupMessages['batch']).refunds.map(({ offset }) => offset);

export function createRefundsJudge(
  { pollTimeoutUs }: GroupParams,
  report: (outcome: Outcome<RefundTag>) => void,
): RunningJudge<RefundFacts> {
  const refunds = new Map<number, TrackedRefund>();
  const flights = new Map<string, Flight | Write>();
  /** The batch that each consumer got last, until it polls again. */
  const batches = new Map<string, Batch>();
  /** The message whose arrival is being handled. */
  let delivered: Flight | Write | undefined;
  let invoked: EntryOf<'invoked'> | undefined;
  let owner: string | null = null;
  let settled: readonly TrackedRefund[] = [];
  let logEnd = 0;
  let committed = 0;
  let skippedCount = 0;
  let extraCount = 0;

  const findRefund = ({ sent }: Flight) => refunds.get((sent.body as GroupMessages['write']).refund.offset);

  function show(refund: TrackedRefund): void {
    if (!settled.includes(refund)) settled = [...settled.slice(1 - SETTLED_COUNT), refund];
  }

  function judge(refund: TrackedRefund, state: RefundState, endUs: Micros): void {
    if (refund.state === state && state !== 'repeated') return;
    refund.state = state;
    if (state === 'skipped') {
      skippedCount++;
      show(refund);
    }
    const tags = listTags(refund, state);
    const explanation = explainRefund(refund, state, endUs, pollTimeoutUs);
    const { op, node, at } = refund.invoked;
    // Its own outcome is final after two payments, so each further one is harm without a request.
    const subject =
      refund.paymentCount > 2
        ? { id: `${op} ${refund.paymentCount}`, node: null, startUs: endUs }
        : { id: op, node, startUs: at };
    report({
      endUs,
      status: STATUSES[state],
      listTags: () => tags,
      explain: () => explanation,
      ...subject,
    });
  }

  function judgeCrashedBatches(at: Micros): void {
    for (const refund of refunds.values())
      if (refund.committedIn?.crashedAt !== undefined && !refund.lastWrite) judge(refund, 'skipped', at);
  }

  function onInvoked(entry: EntryOf<'invoked'>): void {
    invoked = entry;
    const held = [...batches.values()].flatMap(listOffsets);
    for (const refund of refunds.values()) {
      const { offset, state } = refund;
      if (!state && entry.at - refund.invoked.at >= LATE_US) judge(refund, 'waiting', entry.at);
      const isUnderWay = refund.lastWrite !== undefined && !refund.lastWrite.end;
      if (offset < committed && !held.includes(offset) && !isUnderWay) refunds.delete(offset);
    }
  }

  function onSent(sent: EntryOf<'sent'>): void {
    const { kind } = asMessage<GroupMessages>(sent);
    const batch = batches.get(sent.from);
    let flight: Flight = { sent };
    if (kind === 'poll') batches.delete(sent.from);
    else if (kind === 'batch') batches.set(sent.to, flight);
    else if (kind === 'commit' && batch) batch.commit = flight;
    else if (kind === 'written' && delivered && 'batch' in delivered) {
      delivered.reply = flight;
      onPaid(delivered, sent.at);
    } else if (kind === 'write' && batch) {
      const write: Write = { sent, batch };
      const refund = findRefund(write);
      if (refund) refund.lastWrite = write;
      flight = write;
    }
    flights.set(getMessageKey(sent), flight);
  }

  function onPaid(write: Write, at: Micros): void {
    const refund = findRefund(write);
    if (!refund) return;
    if (refund.paymentCount++ > 0) extraCount++;
    if (refund.payments.push(write) > 2) refund.payments.shift();
    show(refund);
    judge(refund, refund.paymentCount > 1 ? 'repeated' : 'paid', at);
  }

  function onEnded(end: EntryOf<'delivered' | 'dropped'>): void {
    const flight = flights.get(getMessageKey(end));
    if (!flight) return;
    flights.delete(getMessageKey(end));
    flight.end = end;
    delivered = flight;
    const refund = 'batch' in flight && findRefund(flight);
    if (!refund || end.type === 'delivered') return;
    refund.droppedWrite = flight;
    if (refund.paymentCount === 0) judge(refund, refund.committedIn ? 'skipped' : 'waiting', end.at);
  }

  function onPersisted({ key, value, at }: EntryOf<'persisted'>): void {
    if (key === 'log' && invoked) {
      const { offset } = value as Refund;
      refunds.set(offset, { invoked, offset, payments: [], paymentCount: 0 });
      logEnd = offset + 1;
    } else if (key === 'assignment') {
      const batch = batches.get(owner ?? '');
      if (batch) batch.replacedAt ??= at;
      owner = (value as Assignment).consumer;
    } else if (key === 'committed') {
      committed = Number(value);
      for (const refund of refunds.values())
        if (refund.offset < committed && refund.paymentCount === 0)
          refund.committedIn ??= batches.get(owner ?? '');
      judgeCrashedBatches(at);
    }
  }

  return {
    onEntry(entry: Entry) {
      if (entry.type === 'invoked') onInvoked(entry);
      else if (entry.type === 'sent') onSent(entry);
      else if (entry.type === 'delivered' || entry.type === 'dropped') onEnded(entry);
      else if (entry.type === 'persisted') onPersisted(entry);
      else if (entry.type === 'completed' && entry.outcome === 'failed' && invoked)
        judge({ invoked, offset: logEnd, payments: [], paymentCount: 0 }, 'rejected', entry.at);
      else if (entry.type === 'crashed') {
        const batch = batches.get(String(entry.node));
        if (batch) batch.crashedAt ??= entry.at;
        judgeCrashedBatches(entry.at);
      }
    },
    getFacts: () => ({
      settled: settled
        .map(({ offset, paymentCount }) => ({ offset, paymentCount }))
        .sort((a, b) => a.offset - b.offset),
      skippedCount,
      extraCount,
      lag: logEnd - committed,
    }),
  };
}
