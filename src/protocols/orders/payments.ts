/**
 * The shop's till: the same app and kitchen, but an order is a payment in dollars, its number an idempotency key, and a
 * confirmation a receipt. Only what they say differs; what it leaves out is said below.
 */

import type { Json, Role, View } from '#/sim';
import type { ProtocolModule } from '../module';
import { type AppState, app } from './app';
import { orders } from './index';
import { kitchen } from './kitchen';
import { isSame, ledgerOf, type OrderNumber } from './order';
import { paid } from './tell/paid';
import { bakedFor, bakedIn, ordersIn, totalsOf } from './totals';

const keysIn = (durable: Readonly<Record<string, Json>>): readonly OrderNumber[] =>
  (durable.numbers ?? []) as unknown as readonly OrderNumber[];

const buyer: Role = {
  ...app,
  describe(state: AppState) {
    const placed = Object.values(state.orders);
    const receipts = placed.filter(({ saw }) => saw === 'confirmation').length;
    const isWaiting = placed.some(({ saw }) => saw === 'nothing yet');
    const words = isWaiting ? 'no receipt yet' : receipts > 0 ? 'has a receipt' : 'doesn’t know';
    return {
      words: placed.length === 0 ? 'ready to pay' : words,
      emphasis: 'filled',
      facts: [
        { name: 'requests sent', value: String(placed.reduce((sum, { tries }) => sum + tries, 0)) },
        { name: 'receipts', value: String(receipts) },
      ],
    };
  },
};

const till: Role = {
  ...kitchen,
  describe(_state, durable) {
    const charges = ledgerOf(durable);
    const words = `${charges.reduce((sum, { amount }) => sum + amount, 0)} dollars`;
    const keys = keysIn(durable).map(({ n }) => n);
    return {
      words,
      facts: [
        { name: 'charged', value: words },
        { name: 'keys saved apart', value: keys.join(', ') || 'none' },
      ],
    };
  },
};

export const payments: ProtocolModule = {
  protocol: {
    ...orders.protocol,
    name: 'payments',
    roles: { app: buyer, kitchen: till },
    params: { ...orders.protocol.params, sends: 'with retries', timeoutUs: 300_000, workUs: 80_000 },
  },
  observers: {
    /** "receipt, 20 dollars". */
    ending(view) {
      const saw = ordersIn(view).map((order) => (order.saw === 'confirmation' ? 'receipt' : 'no receipt'));
      return `${saw.join(' and ') || 'nothing asked'}, ${totalsOf(view).pizzas} dollars`;
    },
  },
  tellers: { paid },
  token({ kind, body }) {
    const { n, amount } = (body ?? {}) as { n?: number; amount?: number };
    return kind === 'order' ? `key ${n}: $${amount}` : null;
  },
  properties: {
    'charged at most once': {
      words: 'No purchase is charged twice.',
      holds(view: View) {
        const charges = bakedIn(view);
        return charges.every((one, i) => charges.findIndex((other) => isSame(one, other)) === i);
      },
      lasting: true,
    },
    'a receipt means a charge': {
      words: 'Every customer with a receipt has paid.',
      holds(view: View) {
        const isCharged = bakedFor(view);
        return ordersIn(view).every((order) => order.saw !== 'confirmation' || isCharged(order));
      },
    },
  },
  leavesOut: [
    'The service keeps every key for ever.',
    'It doesn’t check that a request with a known key asks for the same amount.',
    'A phone that crashes forgets its purchase.',
  ],
  choices: orders.choices,
  least: orders.least ?? {},
};
