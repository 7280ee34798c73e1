/** Says how a visitor got a price, from the read's own messages and the state of the cache that it met. */

import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Entry, EntryOf } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { second } from '#/engine/units';
import { CACHE_TIMEOUT_US } from '../reader';
import { formatPrice } from '../types';

/** What the judge notes when a message leaves. */
export interface MessageContext {
  /** For Admin's messages. */
  change?: PriceChange | undefined;
  /** For a hit or a miss. On a set, it would keep every earlier entry alive. */
  met?: CacheContents;
  /** For a row, which the database sends from a timer. */
  query?: VisitMessage | undefined;
}

export type VisitMessage = LoggedMessage<MessageContext>;

export interface PriceChange {
  readonly invoked: EntryOf<'invoked'>;
  readonly price: number;
  readonly write: VisitMessage;
  /** The first that arrived, or else the latest that was dropped. */
  deletion?: VisitMessage;
  /** The trace entry of its first dropped delete. */
  firstDrop?: Entry;
}

/** A set that reached the cache. */
interface Fill {
  readonly price: number;
  readonly set: VisitMessage;
  /** A newer price's change, whose delete had arrived before the set. */
  readonly overtaker: PriceChange | undefined;
}

export type CacheContents =
  | { readonly type: 'entry' | 'refusal'; readonly fill: Fill }
  | { readonly type: 'start' | 'delete' | 'expiry' | 'crash' };

export interface Visit {
  readonly invoked: EntryOf<'invoked'>;
  /** The latest change that the database had saved when the visitor came, and the latest confirmed price. */
  readonly change: PriceChange | undefined;
  readonly confirmedPrice: number;
  messages: VisitMessage[];
  hasWaited: boolean;
  /** The highest price that the database has saved since the visitor came. */
  laterPrice?: number;
  /** What the latest get met, once its answer has arrived. */
  met?: CacheContents | undefined;
}

type LaneMark = Explanation['marks'][number];

/** A visit this long after a late set is left out of the lanes, where it would squeeze the race into a corner. */
const MAX_DRAWN_US = 3 * second;
const EMPTY_REASONS = {
  start: 'The cache was still empty.',
  delete: 'A delete had emptied the cache.',
  expiry: 'The entry’s TTL had run out.',
  crash: 'The cache had restarted empty.',
};
const EMPTY_LABELS = { start: 'empty', delete: 'deleted', expiry: 'expired', crash: 'empty' };

const markEnd = (message: VisitMessage | undefined, label: string, tone: LaneMark['tone']): LaneMark[] =>
  message?.end ? [{ node: message.sent.to, at: message.end.at, label, tone }] : [];

/** Returns the messages of a late set, and of the change that overtook it. */
const listRace = ({ set, overtaker }: Fill) => [
  set.trigger?.subject.query,
  set.trigger,
  set,
  overtaker?.write,
  overtaker?.deletion,
];

function describeCache({ met, change }: Visit, isOld: boolean): string {
  if (!met) return `The cache didn’t answer within ${formatDuration(CACHE_TIMEOUT_US)}.`;
  if (!('fill' in met)) return EMPTY_REASONS[met.type];
  const price = formatPrice(met.fill.price);
  if (met.type === 'refusal') return `The cache had refused “set ${price}”, which had no valid lease.`;
  if (!isOld || !change) return `The cache had ${price}.`;
  return met.fill.overtaker
    ? `A slow “set ${price}” reached the cache after the delete for ${formatPrice(met.fill.overtaker.price)}.`
    : `The price was ${formatPrice(change.price)}, but no delete for it had reached the cache.`;
}

/** @param price What the visitor saw. */
export function explainVisit(
  visit: Visit,
  { at }: Entry,
  price: number | undefined,
  isOld: boolean,
  connections: number,
): Explanation {
  const { invoked, met, change, messages, hasWaited, laterPrice = 0 } = visit;
  const wait = formatDuration(at - invoked.at);
  const sentences = [
    hasWaited && 'Another read had the lease, so Web had to wait.',
    (met || messages.at(-1)?.sent.kind !== 'wait') && describeCache(visit, isOld),
    messages.at(-1)?.sent.kind === 'rejected' && `The database was full, with ${connections} queries.`,
    price === undefined
      ? 'The visitor got no price.'
      : `The visitor saw ${formatPrice(price)} after ${wait}.`,
    !isOld && price !== undefined && price < laterPrice && 'The price rose during this visit.',
  ];
  const text = sentences.filter(Boolean).join(' ');
  const fill = met && 'fill' in met && (isOld || met.type === 'refusal') ? met.fill : undefined;
  const isLongAfter = isOld && fill?.overtaker && invoked.at - fill.set.sent.at > MAX_DRAWN_US;
  const own = isLongAfter ? [] : [...messages.slice(0, 2), ...messages.slice(2).slice(-4)];
  const marks: LaneMark[] = [];
  const causes: (VisitMessage | undefined)[] = [];
  if (fill && (fill.overtaker || met?.type === 'refusal')) {
    causes.push(...listRace(fill));
    marks.push(...(isOld ? markEnd(fill.set, 'stale', 'harm') : markEnd(fill.set, 'refused', 'ok')));
  } else if (isOld && change) {
    // Only a dropped delete is drawn: one that has arrived by now came after this visitor's get.
    if (change.deletion?.end?.type === 'dropped') causes.push(change.deletion);
    if (invoked.at - change.write.sent.at < MAX_DRAWN_US) causes.push(change.write);
  } else if (met && !('fill' in met)) {
    const get = messages.findLast(({ sent }) => sent.kind === 'get');
    marks.push(...markEnd(get, EMPTY_LABELS[met.type], 'plain'));
  }
  return {
    text,
    marks,
    entries: listEntries([...causes, ...own]),
    omitsRepeats: own.length < messages.length,
  };
}

export function explainChange({ price, write, deletion }: PriceChange): Explanation {
  const fate = deletion?.end?.type === 'delivered' ? 'reached the cache' : 'didn’t arrive';
  return {
    text: `The database saved ${formatPrice(price)}. Admin’s delete ${fate}.`,
    entries: listEntries([write, deletion]),
    marks: markEnd(write, 'saved', 'stored'),
  };
}
