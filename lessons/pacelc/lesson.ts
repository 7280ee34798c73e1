import { answer, ask, exhibit, numbers, option, possibility } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

/** Tries every pair of groups of these sizes among six replicas. A group is a bit mask. */
function alwaysOverlap(first: number, second: number): boolean {
  const listGroups = (size: number) =>
    Array.from({ length: 2 ** 6 }, (_, mask) => mask).filter(
      (mask) => mask.toString(2).replaceAll('0', '').length === size,
    );
  return listGroups(first).every((a) => listGroups(second).every((b) => (a & b) !== 0));
}

function judgeQuorums(read: number, write: number, because: string) {
  const choice = answer(`r${read}-w${write}`, `R = ${read}, W = ${write}`);
  return alwaysOverlap(read, write) && alwaysOverlap(write, write)
    ? choice.right(because)
    : choice.wrong(because);
}

export const quiz = [
  ask.predict('slow-copy', 'A slow replica', variants.withQuorumsAndSlowLink(3, 1), {
    situation:
      'Leo’s write waits for all three replicas. From Singapore, Dublin is 90 ms away and New York 400 ms. Just after “saved”, Ann in New York reads only her nearest replica.',
    question: 'What happens?',
    section: 'You choose who waits',
    hints: ['Which replica’s answer completes the quorum, and how long is the way there and back?'],
    reason:
      'A request takes as long as the slowest replica that it waits for. That wait is the price of a fresh read.',
    pauseBefore: { type: 'delivered', kind: 'store' },
    options: [
      option(
        'old',
        'Leo waits 0.2 s; Ann gets the old price',
        numbers({ writeMs: { atMost: 200 }, stale: { atLeast: 1 } }),
      )
        .because(
          'After 0.2 s, only Singapore and Dublin had the new price. Leo’s write waited for New York too.',
        )
        .rightIf('the write waits for two replicas', variants.withQuorumsAndSlowLink(2, 1)),
      option(
        'leo',
        'Leo waits 0.8 s; Ann gets the new price',
        numbers({ writeMs: { atLeast: 800 }, stale: 0 }),
      ).because(
        'The write waited for the slowest replica, there and back. After that, any single replica had the new price.',
      ),
      option(
        'nothing',
        'Leo waits 0.2 s; Ann gets the new price',
        numbers({ writeMs: { atMost: 200 }, stale: 0 }),
      )
        .because(
          'After 0.2 s, only Singapore and Dublin had the new price. Ann got it because Leo waited for New York too.',
        )
        .rightIf(
          'the write and the reads each wait for two replicas',
          variants.withQuorumsAndSlowLink(2, 2),
          ['read-quorum', 'write-quorum'],
        ),
    ],
    twin: {
      difference: 'the write waits for one replica, and the read for all three',
      variant: variants.withQuorumsAndSlowLink(1, 3),
      changes: ['read-quorum', 'write-quorum'],
      situation:
        'Leo’s write waits only for Singapore. Just after “saved”, Ann reads, and waits for all three replicas. From her replica, New York, Dublin is 40 ms away and Singapore 400 ms.',
      question: 'What does she get?',
      pauseBefore: { type: 'delivered', kind: 'read' },
      options: [
        option(
          'fast-old',
          'Old price, after 0.1 s',
          numbers({ readMs: { atMost: 200 }, stale: { atLeast: 1 } }),
        ),
        option('fast-new', 'New price, after 0.1 s', numbers({ readMs: { atMost: 200 }, stale: 0 })),
        option(
          'slow-old',
          'Old price, after 0.8 s',
          numbers({ readMs: { atLeast: 800 }, stale: { atLeast: 1 } }),
        ),
        option('slow-new', 'New price, after 0.8 s', numbers({ readMs: { atLeast: 800 }, stale: 0 })),
      ],
      key: 'slow-new',
      because:
        'Ann waits for Singapore, there and back. Only that answer has the new price, but a read returns the newest value that it finds.',
    },
  }),
  ask.transfer('fast-and-fresh', 'Fast and fresh on two continents', {
    situation: 'A colleague asks you to review this proposal. Suppose that the link never fails.',
    question: 'Does the proposal work?',
    exhibit: exhibit.proposal('Proposal: stock levels in two regions', [
      'Frankfurt and Sydney each keep a copy of the stock. A message between them takes 140 ms.',
      'Both regions will answer reads and writes within 10 ms. Every read will see all writes that finished before it started, in either region.',
      'Our link is redundant, so the CAP theorem doesn’t limit us.',
    ]),
    section: 'A fresh answer costs a round trip, even on a good day',
    hints: ['A write finishes in Frankfurt. 20 ms later, a read starts in Sydney. What can Sydney know?'],
    reason:
      'Even without a partition, you choose between latency and consistency: the write waits, the read waits, or the read may be stale.',
    options: [
      answer('impossible', 'It fails, whichever database we choose.').right(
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
  ask.breakingPoint('lucky-read', 'Two replicas for writes, one for reads', variants.withDelayToNewYork, {
    situation:
      'Singapore confirms Leo’s write once one other city has replied “stored”. Dublin is 90 ms away, one way. Ann’s read reaches New York 40 ms after that confirmation, and uses only that replica.',
    question: 'What is the shortest delay from Singapore to New York at which she gets the old price?',
    section: 'A read is fresh if its quorum overlaps the write’s',
    hints: [
      'The new price leaves for both cities at the same moment. How long does Singapore wait before it confirms?',
    ],
    reason:
      'The update has 180 + 40 = 220 ms to reach New York. Here, R + W = 1 + 2 isn’t more than 3, so Ann’s read is fresh only by luck.',
    label: 'One-way delay to New York',
    unit: 'ms',
    from: 110,
    to: 490,
    step: 20,
    key: 230,
    mistakes: { 'forgets Dublin’s way back': 130 },
    formerlyRight: [210, 250],
    safe: {
      text: 'Ann gets the new $12',
      checks: numbers({ stale: 0 }),
      because:
        'With that delay, the price arrives in time. It travels while Singapore waits for Dublin, there and back.',
    },
    broken: {
      text: 'Ann gets the old $10',
      checks: numbers({ stale: { atLeast: 1 } }),
      because:
        'A shorter delay is enough: neither the write nor the read waits for the price to reach New York.',
    },
  }),
  ask.possibilities('five-replicas', 'Quorums with five replicas', {
    question:
      'A read must see every write that finished before it started. Reads and writes must also keep working while any one replica is down.',
    section: 'A read is fresh if its quorum overlaps the write’s',
    hints: [
      'Can a read miss all the replicas that were written?',
      'How many replicas can answer while one is down?',
    ],
    reason:
      'R + W > N makes the groups overlap. Each quorum must also be small enough for the replicas that are still up.',
    exhibit: exhibit.config('quorums.yaml', [
      'replicas: 5  # always the same five',
      '# a read returns the newest value it finds',
      'tables:',
      '  carts:    { write: 2, read: 3 }',
      '  prices:   { write: 5, read: 1 }',
      '  accounts: { write: 4, read: 2 }',
    ]),
    items: [
      possibility('carts', 'Does `carts` meet both goals?').no(
        'Two plus three isn’t more than five. A read can ask exactly the three replicas that the write hasn’t reached.',
      ),
      possibility('prices', 'Does `prices` meet both goals?').no(
        'Reads are fresh, but a write needs all five replicas. It fails while one is down.',
      ),
      possibility('accounts', 'Does `accounts` meet both goals?').yes(
        'Four plus two is more than five, and four replicas are still up.',
      ),
    ],
  }),
  ask.transfer('legal-quorums', 'Quorums for six replicas', {
    situation:
      'There are six replicas. Every read must see the latest write, and two writes must never get the same version.',
    question: 'Which quorum sizes guarantee both?',
    section: 'A read is fresh if its quorum overlaps the write’s',
    hints: ['Can a read miss a write’s replicas? Can one write miss another’s?'],
    reason:
      'With R + W > N, a read shares a replica with every write. Here, any two writes must share a replica too, which needs W > N/2.',
    exhibit: exhibit.proposal('A file on six replicas', [
      'A write locks any W replicas. It finds their highest version, adds 1, and saves the file there.',
      'A read locks any R replicas, and returns the file with the highest version.',
    ]),
    options: [
      judgeQuorums(
        4,
        3,
        'Reads meet every write, but two writes can lock separate halves and choose the same version.',
      ),
      judgeQuorums(
        2,
        4,
        'Writes meet each other, but a read can ask exactly the two replicas that a write left out.',
      ),
      judgeQuorums(
        2,
        5,
        'A write leaves out only one replica, so it meets every read and every other write.',
      ),
      judgeQuorums(
        6,
        1,
        'A read sees every replica, but two writes on different replicas can choose the same version.',
      ),
    ],
  }),
];
