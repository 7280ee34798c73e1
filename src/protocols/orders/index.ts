/** A pizza shop: apps send numbered orders, and a kitchen bakes and confirms them. */

import { defineProtocol, type Json, type Protocol } from '#/sim';
import type { ProtocolModule } from '../module';
import { asMessage } from '../selectors';
import { addressBook } from './address-book';
import { detectField } from './address-field';
import { app } from './app';
import { kitchen } from './kitchen';
import { DEFAULT_PARAMS, type OrdersParams, PARAM_CHOICES } from './params';
import { router } from './router';
import { AMOUNT_OFFSET, readPlaintext } from './secure-channel';
import { alarmsSpec, attackSpec, moveSpec, pizzasSpec, renameSpec } from './spec';
import { createIsBaked, getLedger, getOrders, getTotals } from './totals';
import { formatOrderId, type OrdersDisk, type OrdersMessages } from './types';

/** Labels a message with what an eavesdropper could read. */
function formatMessage(message: { readonly kind: string; readonly body: Json }): string | null {
  const { kind, body } = asMessage<OrdersMessages>(message);
  if (kind === 'address') return body.address;
  if (kind === 'confirmation') return `ok ${body.orderNumber}`;
  if (kind !== 'order') return null;
  if (!('bytes' in body))
    return (
      detectField(body) ??
      (body.amount === 1 ? `order ${body.orderNumber}` : `order ${body.orderNumber}: ${body.amount}`)
    );
  const text = readPlaintext(body, null);
  if (text !== null) return /\d+ pizzas?/.exec(text)?.[0] ?? 'noise';
  // Only two bytes of ciphertext fit in the label, so show the amount, which the bit-flip attack changes.
  return body.bytes
    .slice(AMOUNT_OFFSET, AMOUNT_OFFSET + 2)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join(' ');
}

export const ordersProtocol: Protocol<OrdersMessages, OrdersParams, OrdersDisk> = {
  name: 'orders',
  roles: { app, kitchen, 'address book': addressBook, router },
  assumes: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'heal', 'rule', 'crash', 'restart'],
  params: DEFAULT_PARAMS,
};

export const orders: ProtocolModule = {
  protocol: defineProtocol(ordersProtocol),
  observers: {
    /** Example: "20 orders, 29 pizzas, 0 without". */
    totals(view) {
      const { orders: orderCount, pizzas: pizzaCount, none } = getTotals(view);
      return `${orderCount} orders, ${pizzaCount} pizzas, ${none} without`;
    },
  },
  specs: { pizzas: pizzasSpec, attack: attackSpec, moved: moveSpec, renamed: renameSpec, alarms: alarmsSpec },
  formatMessage,
  properties: {
    'a confirmation means a pizza': {
      description: 'Every customer with a confirmation gets a pizza.',
      holds(view) {
        const isBaked = createIsBaked(view);
        return getOrders(view).every((order) => order.status !== 'confirmed' || isBaked(order));
      },
    },
    'no order is baked twice': {
      description: 'No order is baked twice.',
      holds(view) {
        const bakedOrderIds = getLedger(view).map(formatOrderId);
        return new Set(bakedOrderIds).size === bakedOrderIds.length;
      },
      isMonotonic: true,
    },
    'nobody gets what was not ordered': {
      description: 'Nobody gets pizzas that were not ordered.',
      holds: (view) => getTotals(view).extra === 0,
    },
    'every pizza has an address': {
      description: 'Every pizza has an address.',
      holds: (view) => getLedger(view).every(({ to }) => to !== null),
      isMonotonic: true,
    },
  },
  limitations: [
    'Pizzas are baked at once, or one after another as fast as they come: the oven is never full.',
    'An app that crashes forgets its pending orders. Only its last order number is on disk.',
    'The kitchen remembers order numbers for ever.',
    'The cipher is a toy, and confirmations travel in the open.',
  ],
  choices: PARAM_CHOICES,
  minimums: { intervalUs: 1_000 },
};
