import { definePlayground, second } from '#/course/author';
import { visits } from '#/protocols/cache-aside/running/visits';

export default definePlayground({
  system: visits,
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
      label: '+ Leases',
      rule: 'Only the read with the lease may set the entry, which lasts 2 s.',
      params: { ttlUs: 2 * second, design: 'leases' },
    },
  ],
  sliders: ['query', 'loss'],
  meters: [
    { type: 'gauge', gauge: 'old', label: 'saw old price' },
    { type: 'gauge', gauge: 'failed', label: 'got no price' },
    { type: 'wait', label: 'recent wait' },
  ],
  steps: [
    {
      id: 'ttl-causes-errors',
      text: 'Make a visitor get no price with “TTL”, but get it with “No TTL”.',
      hint: 'Set “A query takes” to 1100 ms, and wait until the cache’s entry expires.',
      conclusion: 'A TTL has a cost: an expiry is enough to start a stampede.',
      needs: [
        { row: 'ttl', tag: 'expiry-stampede' },
        { row: 'plain', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'query', value: 1100 }],
    },
    {
      id: 'old-despite-leases',
      text: 'Make “+ Leases” show an old price because a message gets lost.',
      hint: 'Cut the link between Admin and the cache. Then press “Raise the price”.',
      conclusion: 'Leases need the delete to arrive, so keep the TTL too.',
      needs: [{ row: 'leases', tag: 'undeleted' }],
      solution: [{ type: 'cut', link: 'admin-cache' }, { type: 'act', action: 'change' }, 6],
    },
    {
      id: 'only-with-leases',
      text: 'Make “No TTL” and “TTL” show a stale price, but not “+ Leases”.',
      hint: 'Set “A query takes” to 500 ms. Then press “Raise it during a miss”.',
      conclusion: 'The old set was refused. In return, this visitor waited for a query.',
      needs: [
        { row: 'leases', tag: 'refilled' },
        { row: 'plain', tag: 'wrong', isSameRequest: true },
        { row: 'ttl', tag: 'wrong', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'query', value: 500 },
        { type: 'act', action: 'race' },
      ],
    },
  ],
});
