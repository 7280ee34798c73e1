import {
  answer,
  ask,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
import * as variants from './scenario';

/** Nothing fails, and both customers read the old price. */
export const story = defineStory({}, [
  step('Leo hears “saved”', { type: 'completed', op: 'leo-saves' }, { afterUs: 16 * ms }).caption(
    'Leo raises the price to $12. His write waits for just one replica, Singapore, so it is saved in 20 ms.',
  ),
  step(
    'Bob and Ann look',
    { type: 'invoked', node: 'ann' },
    { afterUs: 6 * ms, asks: 'What do they get?' },
  ).caption('Leo is done. Now Bob and Ann each read the price from their nearest replica.'),
  step(
    'Both see the old price',
    { type: 'completed', node: 'ann' },
    { afterUs: 4 * ms, answers: true },
  ).caption('Both get $10. Their replicas answer at once, and can’t know that $12 is on its way.'),
  step('The update comes too late', { type: 'persisted', node: 'york' }, { afterUs: 20 * ms }).caption(
    'Nothing has failed. Neither the write nor the reads waited for a distant replica, so they missed each other.',
  ),
]);

export const tasks = [
  {},
  { knobs: { 'write-quorum': 2, link: [120, 500] }, numbers: { stale: [1, 2] } },
  { knobs: { 'write-quorum': 3 } },
  { knobs: { 'write-quorum': 3 }, commands: [{ verb: 'crash', nodes: ['dublin'] }] },
];

export const claims = [];

export const prediction = ask.predict(
  'bet',
  'A read just after a write',
  {},
  {
    question:
      'Leo’s write waits for one replica, in Singapore. 20 ms after he hears “saved”, Bob in Dublin and Ann in New York each read their nearest replica. What do they get?',
    section: 'Distance alone makes a replica stale',
    hints: [
      'Which replicas have the new price when they look?',
      'The update needs 90 ms to Dublin and 110 ms to New York.',
      'A replica that asks no other replica can only return what it has.',
    ],
    reason: 'If neither the write nor the read waits for a distant replica, the read can be stale.',
    options: [
      option('fast', '$12, at once', numbers({ stale: 0, readMs: { atMost: 20 } }))
        .because('“Saved” meant only that Singapore has the new price.', 'shared-now')
        .rightIf('Leo’s write waits for all three replicas', variants.writeAll),
      option('slower', '$12, after a wait', numbers({ stale: 0, readMs: { atLeast: 50 } }))
        .because('Dublin and New York don’t wait: they don’t know that an update is on its way.')
        .rightIf('writes and reads each wait for two replicas', variants.writeTwoReadTwo),
      option('old', '$10, at once', numbers({ stale: 2, readMs: { atMost: 20 } })).because(
        'The update is still on its way, and their replicas answer without it.',
      ),
    ],
  },
);

export const quiz = [
  ask.tune('fast-reads', 'Fast reads of a fresh price', variants.withQuorumsAndSlowLink(1, 1), {
    question:
      'Thousands of customers look at the price, and it changes once a month. Choose settings so that everybody sees the new price, even if messages to New York take 400 ms. Nobody may wait longer than 20 ms to see the price.',
    section: 'You choose who waits',
    hints: [
      'Who should wait: the customers, or Leo?',
      'If only one replica is asked, every replica must have the new price.',
      'Save to three replicas, and read one.',
    ],
    knobs: ['write-quorum', 'read-quorum'],
    must: {
      'everybody sees the new price': run.counts('stale', 0),
      'a customer waits for at most 20 ms': run.counts('readMs', { atMost: 20 }),
    },
    solution: { 'write-quorum': 3, 'read-quorum': 1 },
    nearMisses: [
      tuneNearMiss({ 'write-quorum': 2, 'read-quorum': 1 }).because(
        'New York doesn’t have the new price yet.',
      ),
      tuneNearMiss({ 'write-quorum': 2, 'read-quorum': 2 }).because(
        'Everybody sees the new price, but the customers wait.',
      ),
    ],
    reason: 'You can choose who waits. If there are many reads and few changes, let the changes wait.',
  }),
  ask.transfer('five-copies', 'Quorums with five replicas', {
    question:
      'A read must see every write that finished before it started. Reads and writes must also keep working while any one replica is down. Which tables meet both goals?',
    exhibit: exhibit.config('quorums.yaml', [
      'replicas: 5  # always the same five',
      '# a read returns the newest value it finds',
      'tables:',
      '  carts:    { write: 2, read: 3 }',
      '  orders:   { write: 3, read: 3 }',
      '  prices:   { write: 5, read: 1 }',
      '  accounts: { write: 4, read: 2 }',
    ]),
    section: 'Reads are fresh if the quorums overlap',
    hints: [
      'Can the replicas that are read be completely different from the replicas that were written?',
      'How many replicas can answer while one is down?',
    ],
    reason:
      'R + W > N makes the groups overlap. Each quorum must also be small enough for the replicas that are still up.',
    isMultiple: true,
    options: [
      answer('carts', '`carts`').wrong(
        'For `carts`, two plus three isn’t more than five. A read can ask exactly the three replicas that the write hasn’t reached.',
      ),
      answer('orders', '`orders`').right(
        'Two groups of three share a replica, and four replicas are enough for both.',
      ),
      answer('prices', '`prices`').wrong(
        'Reads of `prices` are fresh, but a write needs all five replicas. It fails while one is down.',
      ),
      answer('accounts', '`accounts`').right(
        'Four plus two is more than five, and four replicas are still up.',
      ),
    ],
  }),
  ask.transfer('fast-and-fresh', 'Fast and fresh on two continents', {
    question:
      'A colleague asks you to review this proposal. Suppose that the link never fails. Which statement is true?',
    exhibit: exhibit.proposal('Proposal: stock levels in two regions', [
      'Frankfurt and Sydney each keep a copy of the stock. A message between them takes 140 ms.',
      'Both regions will answer reads and writes within 10 ms. Every read will see all writes that finished before it started, in either region.',
      'Our link is redundant, so the CAP theorem doesn’t limit us.',
    ]),
    section: 'PACELC is CAP with the good days added',
    hints: ['A write finishes in Frankfurt. 20 ms later, a read starts in Sydney. What can Sydney know?'],
    reason:
      'Even without a partition, you choose between latency and consistency: the write waits, the read waits, or the read may be stale.',
    options: [
      answer('impossible', 'It can’t work, even with a perfect link.').right(
        'A write and a later read can both finish before any message has crossed. The read can’t know of the write.',
      ),
      answer('no-partition', 'It works, because there are no partitions.').wrong(
        'CAP is about partitions, but distance has its own price. The update still needs 140 ms.',
      ),
      answer('sync', 'It works if each write waits for both replicas.').wrong(
        'If writes wait for both replicas, reads are fast and fresh, but each write takes at least 280 ms.',
      ),
      answer('timestamps', 'It works if both regions have exact clocks.').wrong(
        'A timestamp orders the writes that a replica has. It doesn’t tell Sydney about a write that is still on its way.',
      ),
    ],
  }),
  ask.predict('slow-copy', 'A write and a slow replica', variants.withQuorumsAndSlowLink(3, 1), {
    question:
      'Leo’s change waits for all three replicas. Then messages between Singapore and New York get slow: they take 400 ms. What happens?',
    section: 'You choose who waits',
    hints: [
      'Whom does Leo wait for?',
      'He hears “saved” when the last replica has answered.',
      'New York gets the update after 400 ms, and its answer takes 400 ms more.',
    ],
    reason: 'If you wait for all replicas, the slowest one decides how long it takes.',
    options: [
      option('old', 'Leo waits 200 ms, and Ann sees the old price.', numbers({ stale: { atLeast: 1 } }))
        .because('Ann can’t see the old price: Leo hears “saved” only when New York has the new price, too.')
        .rightIf('Leo’s change waits for only two replicas', variants.withQuorumsAndSlowLink(2, 1)),
      option(
        'leo',
        'Leo waits over 800 ms, and Ann sees the new price.',
        numbers({ writeMs: { atLeast: 800 } }),
      ).because('His change waits for the slowest replica, there and back.'),
      option(
        'nothing',
        'Leo waits 200 ms, and Ann sees the new price.',
        numbers({ writeMs: { atMost: 200 } }),
      )
        .because('200 ms is enough for two replicas. But Leo’s write waits for three, and the third is slow.')
        .rightIf('his change waits for two replicas', variants.withQuorumsAndSlowLink(2, 2)),
    ],
  }),
];
