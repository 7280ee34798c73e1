import { BACKOFF, defineLabels, refusal, reply, TIMEOUT, WORK, withOperand } from '#/engine/contracts/labels';
import { type CacheDisk, type CacheMessages, formatPrice } from './types';

export const cacheLabels = defineLabels<CacheMessages, CacheDisk>({
  title: 'Cache-aside',
  icons: { writer: 'monitor', database: 'database' },
  messages: {
    get: 'get',
    hit: reply('hit', ({ price }) => `hit ${formatPrice(price)}`),
    miss: reply('miss', ({ lease }) => (lease === null ? 'miss' : 'miss, with lease')),
    wait: reply('request to wait', 'wait'),
    set: { noun: 'set', text: ({ price }) => `set ${formatPrice(price)}` },
    query: 'query',
    row: reply('query result', ({ price }) => formatPrice(price)),
    rejected: refusal('rejection', 'rejected'),
    write: { noun: 'write', text: ({ price }) => `write ${formatPrice(price)}` },
    written: reply('confirmation of the write', 'written'),
    delete: 'delete',
    deleted: reply('confirmation of the delete', 'deleted'),
  },
  operations: {
    read: 'read',
    crowd: 'first read of a crowd',
    stream: 'first of a stream of reads',
    change: withOperand('new price'),
  },
  writes: { changes: { append: ({ price }) => `sets the price to ${formatPrice(price)}` } },
  timers: {
    timeout: TIMEOUT,
    resend: TIMEOUT,
    retry: BACKOFF,
    query: WORK,
    visitor: { noun: 'next read', firedVerb: 'starts' },
    lease: { noun: 'lease', firedVerb: 'expires' },
    expiry: { noun: 'TTL', firedVerb: 'runs out' },
  },
});
