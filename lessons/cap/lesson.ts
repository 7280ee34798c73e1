import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  option,
  possibility,
  run,
  step,
} from '#/course/author';
import * as variants from './scenario';

/** Any replica may approve a withdrawal, so both sides of the partition do. */
export const story = defineStory(variants.anyReplica, [
  step('B is cut off', { type: 'invoked', op: 'alice-withdraws' }, { afterUs: 17 * ms }).caption(
    'Three replicas each keep a copy of one account. The network has cut B off. Alice asks A for $60.',
  ),
  step('A pays Alice', { type: 'sent', kind: 'answer' }, { afterUs: 26 * ms }).caption(
    'A pays Alice, and sends the new balance, $40, to B and C.',
  ),
  step(
    'The update doesn’t reach B',
    { type: 'dropped', kind: 'replicate' },
    { afterUs: 20 * ms, pointsAt: ['A', 'B'] },
  ).caption('The update to B is lost at the cut. Nothing tells B that its copy is out of date.'),
  step(
    'Bob asks B',
    { type: 'invoked', op: 'bob-withdraws' },
    { afterUs: 15 * ms, pointsAt: ['B', 'bob'], asks: 'What does Bob get?' },
  ).caption('Now Bob asks B for $60. In this bank, any replica may approve.'),
  step(
    'Bob gets $60 too',
    { type: 'completed', op: 'bob-withdraws' },
    { afterUs: 33 * ms, answers: true },
  ).caption(
    'B’s copy still said $100, so B paid too. The copies now agree, but a single copy would never pay twice.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. How much does the bank pay out?' },
  {
    text: 'Set **Who approves?** to *A + one more*: the leader, A, and a second replica. Who gets money now?',
    answer: 'Only Alice: B can’t reach A, so Bob gets an error instead of an answer from B’s old copy.',
    knobs: { policy: 'majority' },
  },
  {
    text: 'A and one more replica must approve. Drag **Partition lasts** to 0 s. What does Bob hear when the network works?',
    answer: 'Bob hears “only $40 left”, which is the true balance.',
    setup: { policy: 'majority' },
    knobs: { cut: 0 },
    numbers: { declinedCount: [1, 1] },
  },
  {
    text: 'Any replica may approve, and nothing is cut. Drag the link between A and B to slow it down. Can the bank still pay twice?',
    answer: 'Yes: B approves before A’s update arrives, so a slow link does the same harm as a cut.',
    setup: { cut: 0 },
    drags: 'link',
    commands: [{ verb: 'rule', nodes: ['A', 'B'] }],
    numbers: { paid: [120, 120] },
  },
];

export const claims = [
  claim.run('majority-without-leader', variants.withoutLeader, {
    text: 'If A is cut off, B and C can show the balance, but they can’t pay.',
    checks: [run.returns('bob-reads', 100), run.endsWith('bob-withdraws', 'unknown'), run.counts('paid', 0)],
  }),
];

export const prediction = ask.predict('bet', 'A withdrawal while B is cut off', variants.anyReplica, {
  question: 'Alice has taken $60 of $100 through A. B is cut off, but may approve. What does Bob get from B?',
  section: 'B must guess or refuse',
  hints: [
    'What does B know when Bob asks?',
    'Has the message about Alice’s withdrawal reached B?',
    'B decides from its own copy, which still says $100.',
  ],
  reason: 'A replica that is cut off doesn’t know what it has missed.',
  options: [
    option('paid', '$60', run.returns('bob-withdraws', true)).because(
      'B never heard of Alice’s withdrawal, so its copy still said $100.',
    ),
    option('declined', '“Only $40 left”', run.returns('bob-withdraws', false))
      .because('B can’t know that only $40 is left. The message about Alice’s withdrawal never reached it.')
      .rightIf('there is no partition', variants.noPartition),
    option('silence', 'An error', run.endsWith('bob-withdraws', 'unknown'))
      .because('B may approve alone, so it asks no other replica, and has no reason for an error.')
      .rightIf('A and one more replica must approve', variants.byMajority),
    option(
      'nothing',
      'No reply at all',
      run.has({ type: 'completed', op: 'bob-withdraws', observation: 'timeout' }),
    )
      .because('B is cut off from the other replicas, but it is still running, and Bob can reach it.')
      .rightIf('B has crashed', variants.bCrashed),
  ],
});

export const quiz = [
  ask.predict('balance', 'Asking for the balance', variants.readWithoutB, {
    question:
      'Withdrawals need A + one more, and reads need any 2 of the 3 replicas. B is cut off from A and C. Alice has taken $60 of $100. Bob only asks B for the balance. What does he get?',
    section: 'A majority keeps one side working',
    hints: ['Can the replica that is asked reach a second replica?'],
    reason: 'A read needs a majority too, so the smaller side can’t even show the balance.',
    pauseBefore: { type: 'invoked', op: 'bob-reads' },
    options: [
      option('old', 'The old balance, $100', run.returns('bob-reads', 100))
        .because(
          'B may not answer from its copy alone. A read needs two replicas, so that at least one of them knows of every withdrawal.',
        )
        .rightIf('any replica may answer alone', variants.localReadWithoutB),
      option('new', 'The new balance, $40', run.returns('bob-reads', 40))
        .because(
          'Only A and C know the new balance, and B can’t reach them. A replica can answer only on the side that has a majority.',
        )
        .rightIf('C is cut off instead of B', variants.readWithoutC),
      option(
        'error',
        'An error, and no balance',
        run.has({ type: 'completed', op: 'bob-reads', observation: 'error' }),
      ).because('B can’t reach a second replica, so it can’t know whether its copy is current.'),
    ],
    twin: {
      difference: 'the partition moves, and both ask for the balance',
      variant: variants.readsAfterCutMoves,
      changes: ['script', 'workload'],
      question:
        'Reads need any 2 of the 3 replicas. B missed Alice’s withdrawal, so it says $100, while A and C say $40. Now only A is cut off. Alice asks A for the balance, and Bob asks B. What do they see?',
      options: [
        option('own-copies', 'Alice sees $40, and Bob $100', [
          run.returns('alice-reads', 40),
          run.returns('bob-reads', 100),
        ]),
        option('both-current', 'Both see $40', [
          run.returns('alice-reads', 40),
          run.returns('bob-reads', 40),
        ]),
        option('only-bob', 'Alice sees an error, and Bob $40', [
          run.endsWith('alice-reads', 'failed'),
          run.returns('bob-reads', 40),
        ]),
        option('only-alice', 'Alice sees $40, and Bob an error', [
          run.returns('alice-reads', 40),
          run.endsWith('bob-reads', 'failed'),
        ]),
      ],
      key: 'only-bob',
      because:
        'Of the withdrawal and the two reads, only Alice’s read fails: A is alone. B and C are a majority, and C has the newer balance.',
    },
  }),
  ask.possibilities('zone-requests', 'Five replicas in two zones', {
    question:
      'The link between the two zones fails. No replica crashes, and clients reach only their own zone.',
    section: 'Choose for each kind of data',
    hints: ['A majority of five is three. How many replicas can a client in each zone reach?'],
    reason:
      'A whole database isn’t simply consistent or available. You choose for each kind of data and each operation.',
    exhibit: exhibit.config('store.yaml', [
      'east: [db1, db2, db3]',
      'west: [db4, db5]',
      'leader: db1',
      '# majority: of all replicas',
      '# local: any replica in the same zone',
      'stock:',
      '  { read: majority, write: majority }',
      'reviews:',
      '  { read: local, write: majority }',
    ]),
    items: [
      possibility('east-write', 'Can a client in the east write `stock`?').yes(
        'The east has the leader, and three of the five replicas. It doesn’t need the other zone.',
      ),
      possibility('west-write', 'Can a client in the west write `reviews`?').no(
        'A write needs three replicas, and the west has two.',
      ),
      possibility('west-stale', 'Can a client in the west read out-of-date `reviews`?').yes(
        'One local replica is enough for that read. It lacks the reviews that were written in the east since the link failed.',
      ),
    ],
  }),
];

export const reserve = [
  ask.transfer('usernames', 'Unique usernames', {
    question:
      'The last paragraph makes two promises. What keeps both, even if a region is completely cut off?',
    exhibit: exhibit.proposal('Proposal: sign-up in two regions', [
      'Europe and America each keep a full copy of the user table, and send each other their changes.',
      'At sign-up, a region checks its own copy. If the username is free, it tells the user “This name is yours”.',
      'So names are always unique, and both regions accept every free name even while the link between them is down.',
    ]),
    section: 'B must guess or refuse',
    hints: [
      'The link is down, and two people ask for the same name, one in each region. What does each region see?',
    ],
    reason:
      'During a partition, you can’t both accept every request and give only answers that a single copy would give. Either some sign-ups wait, or some names are taken back later.',
    options: [
      answer('impossible', 'No design, with any database').right(
        'A region that is cut off can’t know whether the other has just given the name away. It must refuse the sign-up, or risk a duplicate.',
      ),
      answer('constraint', 'A unique index in each copy').wrong(
        'A unique index checks only its own copy. Each region accepts the name once, and the conflict appears when the link is back.',
      ),
      answer('third-region', 'A third region, and majorities').wrong(
        'With three regions, a majority can keep names unique, and two regions can go on. But the region that is cut off must refuse sign-ups.',
      ),
      answer('merge', 'A merge that keeps the first sign-up').wrong(
        'A merge makes the copies agree in the end. But two people were told “This name is yours”, and one of those answers was wrong.',
      ),
    ],
  }),
];
