/** The `cache-aside` protocol: readers fill a cache from a database, and a writer invalidates it. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { cache } from './cache';
import { database } from './database';
import { cacheLabels } from './labels';
import { reader } from './reader';
import { priceScene } from './scene';
import { priceSpec } from './spec';
import { type CacheDisk, type CacheMessages, type CacheParams, INVALIDATIONS } from './types';
import { writer } from './writer';

export const cacheAside: ProtocolModule = {
  protocol: defineProtocol<CacheMessages, CacheParams, CacheDisk>({
    name: 'cache-aside',
    roles: { reader, writer, cache, database },
    // No crashes: a writer that crashes between its two steps can leave the cache stale in every design.
    assumes: [...NETWORK_VERBS, 'pause', 'resume'],
    params: {
      design: 'write first',
      coalesces: false,
      ttlUs: 0,
      queryUs: 200_000,
      connections: 8,
      crowdSize: 5,
      crowdGapUs: 10_000,
      resendUs: 500_000,
    },
  }),
  specs: { price: priceSpec },
  labels: cacheLabels,
  scenes: { price: priceScene },
  limitations: [
    'There is one key, one cache server and one database, without replicas.',
    'An overloaded database rejects queries, but doesn’t slow down. Writes need no connection.',
    'A crowd that finds the web server down counts as one request.',
  ],
  choices: { design: INVALIDATIONS },
  minimums: { connections: 1, crowdSize: 1, crowdGapUs: 1, resendUs: 1000 },
  maximums: { connections: 200, crowdSize: 300 },
};
