/** Two purchases in the busy shop, and a check that compares only the totals of charges and parcels. */

import { getMood } from '#/engine/contracts/mood';
import type { GlyphName, Mark, Scene, SceneEvent, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount, formatList } from '#/engine/text';
import { getPendingCustomers } from './busy-shop-spec';
import { formatCustomer } from './crowd';
import { CUSTOMER_NAMES } from './customer';
import type { CheckoutMessages, Order } from './types';

const BUYERS = CUSTOMER_NAMES.slice(0, 2);

const getBuyerName = ({ from }: Order) => BUYERS.find((_, buyer) => formatCustomer(buyer) === from) ?? from;

/** Draws a customer, and what each of the three services has of theirs: a coin, an order or parcels. */
function drawBuyer(run: SceneRun, name: string, buyer: number): Mark[] {
  const { at, mark, history, view } = run;
  const customer = formatCustomer(buyer);
  const find = (key: string) =>
    getEffects<Order>(history, key).filter(({ value }) => value.from === customer);
  const [charges, orders, parcels] = [find('charges'), find('orders'), find('parcels')];
  const isForgotten = charges.length > 0 && orders.length === 0 && !getPendingCustomers(view).has(customer);
  const x = 60 * buyer - 30;
  function drawPlace(node: string, glyph: GlyphName, count: number, alt: string, tone?: SceneTone): Mark[] {
    const label: Mark = {
      type: 'text',
      node,
      at: at(node, x, 32),
      text: name,
      size: 15,
      tone,
      alt: `${name}: ${alt}`,
    };
    const cross: Mark = {
      type: 'glyph',
      node,
      at: at(node, x, 4),
      glyph: 'cross',
      size: 26,
      tone: mark(charges, 'failed' as const),
    };
    if (count === 0) return isForgotten ? [cross, label] : [label];
    const size = count > 1 ? 27 : 32;
    return [
      ...Array.from(
        { length: count },
        (_, i): Mark => ({
          type: 'glyph',
          node,
          at: at(node, x + (50 / count) * (i - (count - 1) / 2), 20 - size / 2),
          glyph,
          size,
        }),
      ),
      label,
    ];
  }
  const unsavedText = isForgotten ? 'forgotten' : 'not saved';
  const request = history.requests.find(({ id }) => id === buyer);
  return [
    { type: 'person', at: at('customers', x, -10), name, mood: getMood(request), size: 56 },
    { type: 'text', at: at('customers', x, 32), text: name },
    ...drawPlace('payments', 'coin', charges.length, formatCount(charges.length, 'charge')),
    ...drawPlace('shop', 'document', orders.length, orders.length > 0 ? 'saved' : unsavedText),
    ...drawPlace(
      'warehouse',
      'parcel',
      parcels.length,
      formatCount(parcels.length, 'parcel'),
      mark(parcels, undefined),
    ),
  ];
}

function drawCheck({ history }: SceneRun): Mark[] {
  const charges = getEffects(history, 'charges').length;
  const parcels = getEffects(history, 'parcels').length;
  const isEqual = charges === parcels;
  const [x, y] = [110, 272];
  return [
    {
      type: 'text',
      at: [x, y - 30],
      text: isEqual ? 'The check passes' : 'The check would fail',
      isLight: true,
    },
    {
      type: 'token',
      at: [x, y],
      glyph: isEqual ? 'tick' : 'cross',
      text: `${formatCount(charges, 'charge')}, ${formatCount(parcels, 'parcel')}`,
      tone: isEqual ? 'ok' : 'failed',
      look: isEqual ? 'solid' : 'outline',
      width: 212,
      height: 34,
    },
  ];
}

function describeEvent({ trigger, entries }: SceneEvent): string | null {
  const shipped = entries.flatMap((entry) =>
    entry.type === 'sent' && entry.kind === 'ship' ? `${getBuyerName(entry.body as Order)}’s` : [],
  );
  if (trigger.type === 'restarted')
    return shipped.length > 0
      ? `It restarts, and repeats ${formatList(shipped)} “ship”.`
      : 'It restarts, with no “ship” to repeat.';
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<CheckoutMessages>(trigger);
  if (kind === 'ship') return `The warehouse sends ${getBuyerName(body)} a parcel, and confirms it.`;
  if (kind !== 'receipt') return null;
  return shipped.length > 0
    ? `The shop saves ${getBuyerName(body)}’s order, and tells the warehouse.`
    : `The shop has forgotten ${getBuyerName(body)}’s order, and ignores the receipt.`;
}

export const totalsScene: Scene = {
  size: [380, 290],

  place: () => ({
    customers: { at: [64, 40], shape: 'none', size: [124, 80] },
    shop: { at: [64, 160], shape: 'box', size: [124, 86] },
    payments: { at: [316, 45], shape: 'box', size: [124, 86] },
    warehouse: { at: [316, 245], shape: 'box', size: [124, 86] },
  }),

  draw: (run) => [
    ...[-32, 32].map(
      (dx): Mark => ({ type: 'glyph', node: 'shop', at: run.at('shop', dx, -14), glyph: 'awning', size: 64 }),
    ),
    {
      type: 'token',
      node: 'shop',
      at: run.at('shop', 0, -36),
      text: run.getName('shop'),
      size: 15,
      height: 22,
    },
    ...['payments', 'warehouse'].map(
      (node): Mark => ({ type: 'text', node, at: run.at(node, 0, -28), text: run.getName(node) }),
    ),
    ...['shop', 'payments', 'warehouse'].map(
      (node): Mark => ({
        type: 'token',
        node,
        at: run.at(node, 0, 21),
        width: 124,
        height: 3,
        look: 'solid',
      }),
    ),
    ...BUYERS.flatMap((name, buyer) => drawBuyer(run, name, buyer)),
    ...drawCheck(run),
  ],

  drawMessage(message) {
    const { kind, body } = asMessage<CheckoutMessages>(message);
    if (kind === 'receipt') return { text: `${getBuyerName(body)}’s receipt`, tone: 'ok', size: 14 };
    return kind === 'ship'
      ? { text: `ship to ${getBuyerName(body)}`, tone: 'stored', look: 'solid', size: 14 }
      : null;
  },

  describeEvent,
};
