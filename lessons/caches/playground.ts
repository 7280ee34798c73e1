import { definePlayground, second } from '#/course/author';
import { visits } from '#/protocols/cache-aside/running/visits';
import curves from './curves.json' with { type: 'json' };

const old = { type: 'gauge', gauge: 'old', label: 'old prices shown', singular: 'old price shown' } as const;
const failed = {
  type: 'gauge',
  gauge: 'failed',
  label: 'visitors without a price',
  singular: 'visitor without a price',
} as const;

export default definePlayground({
  system: visits,
  intro: 'Web shows visitors a price, from its cache or the database. Admin can change it.',
  rows: [
    {
      id: 'plain',
      label: 'No TTL',
      rule: 'The cache accepts every set, and its entry never expires.',
      params: {},
    },
    {
      id: 'ttl',
      label: 'TTL',
      rule: 'The cache accepts every set, and keeps it for up to 2 s.',
      params: { ttlUs: 2 * second },
    },
    {
      id: 'leases',
      label: 'TTL + leases',
      rule: 'Entries expire after 2 s. Only the lease’s holder may set one. Others ask again.',
      params: { ttlUs: 2 * second, design: 'leases' },
    },
  ],
  sliders: ['query', 'loss'],
  meters: [old, failed, { type: 'wait', label: 'average wait', clients: 'Visitors' }],
  curves,
  steps: [
    {
      id: 'ttl-causes-errors',
      guess: {
        facts:
          'A visitor comes every 400 ms, and the price stays the same. The database runs 2 queries at once, and rejects a third.',
        question: 'How slow must queries be before some visitors of “TTL” get no price?',
        options: ['Over 400 ms', 'Over 800 ms', 'Over 1200 ms', 'Over 2 s'],
        answer: 1,
      },
      rows: ['ttl', 'leases'],
      meters: [failed],
      controls: [{ type: 'slider', slider: 'query' }],
      curve: { slider: 'query', unit: 'per 100 visitors, in the long run' },
      text: 'Slow the queries down, until a visitor gets no price.',
      hint: 'The third reader must miss while the first query still runs. Try 900 ms, and wait for an expiry.',
      range: { slider: 'query', min: 900 },
      needs: [{ row: 'ttl', tag: 'expiry-stampede' }],
      solution: [{ type: 'set', slider: 'query', value: 900 }],
      conclusion:
        'A third reader then misses while two queries still run, so an expiry is enough for a stampede. With leases, every visitor gets a price, because only one reader queries while the others wait.',
    },
    {
      id: 'old-despite-leases',
      guess: {
        facts:
          'The link from Admin to the cache is cut. Admin then raises the price in the database, and keeps repeating its delete.',
        question: 'How long does “TTL + leases” show the old price?',
        options: ['Not at all', 'Up to about 2 s', 'Until the link heals'],
        answer: 1,
      },
      rows: ['plain', 'leases'],
      meters: [old],
      controls: [
        {
          type: 'fault',
          label: 'Cut Admin–Cache',
          repairLabel: 'Heal the link',
          changes: [{ type: 'cut', link: 'admin-cache' }],
        },
        { type: 'action', action: 'change' },
      ],
      text: 'Cut the link, and then raise the price.',
      hint: 'Press “Cut Admin–Cache” and then “Raise the price”. Leave the link cut.',
      needs: [
        { row: 'leases', node: 'web', tag: 'right' },
        { row: 'plain', tag: 'undeleted', isSameRequest: true },
      ],
      misses: [
        {
          row: 'plain',
          node: 'admin',
          tag: 'right',
          text: 'That delete reached the cache. Cut the link first, and then raise the price.',
        },
      ],
      solution: [
        { type: 'cut', link: 'admin-cache' },
        { type: 'act', action: 'change' },
      ],
      conclusion:
        'Leases don’t help if the delete never arrives. The old price goes within about 2 s only because the entry expires. “No TTL” keeps it until a delete gets through, so keep a TTL even with leases.',
    },
    {
      id: 'only-with-leases',
      rows: ['ttl', 'leases'],
      meters: [
        { type: 'count', status: 'wrong', label: 'stale prices shown', singular: 'stale price shown' },
      ],
      controls: [
        { type: 'slider', slider: 'query' },
        { type: 'action', action: 'race' },
      ],
      text: 'Now every delete arrives. Make “TTL” show an old price after the delete anyway, while “TTL + leases” doesn’t.',
      hint: 'The reader must be slower than the whole write. Set “A query takes” to 500 ms, and then press “Raise it during a miss”.',
      needs: [
        { row: 'leases', tag: 'refilled' },
        { row: 'ttl', tag: 'wrong', isSameRequest: true },
      ],
      misses: [
        {
          row: 'ttl',
          node: 'admin',
          tag: 'right',
          text: 'The delete has arrived. If no stale price follows, the reader was too fast.',
        },
      ],
      solution: [
        { type: 'set', slider: 'query', value: 500 },
        { type: 'act', action: 'race' },
      ],
      conclusion:
        'A slow reader set the old price after the delete. A TTL only limits how long that stale set lasts. With leases, the cache refused it, because the delete had cancelled the reader’s lease.',
    },
  ],
});
