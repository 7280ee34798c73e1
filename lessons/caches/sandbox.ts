import { defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import {
  bypassesCrashedCache,
  hasLateSet,
  isCacheStale,
  isOldPriceDeleted,
  isOverloaded,
  keepsOldPrice,
  overloaded,
} from './conditions';
import { createPriceChange } from './scenario';
import timeline from './timeline';

const hasLeases = now.params({ design: 'leases' });
const showsOldPrice = run.counts('outdatedReads', { atLeast: 1 });
const servesAll = run.counts('answeredReads', 11);
const isUnchanged = run.counts('price', 10);
const oldHit = { type: 'sent', kind: 'hit', contains: 10 } as const;
const hitsBeforeDelete = [run.has(oldHit), not(run.inOrder({ type: 'delivered', kind: 'delete' }, oldHit))];
const isNeverFilled = run.has({ type: 'delivered', kind: 'set' }, 0);

export default defineSandbox({
  replays: 'keep-the-old-price',
  attack: ['slider 200'],
  rules: 'Try to keep the old price in the cache now.',
  healthy: 'The delete removes $10. Then ten visitors share one query, and all see $12.',
  scenario: { ...createPriceChange('crowd'), stop: { atUs: 8 * second } },
  variant: {
    knobs: { design: 'leases', coalesces: true, ttl: 1, visitors: 10 },
    params: { queryUs: 20 * ms, crowdGapUs: 2 * ms },
  },
  slider: 'pause',
  timeline,
  settleUs: 8 * second,
  switches: [
    { id: 'leases', label: 'Leases', off: { knobs: { design: 'write first' } } },
    { id: 'coalescing', label: 'Coalescing', off: { knobs: { coalesces: false } } },
    { id: 'ttl', label: 'TTL of 1 s', off: { knobs: { ttl: 0 } } },
  ],
  outcomes: [
    { ...keepsOldPrice, when: [isCacheStale] },
    { ...overloaded, status: 'violated' },
    {
      when: [showsOldPrice],
      text: 'The old $10, but only for a while',
      status: 'degraded',
      reaction: { ...keepsOldPrice.reaction, mood: 'annoyed' },
    },
    { when: [not(servesAll)], text: 'Not every visitor got a price', status: 'degraded' },
    { when: [isUnchanged], text: 'The price never changed', status: 'degraded' },
    { when: [isNeverFilled], text: 'Right prices, but nothing cached', status: 'degraded' },
    { when: [servesAll], text: 'No visitor got a stale price', status: 'ok' },
  ],
  reasons: [
    say(
      '“set $10” came after the delete. No lease refused it, and no TTL will remove it.',
      isCacheStale,
      hasLateSet,
      now.params({ ttlUs: 0 }),
    ),
    say(
      'No delete reached the cache, and without a TTL, the entry never expires.',
      isCacheStale,
      now.params({ ttlUs: 0 }),
    ),
    say(
      'The cache didn’t answer in time, so no lease made the readers wait. Each sent its own query.',
      isOverloaded,
      hasLeases,
    ),
    say('The cache gave the crowd no price, and each visitor sent the same query.', isOverloaded),
    say(
      'No delete had reached the cache yet. A lease can’t help with that.',
      showsOldPrice,
      ...hitsBeforeDelete,
    ),
    say(
      '“set $10” came after the delete, and no lease refused it. The TTL only limits how long it stays.',
      showsOldPrice,
      hasLateSet,
      not(now.params({ ttlUs: 0 })),
    ),
    say('No “write $12” reached the database, so $10 is still the right price.', servesAll, isUnchanged),
    say(
      'The delete cancelled Web’s lease, so the cache refused the late “set $10”.',
      servesAll,
      run.hasFacts({ removed: 'lease', refusedPrice: 10 }),
    ),
    say(
      'The cache was down, so Web waited 500 ms, and then served visitors from the database.',
      servesAll,
      ...bypassesCrashedCache,
    ),
    say(
      '“set $10” arrived before a delete, which removed it.',
      servesAll,
      not(showsOldPrice),
      isOldPriceDeleted,
    ),
    say(
      'The write came so late that the crowd asked while $10 was still the right price.',
      servesAll,
      run.inOrder({ type: 'invoked', node: 'web', nth: 2 }, { type: 'persisted' }),
    ),
    say('No set reached the cache, so Web served every visitor from the database.', servesAll, isNeverFilled),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With leases on, show the crowd $10 after the price has changed.',
      when: [hasLeases, showsOldPrice, ...hitsBeforeDelete],
      hint: 'Only a delete cancels a lease or removes an entry early. What if it doesn’t arrive?',
      solution: ['cut admin cache'],
    },
    {
      id: 'sandbox-2',
      text: 'With leases on, overload the database.',
      when: [hasLeases, isOverloaded],
      hint: 'Switch coalescing off. Which server tells the other readers to wait?',
      solution: ['off coalescing', 'crash cache'],
    },
  ],
});
