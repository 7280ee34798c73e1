/** Where a design of your own can start. Each template works on a good day, and has a common bug. */

import type { Design } from '#/engine/designs/schema';

export const BLANK_DESIGN: Design = {
  version: 1,
  parts: { App: 'service' },
  users: [{ name: 'Ann', asks: 'submit', retries: 'same key' }],
  flows: [{ name: 'submit', service: 'App', on: 'request', steps: [{ reply: 'ok' }] }],
  promises: [],
};

const payment: Design = {
  version: 1,
  parts: { Shop: 'service', Bank: 'outside', Database: 'database' },
  items: { order: { in: 'Database', per: 'user' } },
  users: [{ name: 'Ann', asks: 'pay', retries: 'same key' }],
  flows: [
    {
      name: 'pay',
      service: 'Shop',
      on: 'request',
      steps: [{ call: 'charge', at: 'Bank' }, { write: 'order' }, { reply: 'ok' }],
    },
  ],
  promises: [],
};

const queuedJob: Design = {
  version: 1,
  parts: { Shop: 'service', Database: 'database', Queue: 'queue', Worker: 'service', Carrier: 'outside' },
  items: { order: { in: 'Database', per: 'user' } },
  users: [{ name: 'Ann', asks: 'buy', retries: 'same key' }],
  flows: [
    {
      name: 'buy',
      service: 'Shop',
      on: 'request',
      steps: [{ write: 'order' }, { publish: 'Queue' }, { reply: 'ok' }],
    },
    {
      name: 'shipping',
      service: 'Worker',
      on: 'Queue',
      steps: [{ call: 'ship', at: 'Carrier' }, { ack: true }],
    },
  ],
  promises: [],
};

const cache: Design = {
  version: 1,
  parts: { App: 'service', Database: 'database', Cache: 'cache' },
  items: { price: { in: 'Database', start: 'old' }, 'cached price': { in: 'Cache' } },
  users: [
    { name: 'Ann', asks: 'edit', retries: 'same key' },
    { name: 'Bob', asks: 'view', value: 2 },
  ],
  flows: [
    {
      name: 'edit',
      service: 'App',
      on: 'request',
      steps: [{ write: 'price', value: 'new' }, { delete: 'cached price' }, { reply: 'ok' }],
    },
    {
      name: 'view',
      service: 'App',
      on: 'request',
      steps: [
        { read: 'cached price' },
        {
          if: 'cached price',
          is: 'missing',
          then: [{ read: 'price' }, { write: 'cached price', value: { read: 'price' } }],
        },
        { reply: 'ok' },
      ],
    },
  ],
  promises: [],
};

const lastItem: Design = {
  version: 1,
  parts: { Shop: 'service', Database: 'database' },
  items: { stock: { in: 'Database', start: 1 } },
  users: [
    { name: 'Ann', asks: 'buy', retries: 'same key' },
    { name: 'Bob', asks: 'buy', value: 2, retries: 'same key' },
  ],
  flows: [
    {
      name: 'buy',
      service: 'Shop',
      on: 'request',
      steps: [
        { read: 'stock' },
        { if: 'stock', is: 0, then: [{ reply: 'refused', stop: true }] },
        { change: 'stock', by: -1 },
        { reply: 'ok' },
      ],
    },
  ],
  promises: [],
};

const webhook: Design = {
  version: 1,
  parts: { App: 'service', Database: 'database' },
  items: { 'event ID': { in: 'Database', per: 'key' }, credits: { in: 'Database', start: 0 } },
  users: [{ name: 'Sender', asks: 'webhook', retries: 'same key', insists: true }],
  flows: [
    {
      name: 'webhook',
      service: 'App',
      on: 'request',
      steps: [
        { write: 'event ID', only: 'absent' },
        { if: 'last', is: 'refused', then: [{ reply: 'ok', stop: true }] },
        { change: 'credits', by: 1 },
        { reply: 'ok' },
      ],
    },
  ],
  promises: [],
};

export const TEMPLATES: readonly { readonly name: string; readonly design: Design }[] = [
  { name: 'A payment', design: payment },
  { name: 'A queued job', design: queuedJob },
  { name: 'A cache', design: cache },
  { name: 'The last one in stock', design: lastItem },
  { name: 'A webhook', design: webhook },
];
