/** Reads from an order's messages what the router did to it, and how it ended. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatCount, formatList } from '#/engine/text';
import { ms } from '#/engine/units';
import { AMOUNT_OFFSET } from '../../secure-channel';
import type { Certificate, SecureOrder } from '../../types';

export interface Order {
  readonly invoked: EntryOf<'invoked'>;
  /** One chain, as far as it came: hello, certificate, order and confirmation, each to the router and from it. */
  readonly messages: LoggedMessage[];
  completed?: EntryOf<'completed' | 'late'>;
  baked?: { readonly at: Micros; readonly amount: number };
  /** Sam crashed after he had answered the hello. */
  isKeyErased?: boolean;
  rejection?: 'key' | 'mac' | 'amount';
}

export interface OrderResult {
  readonly isKeyFaked: boolean;
  /** From the left, or 0 for none. */
  readonly flippedBit: number;
  readonly heldUs: Micros;
  readonly isCardRead: boolean;
  readonly isSent: boolean;
  readonly isForwarded: boolean;
  /** What the phone showed when it stopped waiting. */
  readonly answer: 'confirmed' | 'refused' | 'timed-out';
  readonly rejection: Order['rejection'];
  readonly pizzas: number;
  /** Sam baked after the phone had given up. */
  readonly isLate: boolean;
}

const ANSWERS = { ok: 'confirmed', failed: 'refused', unknown: 'timed-out' } as const;
const REJECTIONS = {
  key: 'Sam’s crash had erased this connection, so he discarded the order.',
  mac: 'The MAC didn’t fit, so Sam rejected the order.',
  amount: 'The amount was no longer a digit from 1 to 9, so Sam rejected the order.',
};

const listOfKind = ({ messages }: Order, kind: string) => messages.filter(({ sent }) => sent.kind === kind);
const getBody = (message?: LoggedMessage) => message?.sent.body as SecureOrder | undefined;
const getAmountByte = (message: LoggedMessage) => Number(getBody(message)?.bytes[AMOUNT_OFFSET]);

export function readResult(order: Order, completed: EntryOf<'completed' | 'late'>): OrderResult {
  const keys = listOfKind(order, 'certificate').map(({ sent }) => (sent.body as Certificate).key);
  const isKeyFaked = new Set(keys).size > 1;
  const [own, forwarded] = listOfKind(order, 'order');
  const mask = own && forwarded && !isKeyFaked ? getAmountByte(own) ^ getAmountByte(forwarded) : 0;
  const heldUs = forwarded ? forwarded.sent.at - Number(own?.end?.at) : 0;
  const isOpen = !getBody(own)?.isEncrypted && (mask > 0 || heldUs > 0);
  return {
    isKeyFaked,
    flippedBit: mask && 9 - mask.toString(2).length,
    heldUs,
    isCardRead: forwarded !== undefined && (isKeyFaked || isOpen),
    isSent: own !== undefined,
    isForwarded: forwarded !== undefined,
    answer: ANSWERS[completed.outcome],
    rejection: order.rejection,
    pizzas: order.baked?.amount ?? 0,
    isLate: order.baked !== undefined && order.baked.at > completed.at,
  };
}

function describeAttack(order: Order, result: OrderResult): string | false {
  const { isKeyFaked, isCardRead, isForwarded, flippedBit, heldUs } = result;
  const body = getBody(listOfKind(order, 'order')[0]);
  const deeds = [
    isKeyFaked && 'faked Sam’s key',
    isCardRead && 'read the card number',
    isKeyFaked && isForwarded && `wrote a new order${body?.mac === null ? '' : ' with a valid MAC'}`,
    flippedBit > 0 && `flipped bit ${flippedBit} of the ${body?.isEncrypted ? 'encrypted ' : ''}amount`,
    heldUs > 0 && `held the order for ${heldUs / ms} ms`,
  ].filter((deed) => deed !== false);
  if (deeds.length === 0) return isForwarded && 'The router passed the order on unchanged.';
  return `The router ${formatList(deeds)}.`;
}

function describeEnd({ messages }: Order, { answer, rejection, pizzas, isLate }: OrderResult): string {
  if (answer === 'refused') return 'The signature didn’t fit that key, so the phone never sent the order.';
  if (rejection) return REJECTIONS[rejection];
  const last = messages.at(-1);
  const loss = describeLoss(last) ?? 'found Sam down';
  if (pizzas === 0) return `The ${last?.sent.kind === 'order' ? 'order' : 'key exchange'} ${loss}.`;
  const baking = `Sam baked ${formatCount(pizzas, 'pizza')}`;
  if (isLate) return `${baking} after the phone had given up.`;
  if (answer === 'confirmed') return `${baking}, and Nora got a confirmation.`;
  return `${baking}, but the confirmation ${last?.end?.type === 'dropped' ? loss : 'came after the phone had given up'}.`;
}

export function explainOrder(order: Order, result: OrderResult): Explanation {
  const { messages, baked, completed } = order;
  const { answer, isCardRead, pizzas, rejection } = result;
  const forwarded = listOfKind(order, 'order')[1];
  const marks: Explanation['marks'][number][] = [];
  if (isCardRead && forwarded)
    marks.push({ node: 'router', at: forwarded.sent.at, label: 'reads card', tone: 'failed' });
  if (rejection && forwarded?.end)
    marks.push({ node: 'kitchen', at: forwarded.end.at, label: 'rejects', tone: 'waiting' });
  if (baked) {
    const tone = pizzas > 1 ? 'failed' : 'ok';
    marks.push({ node: 'kitchen', at: baked.at, label: formatCount(pizzas, 'pizza'), tone });
  }
  if (completed && answer !== 'confirmed') {
    const label = answer === 'refused' ? 'stops' : 'gives up';
    marks.push({ node: 'phone', at: completed.at, label, tone: 'waiting' });
  }
  const text = [describeAttack(order, result), describeEnd(order, result)].filter(Boolean).join(' ');
  return { text, marks, entries: listEntries(messages) };
}
