import type { LessonClaims } from '#/course/playground/check-truth.fixture';
import { set } from '#/engine/running/conformance.fixture';

const failed = { type: 'gauge', gauge: 'failed' } as const;
const old = { type: 'gauge', gauge: 'old' } as const;
const stale = { type: 'count', status: 'wrong' } as const;

export default {
  safeRows: ['leases'],
  steps: {
    'ttl-causes-errors': [
      { quote: 'Over 800 ms', script: [set('query', 790)], row: 'ttl', meter: failed, is: [0, 0] },
      { quote: 'Over 800 ms', script: [set('query', 810)], row: 'ttl', meter: failed, is: [8, 14] },
      {
        quote: 'an expiry is enough',
        row: 'ttl',
        meter: failed,
        is: [8, 14],
        without: { params: { ttlUs: 0 } },
      },
      {
        quote: 'every visitor gets a price, because only one reader queries',
        script: [set('query', 1300)],
        row: 'leases',
        meter: failed,
        is: [0, 0],
        without: { row: 'ttl' },
      },
    ],
    // In 2 s, five visitors come.
    'old-despite-leases': [
      { quote: 'Up to about 2 s', row: 'leases', meter: old, isTotal: true, is: [0, 5] },
      {
        quote: 'The old price goes within about 2 s only because the entry expires',
        row: 'leases',
        meter: old,
        isTotal: true,
        is: [0, 5],
        without: { params: { ttlUs: 0 } },
      },
      { quote: 'keeps it until a delete gets through', row: 'plain', meter: old, is: [100, 100] },
    ],
    'only-with-leases': [
      {
        quote: 'A slow reader set the old price',
        row: 'ttl',
        meter: stale,
        isTotal: true,
        is: [1, 5],
        without: { script: [{ type: 'act', action: 'race' }] },
      },
      {
        quote: 'A TTL only limits how long',
        row: 'ttl',
        meter: stale,
        isTotal: true,
        is: [1, 5],
        without: { row: 'plain' },
      },
      {
        quote: 'the cache refused it, because the delete had cancelled the reader’s lease',
        row: 'leases',
        meter: stale,
        isTotal: true,
        is: [0, 0],
        without: { row: 'ttl' },
      },
    ],
  },
} satisfies LessonClaims;
