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
import timeline, { crowdTimeline } from './timeline';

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
const refusesOldSet = keyMoment(
  { after: oldSet },
  'The late “set $10” has no valid lease, so the cache refuses it.',
  run.hasFacts({ refusedPrice: 10 }),
);
const needsDelete = keyMoment(
  { after: { type: 'persisted' } },
  'The price is now $12, and only a delete can tell the cache.',
  run.counts('price', 12),
  run.has(deletion, 0),
);

const expiry = { type: 'timer fired', name: 'expiry' } as const;
const adminCrash = { type: 'crashed', node: 'admin' } as const;
/** Widens the gap between Admin's write and its delete, so that a finger can hit it. */
const slowWrite = ['off ttl', 'delay admin database 50ms'];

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
      attack: ['off leases', 'off ttl', 'late set 1 web>cache 200ms'],
      round: {
        goal: 'Leases and the TTL are off. Get the old $10 back into the cache.',
        start: ['off leases', 'off ttl', 'late set 1 web>cache 20ms'],
        prompt: 'Web’s “set $10” is a little late. Drag its arrow’s head to make it later.',
        timeline: { ...timeline, untilUs: 900 * ms },
        misses: [
          say(
            '“set $10” arrived before the delete, which removed it. Can the set come last?',
            isOldPriceDeleted,
          ),
        ],
        breaks: [
          {
            ...say(
              '“set $10” arrived after the delete. The cache couldn’t tell that this price was old, and stored it.',
              run.inOrder(deletion, oldSet),
              hasLateSet,
            ),
            keyMoment: oldSetComesLast,
          },
        ],
        cures: [
          {
            ...say(
              'The delete cancelled the lease that Web got with its miss. So the cache refused the late “set $10”.',
              run.inOrder(deletion, oldSet),
              run.hasFacts({ refusedPrice: 10 }),
            ),
            keyMoment: refusesOldSet,
          },
        ],
      },
    },
    {
      id: 'ttl',
      label: 'Entries expire after 1 s',
      off: { knobs: { ttl: 0 } },
      attack: [...slowWrite, 'crash admin from 450ms to 600ms'],
      round: {
        goal: 'Leases are on, but entries never expire. Keep $10 cached for ever.',
        start: [...slowWrite, 'crash admin from 900ms to 1050ms'],
        prompt: 'Admin writes $12, and then sends its delete. Drag “Admin server down” to a worse time.',
        timeline: {
          ...timeline,
          untilUs: 1500 * ms,
          arrows: [
            ...timeline.arrows,
            ...['write', 'written'].map((kind) => ({ on: { type: 'sent', kind }, label: '' }) as const),
          ],
        },
        misses: [
          say(
            'Too early: Admin wrote $12 only after its restart. It then sent its delete, so $10 didn’t stay.',
            run.inOrder(adminCrash, { type: 'sent', kind: 'write' }),
            run.has(deletion),
          ),
          say(
            'Admin had sent its delete before it crashed. Can it crash between its two steps?',
            run.inOrder({ type: 'sent', kind: 'delete' }, adminCrash),
          ),
        ],
        breaks: [
          {
            ...say(
              'Admin wrote $12, but crashed before it sent the delete. No lease helps with that, and $10 never expires.',
              run.has(adminCrash),
              run.has({ type: 'sent', kind: 'delete' }, 0),
              not(isUnchanged),
            ),
            keyMoment: needsDelete,
          },
        ],
        cures: [
          {
            ...say(
              'No delete came, but the cache dropped $10 when its TTL ran out. Until then, visitors still saw the old price.',
              run.has(deletion, 0),
              run.has(expiry),
              showsOldPrice,
            ),
            keyMoment: keyMoment(
              { after: expiry },
              'After 1 s, the old $10 expires without any delete.',
              run.has(deletion, 0),
            ),
          },
        ],
      },
    },
    {
      id: 'coalescing',
      label: 'Request coalescing',
      off: { knobs: { coalesces: false } },
      attack: ['off coalescing', 'off leases', 'off ttl'],
      round: {
        goal: 'All three safeguards are off, so no visitor waits for another.',
        prompt: 'Ten visitors come just after the delete. Watch the database.',
        harm: [isOverloaded],
        breaks: [
          {
            ...say(
              'All ten visitors found no entry. None knew of the others, so each sent the same query, and that was too many.',
              isOverloaded,
              run.has({ type: 'sent', kind: 'query' }, 11),
            ),
            keyMoment: crowdFillsDatabase,
          },
        ],
        timeline: { ...crowdTimeline, bars: timeline.bars, untilUs: 900 * ms },
        cures: [
          {
            ...say(
              'Web sent one query for the whole crowd. The other nine visitors waited for its result, and all ten saw $12.',
              run.counts('queries', 2),
              servesAll,
              not(showsOldPrice),
            ),
            keyMoment: keyMoment(
              { before: { type: 'sent', kind: 'row', contains: 12 } },
              'The database runs one query, and the whole crowd waits for it.',
              run.has({ type: 'sent', kind: 'query' }, 2),
            ),
          },
        ],
      },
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
      keyMoment: needsDelete,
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
        run.has(expiry),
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
      keyMoment: refusesOldSet,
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
});
