import {
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  second,
  used,
} from '#/course/author';
import {
  bypassesCrashedCache,
  crowdFillsDatabase,
  deletion,
  hasLateSet,
  isCacheStale,
  isOldPriceDeleted,
  isOverloaded,
  keepsOldPrice,
  oldSet,
  oldSetComesLast,
} from './conditions';
import { createPriceChange } from './scenario';
import timeline from './timeline';

const hasLeases = now.params({ design: 'leases' });
const showsOldPrice = run.counts('outdatedReads', { atLeast: 1 });
const servesAll = run.counts('answeredReads', 11);
const isUnchanged = run.counts('price', 10);
const oldHit = { type: 'sent', kind: 'hit', contains: 10 } as const;
const hitsBeforeDelete = [run.has(oldHit), not(run.inOrder(deletion, oldHit))];
const isNeverFilled = run.has({ type: 'delivered', kind: 'set' }, 0);
const waitsForLease = [
  run.has({ type: 'delivered', kind: 'wait' }),
  run.has({ type: 'timer fired', name: 'lease' }),
];
const GUARDED_KINDS = ['get', 'miss', 'query', 'row', 'set', 'write', 'written', 'delete'];
const isUntested = [
  servesAll,
  not(showsOldPrice),
  not(anyOf(used('slider'), used('off'), ...GUARDED_KINDS.map(disturbed))),
];

const servesOldPrice = keyMoment(
  { after: oldHit },
  'No delete has arrived, so the cache still answers $10.',
  run.has(deletion, 0),
);

export default defineSandbox({
  replays: 'keep-the-old-price',
  attack: ['slider 200'],
  rules: 'Try to keep the old price cached.',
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
    {
      id: 'leases',
      label: 'Leases',
      off: { knobs: { design: 'write first' } },
      attack: ['off leases', 'slider 200'],
    },
    {
      id: 'coalescing',
      label: 'Coalescing',
      off: { knobs: { coalesces: false } },
      attack: ['off coalescing', 'off leases'],
      isAboutPrice: true,
    },
    {
      id: 'ttl',
      label: 'TTL of 1 s',
      off: { knobs: { ttl: 0 } },
      attack: ['off ttl', 'crash admin from 400ms'],
    },
  ],
  guarantee: {
    text: 'No old price comes back or stays for ever',
    keptIf: not(anyOf(isCacheStale, hasLateSet)),
    failures: [
      { ...say('The cache kept the old $10', isCacheStale), reaction: keepsOldPrice.reaction },
      { ...say('The old $10 got back into the cache'), reaction: keepsOldPrice.reaction },
    ],
  },
  price: {
    text: 'All get the current price, without overload',
    keptIf: allOf(servesAll, not(showsOldPrice), not(isOverloaded), not(isUnchanged)),
    failures: [
      say('The database was overloaded', isOverloaded),
      say('Visitors saw the old $10', showsOldPrice),
      say('Not every visitor got a price', not(servesAll)),
      say('The new price was never saved'),
    ],
  },
  vacuous: say(
    'Admin sent no new price',
    run.has({ type: 'sent', kind: 'write' }, 0),
    servesAll,
    not(isOverloaded),
  ),
  reasons: [
    {
      ...say(
        'Without leases, each visitor sent the same query, and the cache accepted “set $10” after the delete.',
        isOverloaded,
        hasLateSet,
      ),
      keyMoment: oldSetComesLast,
    },
    {
      ...say(
        '“set $10” came after the delete. No lease refused it, and no TTL will remove it.',
        isCacheStale,
        hasLateSet,
        now.params({ ttlUs: 0 }),
      ),
      keyMoment: oldSetComesLast,
    },
    {
      ...say(
        'No delete reached the cache, and without a TTL, the entry never expires.',
        isCacheStale,
        now.params({ ttlUs: 0 }),
      ),
      keyMoment: keyMoment(
        { after: { type: 'persisted' } },
        'The price is now $12, and only a delete can tell the cache.',
        run.counts('price', 12),
        run.has(deletion, 0),
      ),
    },
    {
      ...say(
        'The cache didn’t answer in time, so no lease made the readers wait. Each sent its own query.',
        isOverloaded,
        hasLeases,
      ),
      keyMoment: crowdFillsDatabase,
    },
    {
      ...say('The cache gave the crowd no price, and each visitor sent the same query.', isOverloaded),
      keyMoment: crowdFillsDatabase,
    },
    {
      ...say(
        '“set $10” came after the delete, and no lease refused it, so the cache served it to the crowd.',
        showsOldPrice,
        hasLateSet,
      ),
      keyMoment: oldSetComesLast,
    },
    {
      ...say(
        'Luckily, no visitor saw a stale price. But “set $10” came after the delete, and no lease refused it.',
        hasLateSet,
      ),
      keyMoment: oldSetComesLast,
    },
    say(
      'Web crashed. But nobody saw a stale price.',
      not(servesAll),
      not(showsOldPrice),
      run.has({ type: 'crashed', node: 'web' }),
    ),
    say(
      'Web got no price from the database in time. But nobody saw a stale price.',
      not(servesAll),
      not(showsOldPrice),
    ),
    ...[
      say(
        'No delete ever reached the cache, so it served the old $10 until the TTL ran out.',
        showsOldPrice,
        run.has(deletion, 0),
        run.has({ type: 'timer fired', name: 'expiry' }),
      ),
      say(
        'The crowd came before any delete had reached the cache, which still had the old $10.',
        showsOldPrice,
        ...hitsBeforeDelete,
      ),
    ].map((reason) => ({ ...reason, keyMoment: servesOldPrice })),
    say(
      'No “write $12” reached the database. $10 is still right, so nothing is stale.',
      servesAll,
      isUnchanged,
    ),
    say(
      'Nothing came between Web’s query and its set, and nothing stopped the delete. Try pausing Web.',
      ...isUntested,
    ),
    say(
      'No set came for a lease that the cache had given out, so the crowd waited until that lease expired.',
      servesAll,
      ...waitsForLease,
    ),
    {
      ...say(
        'The delete cancelled Web’s lease, so the cache refused the late “set $10”.',
        servesAll,
        run.hasFacts({ removed: 'lease', refusedPrice: 10 }),
      ),
      keyMoment: keyMoment(
        { after: oldSet },
        'The late “set $10” has no valid lease, so the cache refuses it.',
        run.hasFacts({ refusedPrice: 10 }),
      ),
    },
    say(
      'The cache was down, so Web waited 500 ms, and then served visitors from the database.',
      servesAll,
      ...bypassesCrashedCache,
    ),
    say('No set reached the cache, so Web served every visitor from the database.', servesAll, isNeverFilled),
    say(
      'The write came so late that the crowd asked while $10 was still the right price.',
      servesAll,
      run.inOrder({ type: 'invoked', node: 'web', nth: 2 }, { type: 'persisted' }),
    ),
    say(
      'Luckily, “set $10” arrived before a delete, which removed it. Without leases, it could come last.',
      not(showsOldPrice),
      isOldPriceDeleted,
      not(hasLeases),
    ),
    say(
      '“set $10” arrived before the delete, which removed it. Try making the set come last.',
      not(showsOldPrice),
      isOldPriceDeleted,
    ),
    say(
      'Luckily, no visitor got a stale price, although the cache had stored $10.',
      not(showsOldPrice),
      run.has(oldSet),
      not(run.hasFacts({ refusedPrice: 10 })),
    ),
  ],
  // Adds that leases protect the database only while the cache answers.
  harderGoal: {
    id: 'sandbox-2',
    text: 'With leases on, overload the database.',
    when: [hasLeases, isOverloaded],
    hint: 'Which server tells the other readers to wait, and what else holds them back?',
    solution: ['off coalescing', 'crash cache'],
  },
});
