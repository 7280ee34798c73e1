/** The words for the messages, operations, disk writes and timers of orders, comments and payments. */

import {
  defineLabels,
  formatOperand,
  type LabelTables,
  reply,
  TIMEOUT,
  WORK,
  withOperand,
} from '#/engine/contracts/labels';
import type { OrdersDisk, OrdersMessages } from './types';

const orderTables: LabelTables<OrdersMessages, OrdersDisk> = {
  title: 'Orders',
  messages: {
    order: 'order',
    confirmation: reply('confirmation'),
    hello: 'hello',
    certificate: reply('certificate'),
    lookup: 'lookup',
    address: reply('address'),
    'wrong address': reply('“not here”'),
  },
  operations: {
    order: withOperand('order'),
    resend: 'second try',
    deploy: 'deployment',
    move: 'change of address',
    'move out': 'move',
  },
  writes: {
    ledger: { append: ({ orderNumber }) => `records order ${orderNumber}` },
    keys: { append: ({ orderNumber }) => `saves key ${orderNumber}` },
    address: 'stores the new address',
    field: 'switches to the new address field',
    reads: 'saves which address fields it reads',
    'moved at': 'notes that it has moved',
    'dual read ends at': 'notes how long it reads both fields',
    'last number': (orderNumber) => `saves number ${orderNumber}`,
  },
  timers: {
    'wait for': TIMEOUT,
    bake: WORK,
    'next order': 'next order timer',
    'address expiry': { noun: 'cached address', firedVerb: 'expires' },
    'end dual read': { noun: 'time for reading both fields', firedVerb: 'ends' },
    close: { noun: 'grace period', firedVerb: 'ends' },
  },
};

export const orderLabels = defineLabels(orderTables);

export const commentLabels = defineLabels<OrdersMessages, OrdersDisk>({
  ...orderTables,
  title: 'Comments',
  messages: {
    ...orderTables.messages,
    order: 'comment',
    confirmation: reply('answer'),
    'wrong address': reply('refusal'),
  },
  operations: { comment: 'comment', resend: 'second try', 'move out': 'end of new comments' },
  writes: { ...orderTables.writes, ledger: { append: 'shows the comment to your friends' } },
});

export const paymentLabels = defineLabels<OrdersMessages, OrdersDisk>({
  ...orderTables,
  title: 'Payments',
  messages: { ...orderTables.messages, order: 'payment request', confirmation: reply('receipt') },
  operations: { pay: (amount) => `payment of ${formatOperand(amount)} dollars` },
  writes: { ...orderTables.writes, ledger: { append: ({ amount }) => `charges ${amount} dollars` } },
});
