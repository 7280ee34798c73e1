import { answer, ask, claim, exhibit, numbers, option, run } from '#/course/author';
import chart from './chart';
import * as variants from './scenario';

export const claims = [
  claim.run('hot-shard', variants.viral, {
    text: 'Modulo moves nine videos. Only one shard rejects comments, including some on other videos.',
    checks: numbers({ moved: 9, rejectingShards: 1, rejectedOthers: { atLeast: 1 } }),
  }),
  claim.run('ring', variants.onRing, {
    text: 'The ring moves three videos, and the hot shard still rejects comments.',
    checks: numbers({ moved: 3, rejectedAfterMoves: { atLeast: 1 } }),
  }),
];

const shardedByTime = variants.withoutResize({ params: { shardKey: 'time' } });

export const quiz = [
  ask.predict('neighbours', 'The hot key’s neighbours', variants.withoutResize(variants.viral), {
    situation:
      'Video ★ is about to get 60 comments per second, and its shard can write 50. Four quiet videos on the same shard will add 13 more.',
    question: 'Which comments are rejected?',
    scene: 'compact shards',
    chart,
    pauseBefore: { type: 'sent', kind: 'comment', nth: 70 },
    section: 'Sharding spreads keys, not load',
    hints: ['How many queues does a shard have?', 'Does a full queue look at the video of a comment?'],
    reason: 'When a shard is overloaded, every key on it suffers, and no key on another shard does.',
    options: [
      option(
        'viral',
        'Only some on the viral video',
        numbers({ rejected: { atLeast: 1 }, rejectedOthers: 0 }),
      )
        .because('Comments on the quiet videos find the same full queue.')
        .rightIf('no other video gets comments', variants.withoutResize({ knobs: { hot: 100 } })),
      option(
        'shard',
        'Some on that shard, viral or not',
        numbers({ rejectedOthers: { atLeast: 1 }, rejectingShards: 1 }),
      ).because('The shard rejects any comment that finds its queue full, regardless of the video.'),
      option('all', 'Some on every shard', numbers({ rejectingShards: { atLeast: 2 } }))
        .because('The other shards have their own queues, and little to do.')
        .rightIf('three shards take turns, one second each', shardedByTime),
    ],
    twin: {
      difference: 'the viral video alone would fit on its shard',
      variant: variants.withoutResize({ knobs: { hot: 40 } }),
      situation:
        'Three shards can each write 50 comments per second. Each has four quiet videos, which will get 20 in all. One also has a viral video, which will get 40.',
      question: 'How many quiet videos are safe from rejections?',
      isScale: true,
      options: [
        option('zero', 'None of the 12', numbers({ rejectingShards: 3 })),
        option('eight', '8 of the 12', numbers({ rejectedOthers: { atLeast: 1 }, rejectingShards: 1 })),
        option('twelve', 'All 12', numbers({ rejectedOthers: 0 })),
      ],
      key: 'eight',
      because:
        'One shard gets 60 comments per second, and its full queue rejects comments on any of its videos. The other two shards get only 20.',
    },
  }),
  ask.transfer('choose-key', 'Choosing a shard key', {
    replaces: ['move-plan'],
    situation: 'You spread the positions of delivery vans over eight shards.',
    question: 'Which shard key spreads the writes evenly, and lets the main query ask only one shard?',
    exhibit: exhibit.proposal('Design note: van positions', [
      'Each of 40,000 vans writes a row every second. A van stays in its city, and half of the vans are in London.',
      'The main query shows the route of one van on one day.',
    ]),
    section: 'Every key makes some query expensive',
    hints: ['For each key: where do this second’s writes go, and where are the rows of one route?'],
    reason: 'A good shard key has many values, none of them too busy, and your main query knows it.',
    options: [
      answer('city', 'A hash of the city').wrong(
        'A route is on one shard, but London is a hot key. Its hash sends half of all writes to the same shard.',
      ),
      answer('date', 'A hash of the date').wrong(
        'A route is on one shard, but so are all of today’s writes.',
      ),
      answer('van', 'A hash of the van’s ID').right(
        'There are many vans, all equally busy, and each van’s rows stay together.',
      ),
      answer('row', 'A hash of the row’s ID').wrong(
        'The writes are even, but the rows of one route are scattered over all eight shards.',
      ),
    ],
  }),
  ask.breakingPoint('four-shards', 'Four shards and a viral video', variants.withFourShards, {
    situation:
      'Four shards can each write 50 comments per second, and together they get 100. Video ★, which has one key, is about to get a share of those. The rest stay evenly spread over all four shards.',
    question: 'What is the smallest share at which comments are rejected, sooner or later?',
    scene: 'compact shards',
    chart,
    section: 'Sharding spreads keys, not load',
    hints: ['What else does the shard of video ★ have to write?'],
    reason:
      'One shard gets all comments on ★, and a quarter of the rest: 36 + 64 ÷ 4 = 52 per second. Its queue hides the 2 extra ones only until it is full.',
    label: 'Comments on ★',
    unit: '%',
    from: 0,
    to: 80,
    step: 4,
    key: 36,
    mistakes: { 'forgets the other comments': 50 },
    formerlyRight: [32, 40],
    safe: {
      text: 'Every comment is saved',
      checks: [run.counts('rejected', 0)],
      because: 'With that share, the busiest shard still gets fewer than 50 comments per second.',
    },
    broken: {
      text: 'One shard fills up, and then rejects',
      checks: [run.counts('rejectingShards', 1)],
      because: 'Less is enough, because the shard of video ★ also gets a quarter of the other comments.',
    },
  }),
  ask.transfer('fifth-database', 'Adding a fifth database', {
    situation: 'The four databases hold your users’ data. You deploy this change, and move no rows.',
    question: 'For how many existing users does the app now look in the wrong database?',
    exhibit: exhibit.code('shards.diff', [
      '-const dbs = [db0, db1, db2, db3];',
      '+const dbs = [db0, db1, db2, db3, db4];',
      ' const db = dbs[hash(userId) % dbs.length];',
    ]),
    section: 'More shards don’t split a hot key',
    hints: ['Try the hashes 0 to 19. For which of them are `% 4` and `% 5` equal?'],
    reason: 'With modulo, the number of shards is part of every key’s address.',
    options: [
      answer('none', 'None, because the hashes stay the same.').wrong(
        'The hashes stay the same, but their remainders change.',
      ),
      answer('fifth', 'About 20 %: the new database’s share.').wrong(
        'The new database does get 20 %. But modulo also moves keys between the old databases.',
      ),
      answer('most', 'About 80 %: most remainders change.').right(
        'Of every 20 hashes, only four have the same remainder for 4 and for 5.',
      ),
      answer('all', 'All, because the divisor is different.').wrong(
        'Some users keep their place. For example, 21 has the remainder 1 in both cases.',
      ),
    ],
  }),
  ask.transfer('big-tenant', 'One shard at its limit', {
    situation: 'Orders are sharded by a hash of `tenant_id`. Shard 2 can’t keep up with its writes.',
    question: 'Which change brings it well under its limit?',
    exhibit: exhibit.log('Writes per second, limit 5,000 per shard', [
      'shard 0     900',
      'shard 1   1,100',
      'shard 2   8,000  (tenant "acme": 7,000)',
      'shard 3   1,000',
    ]),
    section: 'More shards don’t split a hot key',
    hints: ['Compare the largest tenant alone with the limit of one shard.'],
    reason: 'If one key needs more than a shard can do, no placement helps. The key itself must change.',
    options: [
      answer('split', 'Shard acme’s rows by order ID.').right(
        'Its 7,000 writes then spread over four shards. In return, a query for all of its orders must ask all four.',
      ),
      answer('double', 'Go from four to eight shards.').wrong(
        'Eight shards take some small tenants away, but acme’s 7,000 writes stay together.',
      ),
      answer('ring', 'Use a ring with virtual nodes.').wrong(
        'A ring spreads different keys. One tenant is still one key.',
      ),
      answer('replicas', 'Add two read replicas to shard 2.').wrong(
        'Replicas can share reads, but each of them must apply every write.',
      ),
    ],
  }),
];
