/** The words for the messages, operations, disk writes and timers of the shop. */

import { defineLabels, refusal, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import { getCustomerName } from './customer';
import type { CheckoutDisk, CheckoutMessages } from './types';

export const checkoutLabels = defineLabels<CheckoutMessages, CheckoutDisk>({
  title: 'Checkout',
  icons: {
    customer: 'users',
    crowd: 'users',
    train: 'phone',
    shop: 'store',
    payments: 'card',
    warehouse: 'warehouse',
  },
  messages: {
    order: {
      noun: 'order',
      text: (order) =>
        'buyer' in order ? `order ${order.buyer + 1}` : `${getCustomerName(order.orderNumber)} orders`,
    },
    page: 'page',
    confirmed: reply('“thanks”', 'thanks'),
    error: refusal('error'),
    charge: 'charge',
    receipt: reply('receipt'),
    rejection: refusal('rejection'),
    ship: { noun: 'ship order', text: (order) => `ship to ${getCustomerName(order.orderNumber)}` },
    shipped: reply('confirmation', 'got it'),
  },
  operations: {
    buy: (item) => `order of a ${String(item)}`,
    move: 'move to a new address',
    search: 'search for the new address',
  },
  writes: {
    orders: {
      append: ({ orderNumber, message }) =>
        `saves order ${orderNumber}${message ? ' and its message to the warehouse' : ''}`,
    },
    sent: { append: ({ orderNumber }) => `notes that the warehouse has order ${orderNumber}` },
    parcels: { append: ({ orderNumber }) => `sends a parcel for order ${orderNumber}` },
    charges: { append: ({ orderNumber }) => `records a charge for order ${orderNumber}` },
    address: 'stores its new address',
    addressLookup: 'updates its record of the payment address',
  },
  timers: {
    'wait for': TIMEOUT,
    resend: 'retry timer',
    notify: WORK,
    job: WORK,
    work: WORK,
    'address repair': { noun: 'address repair', firedVerb: 'is done' },
    'next customer': 'next customer timer',
    'next page': 'next page timer',
  },
});
