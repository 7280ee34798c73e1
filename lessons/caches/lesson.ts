import { answer, ask, claim, exhibit, numbers, option, possibility, run } from '#/course/author';
import { createStampede } from '#/protocols/cache-aside/scenarios/caches';
import * as variants from './scenario';

export const claims = [
  claim.run('stampede', createStampede(1000, 'none', 200), {
    text: 'At 1,000 reads per second and a refill of 200 ms, one missing entry causes 200 queries.',
    checks: numbers({ queries: 200 }),
  }),
  claim.run('coalesced', createStampede(1000, 'coalescing', 200), {
    text: 'With request coalescing, the same reads cause one query.',
    checks: numbers({ queries: 1 }),
  }),
];

export const quiz = [
  ask.predict('crowd-without-cache', 'A crowd while the cache is down', variants.cacheDown, {
    situation:
      'The cache, which uses leases, is down, so reads fall back to the database, which runs 8 queries at once and rejects more. 20 visitors arrive together, with no coalescing.',
    question: 'How many get an error?',
    pauseBefore: { type: 'invoked', op: 'crowd-reads' },
    section: 'While an entry is missing, every reader queries',
    isScale: true,
    hints: ['Which server hands out the leases, and tells the other readers to wait?'],
    reason:
      'A defence that lives in the cache fails with the cache. Limit the queries in your own servers too.',
    options: [
      option('none', 'None', numbers({ rejectedQueries: 0 }))
        .because(
          'Leases are gone with the cache. Nothing tells the readers to wait, so each sends a query, and only 8 fit.',
        )
        .rightIf('the cache is running', variants.crowdWithLeases),
      option('few', 'Some, but fewer than half', numbers({ rejectedQueries: 4 }))
        .because('Without the cache there are no leases, so each reader sends a query. Only 8 of the 20 fit.')
        .rightIf('only 12 visitors arrive', variants.cacheDownSmallCrowd),
      option('most', 'More than half', numbers({ rejectedQueries: 12 })).because(
        'All 20 reads go to the database, which accepts 8 and rejects 12.',
      ),
    ],
    twin: {
      difference: '16 visitors arrive, and you count those who get a price',
      variant: variants.cacheDownMediumCrowd,
      situation:
        'The cache, which uses leases, is down, so reads fall back to the database, which runs 8 queries at once and rejects more. 16 visitors arrive together, with no coalescing.',
      question: 'How many get a price?',
      isScale: true,
      options: [
        option('nobody', 'None', numbers({ answeredReads: 0 })),
        option('half', 'Half of them', numbers({ answeredReads: 8 })),
        option('nearly-all', 'Most, but not all', numbers({ answeredReads: { atLeast: 9, atMost: 15 } })),
        option('all', 'All 16', numbers({ answeredReads: 16 })),
      ],
      key: 'half',
      because:
        'No cache hands out a lease, so each reader sends its own query. The database answers 8, and rejects the other 8.',
    },
  }),
  ask.breakingPoint('long-pause', 'A reader that pauses', variants.withPause, {
    situation:
      'The web server has read $10, and pauses at 500 ms, just before it sends “set $10” to the cache. The admin server’s $12 is saved at 700 ms, and it sends its delete at 750 ms. Each message takes 50 ms.',
    question: 'What is the shortest pause that leaves $10 in the cache?',
    section: 'A delete can’t remove a value that is still on its way',
    hints: ['Which message must reach the cache last, for $10 to stay?'],
    reason:
      'The old price stays only if its set arrives after the delete. The delete leaves at 750 ms, so the pause must be longer than 250 ms.',
    label: 'Web server pauses',
    unit: 'ms',
    from: 20,
    to: 400,
    step: 20,
    key: 260,
    mistakes: { 'races against the database’s write': 200, 'counts only the delete’s travel': 300 },
    formerlyRight: [240, 280],
    safe: {
      text: 'The next visitor gets $12',
      checks: [run.counts('cachedPrice', 12), run.counts('staleReads', 0)],
      because:
        'Then the set arrives before the delete, which removes it. Arriving after the database’s write isn’t enough.',
    },
    broken: {
      text: 'The next visitor gets $10',
      checks: [run.counts('cachedPrice', 10), run.counts('staleReads', 1)],
      because:
        'A shorter pause is enough. The set and the delete travel equally long, so the set only has to leave last.',
    },
  }),
  ask.transfer('delete-in-transaction', 'Reviewing an invalidation', {
    situation:
      'Readers use cache-aside: on a miss, they query the database and cache the result. After this code runs, the cache often keeps the old name.',
    question: 'Which change removes most of these cases?',
    exhibit: exhibit.code('rename.ts', [
      'await db.transaction(async (tx) => {',
      '  await tx.users.rename(id, name);',
      '  await cache.delete(userKey(id));',
      '  await tx.auditLog.add(id, name);',
      '});',
    ]),
    section: 'A delete can’t remove a value that is still on its way',
    hints: ['A reader misses just after line 3. Which name does its query return?'],
    reason:
      'For other connections, a write happens when it commits. A delete inside the transaction comes first.',
    options: [
      answer('after', 'Move the delete after the commit.').right(
        'A reader that misses after the delete then gets the new name. Only the rarer race with a slow reader is left.',
      ),
      answer('before', 'Move the delete before the transaction.').wrong(
        'An earlier delete gives readers even more time to cache the old name.',
      ),
      answer('serializable', 'Make the transaction serializable.').wrong(
        'The cache isn’t part of the transaction, so no isolation level controls what readers put into it.',
      ),
      answer('retry', 'Retry the delete if it fails.').wrong(
        'The delete doesn’t fail. It removes the entry, and a reader fills it again.',
      ),
    ],
  }),
  ask.transfer('many-servers', 'Coalescing on forty servers', {
    situation:
      'Forty servers share one cache, and each coalesces its own requests: readers of the same key share a running query. Together the servers read a key 4,000 times per second, evenly spread. The key expires, and a refill takes 500 ms.',
    question: 'About how many queries reach the database?',
    exhibit: exhibit.code('front-page.ts', [
      'const load = coalesce(queryAndSet);',
      '',
      'async function getFrontPage() {',
      "  const page = await cache.get('front');",
      "  return page ?? load('front');",
      '}',
    ]),
    section: 'While an entry is missing, every reader queries',
    hints: ['Does one server know about the query that another server is running?'],
    reason:
      'Coalescing gives you one query per process and key. For one query in all, the shared cache must choose the reader.',
    isScale: true,
    options: [
      answer('one', '1 query').wrong(
        'A single query needs a lease or a lock in the shared cache. This code has neither.',
      ),
      answer('forty', '40 queries').right(
        'Every server misses during the refill, and sends one query for all of its readers.',
      ),
      answer('all', '2,000 queries').wrong('2,000 is 4,000 × 0.5, the number without coalescing.'),
      answer('second', '4,000 queries').wrong(
        '4,000 counts every read in a whole second. The refill takes half a second, and each server coalesces its reads.',
      ),
    ],
  }),
  ask.possibilities('second-delete', 'Deleting a second time', {
    question:
      'Suppose that both deletes always arrive. Without a TTL (an expiry time), an old value that is in the cache after the second delete stays there.',
    exhibit: exhibit.proposal('Proposal: delete twice, and drop the TTL', [
      'After each commit, we delete the cached entry. One second later, we delete it again, in case a slow reader has put the old value back.',
      'Readers fill the cache from a read replica. Entries no longer need to expire.',
    ]),
    section: 'What if your cache can only get and set?',
    hints: ['How can a set with the old value arrive after the second delete?'],
    reason:
      'A second delete makes a stale set rarer, but no delay is long enough for every reader. Keep the TTL.',
    items: [
      possibility('lag', 'Can a replication lag of 3 s leave an old value there?').yes(
        'A reader misses after the second delete, and the replica still gives it the old value.',
      ),
      possibility(
        'restart',
        'With no lag or slow reader, can an old value stay if the cache restarts empty?',
      ).no('An empty cache has no old value, and the next reader fetches the current one.'),
      possibility('writers', 'Can an old value stay because two writers’ deletes overtake each other?').no(
        'Deletes have the same effect in any order. That is why writers delete the entry instead of setting it.',
      ),
    ],
  }),
];
