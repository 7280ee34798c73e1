/**
 * The orders protocol relabelled as payments. An order is a payment in dollars, its number is an idempotency
 * key, and a confirmation is a receipt. Only defaults, labels, specs and properties differ.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol } from '#/engine/sim';
import { type AppState, app } from './app';
import { orders, ordersProtocol } from './index';
import { paymentLabels } from './labels';
import { isConfirmed } from './order-outcomes';
import { DEFAULT_PARAMS } from './params';
import { paymentScene } from './payment-scene';
import { paymentSpec } from './payment-spec';
import { type ServerState, server } from './server';
import { type OrdersRole, SERVER_ROLE } from './types';

const buyer: OrdersRole<AppState> = {
  ...app,
  describe(state: AppState) {
    const placedOrders = Object.values(state.orders);
    const receiptCount = placedOrders.filter(isConfirmed).length;
    const isWaiting = placedOrders.some(({ status }) => status === 'pending');
    const outcomeLabel = receiptCount > 0 ? 'has a receipt' : 'doesn’t know';
    const statusLabel = isWaiting ? 'no receipt yet' : outcomeLabel;
    return {
      label: placedOrders.length === 0 ? 'ready to pay' : statusLabel,
      facts: [
        {
          name: 'requests sent',
          value: String(placedOrders.reduce((sum, { attempts }) => sum + attempts, 0)),
        },
        { name: 'receipts', value: String(receiptCount) },
      ],
    };
  },
};

const paymentService: OrdersRole<ServerState> = {
  ...server,
  describe(_state, durable) {
    const charges = durable.ledger ?? [];
    const totalLabel = `${charges.reduce((sum, { amount }) => sum + amount, 0)} dollars`;
    const keys = (durable.keys ?? []).map(({ orderNumber }) => orderNumber);
    return {
      label: totalLabel,
      facts: [
        { name: 'charged', value: totalLabel },
        { name: 'keys saved apart', value: keys.join(', ') || 'none' },
      ],
    };
  },
};

export const payments: ProtocolModule = {
  protocol: defineProtocol({
    ...ordersProtocol,
    name: 'payments',
    roles: { app: buyer, [SERVER_ROLE]: paymentService },
    params: { ...DEFAULT_PARAMS, sends: 'with retries', timeoutUs: 300_000, workUs: 80_000 },
  }),
  specs: { paid: paymentSpec },
  labels: paymentLabels,
  scenes: { payment: paymentScene },
  limitations: [
    'The service keeps every key for ever.',
    'It doesn’t check that a request with a known key asks for the same amount.',
    'A phone that crashes forgets its purchase.',
  ],
  choices: orders.choices,
  minimums: orders.minimums ?? {},
};
