/** Follows each refund to its payments. It is wrong once it has two, or once no consumer can still pay it. */

import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Micros } from '#/engine/sim';
import { second } from '#/engine/units';
import type { Assignment, GroupMessages, GroupParams, Refund } from '../types';
import {
  type Batch,
  explainRefund,
  type RefundState,
  type TrackedRefund,
  type Write,
} from './explain-refund';

/** `last-before-crash`: the last refund of a batch, whose consumer crashed while the payment was on its way. */
export type RefundTag = Status | 'last-before-crash';

export interface RefundFacts {
  /** The refunds with the latest payments or skips. The latest is last. */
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
/** Enough for the columns of the stage, also while two consumers pay different batches. */
const SETTLED_COUNT = 24;

const listOffsets = ({ message }: Batch) =>
  (message.sent.body as GroupMessages['batch']).refunds.map(({ offset }) => offset);

const isWrite = (message: LoggedMessage<Batch | undefined> | undefined): message is Write =>
  message?.sent.kind === 'write' && message.subject !== undefined;

function listTags({ offset, payments: [payment] }: TrackedRefund, state: RefundState): RefundTag[] {
  const batch = payment?.subject;
  const isLast = state === 'paid' && batch?.crashedAt !== undefined && listOffsets(batch).at(-1) === offset;
  return isLast ? ['right', 'last-before-crash'] : [STATUSES[state]];
}

export function createRefundsJudge(
  { pollTimeoutUs }: GroupParams,
  report: (outcome: Outcome<RefundTag>) => void,
): RunningJudge<RefundFacts> {
  const refunds = new Map<number, TrackedRefund>();
  /** The batch that each consumer got last, until it polls again. */
  const batches = new Map<string, Batch>();
  const ledger = new Ledger(({ from }) => batches.get(from), ['written']);
  let invoked: EntryOf<'invoked'> | undefined;
  let owner: string | null = null;
  let settled: readonly TrackedRefund[] = [];
  let logEnd = 0;
  let committed = 0;
  let skippedCount = 0;
  let extraCount = 0;

  const findRefund = ({ sent }: Write) => refunds.get((sent.body as GroupMessages['write']).refund.offset);

  function show(refund: TrackedRefund): void {
    settled = [...settled.filter((other) => other !== refund).slice(1 - SETTLED_COUNT), refund];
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

  function onSent(message: LoggedMessage<Batch | undefined>): void {
    const { sent, subject: batch, trigger } = message;
    if (sent.kind === 'poll') batches.delete(sent.from);
    else if (sent.kind === 'batch') batches.set(sent.to, { message });
    else if (sent.kind === 'commit' && batch) batch.commit = message;
    else if (isWrite(trigger)) onPaid(trigger, sent.at);
    else if (isWrite(message)) {
      const refund = findRefund(message);
      if (refund) refund.lastWrite = message;
    }
  }

  function onPaid(write: Write, at: Micros): void {
    const refund = findRefund(write);
    if (!refund) return;
    if (refund.paymentCount++ > 0) extraCount++;
    if (refund.payments.push(write) > 2) refund.payments.shift();
    show(refund);
    judge(refund, refund.paymentCount > 1 ? 'repeated' : 'paid', at);
  }

  function onDropped(write: Write, at: Micros): void {
    const refund = findRefund(write);
    if (!refund) return;
    refund.droppedWrite = write;
    if (refund.paymentCount === 0) judge(refund, refund.committedIn ? 'skipped' : 'waiting', at);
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
      const message = ledger.read(entry);
      if (message && !message.end) onSent(message);
      else if (entry.type === 'dropped' && isWrite(message)) onDropped(message, entry.at);
      else if (entry.type === 'invoked') onInvoked(entry);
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
      settled: settled.map(({ offset, paymentCount }) => ({ offset, paymentCount })),
      skippedCount,
      extraCount,
      lag: logEnd - committed,
    }),
  };
}
