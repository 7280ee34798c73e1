/** Says what became of a refund, from its own payments and the batches that held it. */

import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import type { GroupMessages } from '../types';
import { MAX_LAG } from './roles';

export interface Flight {
  readonly sent: EntryOf<'sent'>;
  end?: EntryOf<'delivered' | 'dropped'>;
}

/** What one poll gave to a consumer. */
export interface Batch extends Flight {
  commit?: Flight;
  /** Its consumer's crash, and the poll timeout that took the log from that consumer. */
  crashedAt?: Micros;
  replacedAt?: Micros;
}

export interface Write extends Flight {
  readonly batch: Batch;
  reply?: Flight;
}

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

const describeDrop = ({ end }: Flight) =>
  end?.type === 'dropped' && end.reason === 'cut' ? 'hit the cut link' : 'got lost';

/** Returns the older of the batches of a refund's latest two payments, if those differ. */
export function findAbandonedBatch({ payments: [first, second] }: TrackedRefund): Batch | undefined {
  if (!first || !second || first.batch === second.batch) return undefined;
  return first.batch.sent.id < second.batch.sent.id ? first.batch : second.batch;
}

function describeRepeat(refund: TrackedRefund, timeoutUs: Micros): string {
  const { offset, payments } = refund;
  const [first, second] = payments;
  if (!first?.reply || !second) throw new Error(`#${offset} hasn’t been paid twice.`);
  const batch = findAbandonedBatch(refund);
  if (!batch)
    return `The confirmation for #${offset} ${describeDrop(first.reply)}, so ${first.sent.from} sent the payment again.`;
  const { to: consumer } = batch.sent;
  const hasCrashedFirst = (batch.crashedAt ?? Infinity) <= (batch.replacedAt ?? Infinity);
  const cause = hasCrashedFirst
    ? `${consumer} crashed before the broker had its commit`
    : `${consumer} didn’t poll for ${formatDuration(timeoutUs)}`;
  const effect =
    second.batch === batch
      ? `${consumer} was replaced, but still paid it from its old batch.`
      : `${second.sent.from} paid it again.`;
  return `${cause}, so the broker handed out #${offset} again. ${effect}`;
}

function describePayment({ sent, batch }: Write, wait: string): string {
  const { refund, expected } = sent.body as GroupMessages['write'];
  const payment = batch.crashedAt
    ? `${sent.from} crashed, but its payment for #${refund.offset} was already on its way.`
    : `${sent.from} paid #${refund.offset} after ${wait} in the log.`;
  return expected === null ? payment : `${payment} The same write stored offset ${refund.offset + 1}.`;
}

function describeRefund(refund: TrackedRefund, state: RefundState, nowUs: Micros, timeoutUs: Micros): string {
  const { offset, invoked, droppedWrite, committedIn, payments } = refund;
  const wait = formatDuration(nowUs - invoked.at);
  const drop = droppedWrite ? `A payment for #${offset} ${describeDrop(droppedWrite)}.` : '';
  switch (state) {
    case 'rejected':
      return `The lag was already ${MAX_LAG}, which is the limit here, so the broker rejected this refund.`;
    case 'waiting':
      return `${drop} After ${wait} in the log, #${offset} is still unpaid.`;
    case 'paid':
      return `${drop} ${describePayment(payments[0] as Write, wait)}`;
    case 'skipped':
      return `${drop || `${committedIn?.sent.to} crashed before it paid #${offset}.`} The committed offset is past it, so no consumer will read it again.`;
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
    state === 'skipped' && !droppedWrite ? committedIn : (findAbandonedBatch(refund) ?? payments[0]?.batch);
  if (batch?.crashedAt)
    marks.push({ node: batch.sent.to, at: batch.crashedAt, label: 'crash', tone: 'fault' });
  if (batch?.replacedAt)
    marks.push({ node: 'broker', at: batch.replacedAt, label: 'timeout', tone: 'waiting' });
  const writes = [...payments, ...(droppedWrite ? [droppedWrite] : [])];
  const flights = [
    committedIn,
    committedIn?.commit,
    ...writes.flatMap((write) => [write.batch, write, write.reply]),
  ];
  return {
    text: describeRefund(refund, state, nowUs, timeoutUs).trim(),
    marks,
    omitsRepeats: droppedWrite !== undefined && !committedIn,
    // A message that is still under way gets its end later, and so is left out.
    entries: flights.flatMap((flight) => (flight?.end ? [flight.sent, flight.end] : [])),
  };
}
