import { BACKOFF, defineLabels, reply, TIMEOUT, WORK, withOperand } from '#/engine/contracts/labels';
import { type CacheDisk, type CacheMessages, formatPrice } from './types';

export const cacheLabels = defineLabels<CacheMessages, CacheDisk>({
  title: 'Cache-aside',
  messages: {
    get: 'get',
    hit: reply('hit'),
    miss: reply('miss'),
    wait: reply('request to wait'),
    set: 'set',
    query: 'query',
    row: reply('query result'),
    rejected: reply('rejection'),
    write: 'write',
    written: reply('confirmation of the write'),
    delete: 'delete',
    deleted: reply('confirmation of the delete'),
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
