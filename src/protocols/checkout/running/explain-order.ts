/** Says what became of an order, from its own messages and the crash that it met. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { hasOutbox, repeatsMessages, type ShopParams } from './roles';

/** Its subject is its order, with the shop's latest crash between the save and this message. */
export type OrderMessage = LoggedMessage<
  { readonly order: TrackedOrder; readonly crash: Crash | undefined } | undefined
>;

export interface Crash {
  readonly at: Micros;
  /** The orders whose message it erased. */
  readonly erased: readonly TrackedOrder[];
}

export type OrderState = 'unreached' | 'rejected' | 'waiting' | 'lost' | 'shipped' | 'ignored' | 'doubled';

export interface TrackedOrder {
  readonly id: string;
  readonly startUs: Micros;
  readonly number: number;
  request?: OrderMessage;
  savedAt?: Micros;
  /** Whether the shop will send its “ship”, now or after a restart. */
  isPending: boolean;
  /** Whether its first “ship” had to wait for a place in the batch. */
  wasQueued?: boolean;
  /** The first “ship”, and the latest few. */
  ships: readonly OrderMessage[];
  /** All that were sent. */
  shipCount: number;
  /** The first three that arrived. */
  arrivals: readonly OrderMessage[];
  parcelCount: number;
  /** The shop's latest crash while the order was pending. */
  crash?: Crash;
  state?: OrderState;
}

type LaneMark = Explanation['marks'][number];

export const isLost = ({ savedAt, parcelCount, isPending, ships }: TrackedOrder): boolean =>
  savedAt !== undefined && parcelCount === 0 && !isPending && ships.every(({ end }) => end);

export const countLost = (crash: Crash | undefined): number => crash?.erased.filter(isLost).length ?? 0;

/** Returns what became of a message that was dropped, as in “got lost”. */
export function describeDrop(message: LoggedMessage): string | undefined {
  const { end } = message;
  if (end?.type !== 'dropped') return undefined;
  return describeLoss(message) ?? `found ${end.to === 'payments' ? 'Payments' : `the ${end.to}`} down`;
}

const describeQueue = ({ number }: TrackedOrder, { batchSize }: ShopParams) =>
  `The shop sends only its ${batchSize} oldest messages, so #${number} had to wait.`;

function describeDelay(order: TrackedOrder, params: ShopParams): string {
  const drop = order.ships.map(describeDrop).find(Boolean);
  if (drop) return `A “ship” for #${order.number} ${drop}.`;
  return order.wasQueued
    ? describeQueue(order, params)
    : `The shop saved #${order.number}, and crashed before it sent “ship”.`;
}

function describeLostOrder({ number, ships: [first], crash }: TrackedOrder, params: ShopParams): string {
  if (!first)
    return `The shop saved #${number}, and crashed before it sent “ship”. Nothing on its disk remembers that step.`;
  if (!repeatsMessages(params))
    return `The only “ship” for #${number} ${describeDrop(first)}. The customer has paid, and gets no lamp.`;
  const count = countLost(crash);
  const total = count > 1 ? ` So far, that crash has lost ${count} orders.` : '';
  return `No “ship” for #${number} arrived. The next retry was only in memory, and the shop’s crash erased it.${total}`;
}

function describeParcel(order: TrackedOrder, params: ShopParams): string {
  const {
    number,
    ships,
    arrivals: [arrival],
    savedAt = 0,
  } = order;
  const parcel = `The lamp left ${formatDuration((arrival?.end?.at ?? 0) - savedAt)} after the payment.`;
  const [first] = ships;
  if (order.wasQueued) return `${describeQueue(order, params)} ${parcel}`;
  if (first?.subject?.crash) return `The shop crashed, but #${number} was in its outbox. ${parcel}`;
  if (!first || first === arrival) return `The first “ship” for #${number} arrived. ${parcel}`;
  return `The first “ship” for #${number} ${describeDrop(first) ?? 'was slow'}, but a repeat arrived. ${parcel}`;
}

/** Says why the shop repeated a “ship” that arrived. */
function describeRepeat({ number, arrivals }: TrackedOrder): string {
  const [earlier, later] = arrivals.toSorted((a, b) => a.sent.id - b.sent.id);
  if (!earlier || !later) throw new Error(`#${number} hasn’t arrived twice.`);
  const { reply } = earlier;
  const drop = reply?.end && reply.end.id < later.sent.id && describeDrop(reply);
  if (drop) return `The “confirm” for #${number} ${drop}, so the shop repeated “ship”.`;
  if (later.subject?.crash !== earlier.subject?.crash)
    return `The shop restarted with #${number} still in its outbox, so it repeated “ship”.`;
  const wait = formatDuration(later.sent.at - earlier.sent.at);
  return `After ${wait}, the shop had no “confirm” for #${number}, so it repeated “ship”.`;
}

function describeOrder(order: TrackedOrder, state: OrderState, params: ShopParams): string {
  switch (state) {
    case 'unreached':
      return `Order #${order.number} found the shop down. The customer paid nothing, and gets no lamp.`;
    case 'rejected':
      return `Our simulation has room for only ${params.maxUnconfirmed} unconfirmed messages. So the shop rejected #${order.number}, and took no money.`;
    case 'waiting':
      return `${describeDelay(order, params)} The message is still in ${hasOutbox(params) ? 'the outbox, on disk' : 'the shop’s memory'}.`;
    case 'lost':
      return describeLostOrder(order, params);
    case 'shipped':
      return describeParcel(order, params);
    case 'ignored':
      return `${describeParcel(order, params)} The warehouse ignored a second copy, because it knew the number.`;
    case 'doubled':
      return `${describeRepeat(order)} The warehouse sent a lamp for each copy.`;
  }
}

function listMarks({ savedAt, crash, arrivals, parcelCount }: TrackedOrder, state: OrderState): LaneMark[] {
  const marks = arrivals.map(({ end }, index): LaneMark => {
    const place = { node: 'warehouse', at: end?.at ?? 0 };
    if (index === 0) return { ...place, label: 'lamp', tone: 'ok' };
    return parcelCount > 1
      ? { ...place, label: '2nd lamp', tone: 'harm' }
      : { ...place, label: 'ignored', tone: 'plain' };
  });
  if (savedAt !== undefined) marks.push({ node: 'shop', at: savedAt, label: 'saved', tone: 'stored' });
  if (crash)
    marks.push({ node: 'shop', at: crash.at, label: 'crash', tone: state === 'lost' ? 'harm' : 'fault' });
  return marks;
}

/** A third “ship” can be under way when the second lamp leaves, so its lamp is marked once it has arrived. */
function markThirdLamp(
  { arrivals: [, , third], parcelCount }: TrackedOrder,
  drawn: readonly OrderMessage[],
): LaneMark[] {
  return third?.end && parcelCount > 2 && drawn.includes(third)
    ? [{ node: 'warehouse', at: third.end.at, label: '3rd lamp', tone: 'harm' }]
    : [];
}

/** Returns the explanation of the order as it is now. Messages that are still under way get their ends later. */
export function explainOrder(order: TrackedOrder, state: OrderState, params: ShopParams): () => Explanation {
  const text = describeOrder(order, state, params);
  const marks = listMarks(order, state);
  const messages = [order.request, ...order.ships, ...order.arrivals].flatMap((message) => [
    message,
    message?.reply,
  ]);
  const { ships } = order;
  const omitsRepeats = order.shipCount > new Set([...order.ships, ...order.arrivals]).size;
  return () => ({
    text,
    omitsRepeats,
    marks: state === 'doubled' ? [...marks, ...markThirdLamp(order, ships)] : marks,
    entries: listEntries(messages),
  });
}
