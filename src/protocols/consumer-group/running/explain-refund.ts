/** Says what became of a refund, from its own payments and the batches that held it. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import type { GroupMessages } from '../types';
import { MAX_LAG } from './roles';

/** What one poll gave to a consumer. */
export interface Batch {
  readonly message: LoggedMessage;
  commit?: LoggedMessage;
  /** Its consumer's crash, and the poll timeout that took the log from that consumer. */
  crashedAt?: Micros;
  replacedAt?: Micros;
}

/** A payment. Its subject is the batch that it belongs to. */
export type Write = LoggedMessage<Batch>;

export type RefundState = 'rejected' | 'waiting' | 'paid' | 'skipped' | 'repeated';

export interface TrackedRefund {
  readonly invoked: EntryOf<'invoked'>;
  readonly offset: number;
  /** The latest two writes that paid it. */
  readonly payments: Write[];
  paymentCount: number;
  lastWrite?: Write;
  /** The latest write that was dropped. */
  droppedWrite?: Write;
  /** The batch whose commit passed it while it was unpaid. No other consumer will get it. */
  committedIn?: Batch | undefined;
  state?: RefundState;
}

type LaneMark = Explanation['marks'][number];

/** Returns the older of the batches of a refund's latest two payments, if those differ. */
function findAbandonedBatch({ payments: [first, second] }: TrackedRefund): Batch | undefined {
  if (!first || !second || first.subject === second.subject) return undefined;
  return first.subject.message.sent.id < second.subject.message.sent.id ? first.subject : second.subject;
}

function describeRepeat(refund: TrackedRefund, timeoutUs: Micros): string {
  const { offset, payments } = refund;
  const [first, second] = payments;
  if (!first?.reply || !second) throw new Error(`#${offset} hasn’t been paid twice.`);
  const batch = findAbandonedBatch(refund);
  if (!batch)
    return `The confirmation for #${offset} ${describeLoss(first.reply)}, so ${first.sent.from} sent the payment again.`;
  const { to: consumer } = batch.message.sent;
  const hasCrashedFirst = (batch.crashedAt ?? Infinity) <= (batch.replacedAt ?? Infinity);
  const cause = hasCrashedFirst
    ? `${consumer} crashed before the broker had its commit`
    : `${consumer} didn’t poll for ${formatDuration(timeoutUs)}`;
  const effect =
    second.subject === batch
      ? `${consumer} was replaced, but still paid it from its old batch.`
      : `${second.sent.from} paid it again.`;
  return `${cause}, so the broker handed out #${offset} again. ${effect}`;
}

function describePayment({ sent, subject: batch }: Write, wait: string): string {
  const { refund, expected } = sent.body as GroupMessages['write'];
  const payment = batch.crashedAt
    ? `${sent.from} crashed, but its payment for #${refund.offset} was already on its way.`
    : `${sent.from} paid #${refund.offset} after ${wait} in the log.`;
  return expected === null ? payment : `${payment} The same write stored offset ${refund.offset + 1}.`;
}

function describeRefund(refund: TrackedRefund, state: RefundState, nowUs: Micros, timeoutUs: Micros): string {
  const { offset, invoked, droppedWrite, committedIn, payments } = refund;
  const wait = formatDuration(nowUs - invoked.at);
  const drop = droppedWrite ? `A payment for #${offset} ${describeLoss(droppedWrite)}.` : '';
  switch (state) {
    case 'rejected':
      return `The lag was already ${MAX_LAG}, which is the limit here, so the broker rejected this refund.`;
    case 'waiting':
      return `${drop} After ${wait} in the log, #${offset} is still unpaid.`;
    case 'paid':
      return `${drop} ${describePayment(payments[0] as Write, wait)}`;
    case 'skipped':
      return `${drop || `${committedIn?.message.sent.to} crashed before it paid #${offset}.`} The committed offset is past it, so no consumer will read it again.`;
    case 'repeated':
      return describeRepeat(refund, timeoutUs);
  }
}

export function explainRefund(
  refund: TrackedRefund,
  state: RefundState,
  nowUs: Micros,
  timeoutUs: Micros,
): Explanation {
  const { invoked, payments, droppedWrite, committedIn } = refund;
  const marks = payments.map(
    ({ end }, index): LaneMark => ({
      node: 'database',
      at: end?.at ?? nowUs,
      ...(index === 0 ? { label: 'paid', tone: 'ok' } : { label: 'again', tone: 'harm' }),
    }),
  );
  if (state !== 'repeated') marks.push({ node: 'broker', at: invoked.at, label: 'new', tone: 'stored' });
  const batch =
    state === 'skipped' && !droppedWrite ? committedIn : (findAbandonedBatch(refund) ?? payments[0]?.subject);
  if (batch?.crashedAt)
    marks.push({ node: batch.message.sent.to, at: batch.crashedAt, label: 'crash', tone: 'fault' });
  if (batch?.replacedAt)
    marks.push({ node: 'broker', at: batch.replacedAt, label: 'timeout', tone: 'waiting' });
  const writes = [...payments, ...(droppedWrite ? [droppedWrite] : [])];
  const messages = [
    committedIn?.message,
    committedIn?.commit,
    ...writes.flatMap((write) => [write.subject.message, write, write.reply]),
  ];
  return {
    text: describeRefund(refund, state, nowUs, timeoutUs).trim(),
    marks,
    omitsRepeats: droppedWrite !== undefined && !committedIn,
    // A message that is still under way gets its end later, and so is left out.
    entries: listEntries(messages.filter((message) => message?.end)),
  };
}
