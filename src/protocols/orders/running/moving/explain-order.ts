/** Says where an order's address came from, and what the order found there. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation, Status } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { second } from '#/engine/units';
import { NAMES, QUIET_US } from './roles';

/** Sam's move out of a street. Without a drain, both times are the same. */
export interface Departure {
  readonly movedUs: Micros;
  readonly closedUs: Micros;
}

export interface Order {
  readonly invoked: EntryOf<'invoked'>;
  /** Only if the phone had no copy when the order was placed. */
  lookup?: LoggedMessage;
  /** The book's answer that the phone used, which may be that of an earlier or a later lookup. */
  address?: LoggedMessage | undefined;
  message?: LoggedMessage;
  /** Only if Sam left between the book's answer and the order's arrival. */
  departure?: Departure;
}

export const formatSeconds = (us: Micros): string => `${Number((us / second).toFixed(2))} s`;

function describeClosing({ movedUs, closedUs }: Departure, closesWhenQuiet: boolean): string {
  if (closesWhenQuiet) return `had heard nothing for ${formatSeconds(QUIET_US)}, and had closed`;
  return closedUs === movedUs
    ? 'had closed at once'
    : `had closed after ${formatSeconds(closedUs - movedUs)}`;
}

function describeOrder(order: Order, status: Status, closesWhenQuiet: boolean): string {
  const { invoked, lookup, address, message, departure } = order;
  const name = NAMES[invoked.node ?? ''];
  if (!message || !address) {
    const subject = lookup?.reply ? 'The book’s answer' : 'Its lookup';
    const loss = describeLoss(lookup?.reply ?? lookup) ?? 'found the book down';
    return `${name}’s phone had no address. ${subject} ${loss}, so the order never left.`;
  }
  const street = NAMES[message.sent.to];
  if (status === 'unknown') {
    const subject = message.reply ? `The confirmation from ${street}` : `The order for ${street}`;
    return `${subject} ${describeLoss(message.reply ?? message)}. ${name} can’t tell whether a pizza is coming.`;
  }
  if (!departure) {
    const source = lookup ? 'waited for the book’s answer' : 'used its cached address';
    return `${name}’s phone ${source}, “${street}”. Sam was still there.`;
  }
  const before = formatSeconds(departure.movedUs - address.sent.at);
  const after = formatSeconds(Number(message.end?.at) - departure.movedUs);
  const found =
    status === 'wrong'
      ? `when the kitchen ${describeClosing(departure, closesWhenQuiet)}`
      : 'while the kitchen was still draining';
  return `The book sent ${name} “${street}” ${before} before Sam moved. The order arrived ${after} after the move, ${found}.`;
}

/** Returns the explanation of an order that has just been decided. A “not here” gets its end later. */
export function explainOrder(order: Order, status: Status, closesWhenQuiet: boolean): () => Explanation {
  const { lookup, address, message, departure } = order;
  const text = describeOrder(order, status, closesWhenQuiet);
  const marks: Explanation['marks'][number][] = [];
  if (message && departure) {
    const { movedUs, closedUs } = departure;
    const node = message.sent.to;
    marks.push({ node, at: movedUs, label: 'Sam moves', tone: 'waiting' });
    if (closedUs > movedUs) marks.push({ node, at: closedUs, label: 'closes', tone: 'failed' });
  }
  const asked = address ? [address.trigger, address] : [lookup, lookup?.reply];
  return () => ({ text, marks, entries: listEntries([...asked, message, message?.reply]) });
}
