/** The words for the messages, operations, disk writes and timers of orders, comments and payments. */

import {
  defineLabels,
  formatOperand,
  type LabelTables,
  refusal,
  reply,
  TIMEOUT,
  WORK,
  withOperand,
} from '#/engine/contracts/labels';
import { detectField } from './address-field';
import { AMOUNT_OFFSET, readAmountText } from './secure-channel';
import { type OrdersDisk, type OrdersMessages, SERVER_ROLE, type SecureOrder } from './types';

/** Returns what an eavesdropper sees of the amount: its words, or else two bytes. */
export function formatSecureOrder(order: SecureOrder): string {
  const text = readAmountText(order);
  if (text !== null) return text;
  return order.bytes
    .slice(AMOUNT_OFFSET, AMOUNT_OFFSET + 2)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join(' ');
}

function formatOrder(order: OrdersMessages['order']): string {
  if ('bytes' in order) return formatSecureOrder(order);
  const field = detectField(order);
  return field ? `${field}: Elm St` : `order ${order.orderNumber}`;
}

export const formatComment = (orderNumber: number): string =>
  orderNumber === 1 ? 'Happy birthday' : `Comment ${orderNumber}`;

const orderTables: LabelTables<OrdersMessages, OrdersDisk> = {
  title: 'Orders',
  icons: {
    app: 'phone',
    web: 'browser',
    kitchen: 'kitchen',
    router: 'router',
    'address book': 'address-book',
  },
  messages: {
    order: { noun: 'order', text: formatOrder },
    confirmation: reply('confirmation', ({ orderNumber }) => `confirm ${orderNumber}`),
    hello: 'hello',
    certificate: reply('certificate'),
    lookup: 'lookup',
    address: reply('address', ({ address }, { getName }) =>
      address === null ? 'no address' : `use ${getName(address)}`,
    ),
    'wrong address': refusal('“not here”'),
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

const CHANGES: Readonly<Record<string, string>> = {
  deploy: 'new code',
  move: 'updated',
  'move out': 'Sam moves',
};

export const orderLabels = defineLabels<OrdersMessages, OrdersDisk>({
  ...orderTables,
  lanes: { call: ({ f }) => CHANGES[f] ?? null },
});

export const commentLabels = defineLabels<OrdersMessages, OrdersDisk>({
  ...orderTables,
  title: 'Comments',
  icons: { app: 'phone' },
  messages: {
    ...orderTables.messages,
    order: { noun: 'comment', text: ({ orderNumber }) => formatComment(orderNumber) },
    confirmation: reply('answer', 'I have it'),
    'wrong address': refusal('refusal', 'refused'),
  },
  operations: { comment: 'comment', resend: 'second try', 'move out': 'end of new comments' },
  writes: { ...orderTables.writes, ledger: { append: 'shows the comment to your friends' } },
});

export const paymentLabels = defineLabels<OrdersMessages, OrdersDisk>({
  ...orderTables,
  title: 'Payments',
  icons: { app: 'phone', [SERVER_ROLE]: 'card' },
  messages: {
    ...orderTables.messages,
    order: {
      noun: 'payment request',
      text: (order) => ('amount' in order ? `pay $${order.amount}, key ${order.orderNumber}` : null),
    },
    confirmation: reply('receipt', ({ orderNumber }) => `receipt, key ${orderNumber}`),
  },
  operations: {
    pay: (amount) => `payment of ${formatOperand(amount)} dollars`,
    'pay again': 'second payment for the same pizza',
  },
  writes: { ...orderTables.writes, ledger: { append: ({ amount }) => `charges ${amount} dollars` } },
});
