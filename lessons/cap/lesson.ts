import { answer, ask, candidate, defineStory, exhibit, ms, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** Any replica may approve a withdrawal, so both sides of the partition do. */
export const story = defineStory(variants.anyReplica, [
  step('B is cut off', { type: 'invoked', op: 'alice-withdraws' }, { afterUs: 17 * ms }).caption(
    'Three replicas each keep a copy of one account. A partition has cut B off. Alice asks A for $60.',
  ),
  step('A pays Alice', { type: 'sent', kind: 'answer' }, { afterUs: 18 * ms }).caption(
    'A pays Alice, and sends the new balance, $40, to B and C.',
  ),
  step(
    'The update doesn’t reach B',
    { type: 'dropped', kind: 'replicate' },
    { afterUs: 20 * ms, pointsAt: ['A', 'B'] },
  ).caption('The message to B is lost at the partition. Nothing tells B that its copy is out of date.'),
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
    'B’s copy still said $100, so B paid too. Every copy now says $40, but the bank has paid out $120.',
  ),
]);

export const tasks = [
  {},
  { knobs: { policy: 'majority', cut: [0.1, 2] } },
  { knobs: { cut: 0 }, numbers: { declinedCount: [1, 1] } },
  {
    knobs: { policy: 'available', cut: 0 },
    commands: [{ verb: 'rule', nodes: ['A', 'B'] }],
    numbers: { paid: [120, 120] },
  },
];

export const claims = [];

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
      .because(
        'B can’t know that only $40 is left. The message about Alice’s withdrawal never reached it.',
        'shared-now',
      )
      .rightIf('there is no partition', variants.noPartition),
    option('silence', 'An error', run.endsWith('bob-withdraws', 'unknown'))
      .because(
        'B has no reason for an error: nothing tells it about the partition, and it may approve alone.',
      )
      .rightIf('a majority must approve', variants.byMajority),
  ],
});

export const quiz = [
  ask.placePartition('draw', 'A partition that stops Alice', variants.byMajorityNoPartition, {
    question:
      'A majority must approve. Split the network into two sides so that A refuses Alice’s withdrawal. No replica crashes.',
    section: 'A majority keeps one side working',
    hints: [
      'Alice must still reach A. Otherwise A can’t refuse anything.',
      'A needs one more replica to agree.',
      'Leave A and Alice on one side. Put B and C on the other.',
    ],
    maxSides: 2,
    at: 15 * ms,
    must: { 'A refuses Alice’s withdrawal': run.endsWith('alice-withdraws', 'failed') },
    solution: [
      ['alice', 'A'],
      ['B', 'C', 'bob'],
    ],
    nearMisses: [
      {
        sides: [
          ['alice', 'A', 'C'],
          ['B', 'bob'],
        ],
        because: 'A and C are a majority, so Alice gets her money.',
        misconception: 'partitions-are-clean',
      },
      {
        sides: [['alice'], ['A', 'B', 'C', 'bob']],
        because: 'Alice reaches no replica at all. She gets no answer, not even a refusal.',
      },
    ],
    reason: 'A needs two of the three replicas. Alone, it can still talk to Alice, but only to refuse.',
  }),
  ask.transfer('usernames', 'Unique usernames in two regions', {
    question: 'A colleague asks you to review this proposal. What is your main objection?',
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
      answer('impossible', 'No design can keep both promises, so we must drop one.').right(
        'A region that is cut off can’t know whether the other has just given the name away. It must refuse the sign-up, or risk a duplicate.',
      ),
      answer('constraint', 'Each copy needs a unique index to keep both promises.').wrong(
        'A unique index checks only its own copy. Each region accepts the name once, and the conflict appears when the link is back.',
        'cap-is-acid',
      ),
      answer('third-region', 'We need a third region and a majority to keep both promises.').wrong(
        'A majority keeps names unique, and two regions can go on. But the region that is cut off must refuse sign-ups.',
        'more-replicas-are-better',
      ),
      answer('merge', 'The earlier sign-up must win the merge to keep both promises.').wrong(
        'A merge makes the copies agree in the end. But two people were told “This name is yours”, and one of those answers was wrong.',
      ),
    ],
  }),
  ask.transfer('two-zones', 'Five replicas in two zones', {
    question:
      'The link between the two zones fails. No replica crashes, and clients reach only their own zone. Which requests still get an answer?',
    exhibit: exhibit.config('store.yaml', [
      'replicas:',
      '  east: [db1, db2, db3]',
      '  west: [db4, db5]',
      '# majority: of all replicas',
      '# local: any replica in the client’s zone',
      'tables:',
      '  stock:',
      '    read: majority',
      '    write: majority',
      '  reviews:',
      '    read: local',
      '    write: majority',
    ]),
    section: 'Choose for each kind of data',
    hints: ['A majority of five is three. How many replicas can a client in each zone reach?'],
    reason:
      'A whole database isn’t simply consistent or available. You choose for each kind of data and each operation.',
    isMultiple: true,
    options: [
      answer('east-stock-write', 'Writing `stock` in the east').right(
        'The east has three of the five replicas. A majority doesn’t need the other zone.',
      ),
      answer('west-stock-read', 'Reading `stock` in the west').wrong(
        'A read of `stock` needs three replicas, and the west has two. The store refuses rather than risk an old value.',
      ),
      answer('west-reviews-read', 'Reading `reviews` in the west').right(
        'One local replica is enough. The answer may lack reviews that were written in the east since the link failed.',
      ),
      answer('west-reviews-write', 'Writing `reviews` in the west').wrong(
        'Only reads of `reviews` are local. A write needs three replicas, and the west has two.',
      ),
    ],
  }),
  ask.diagnose('what-was-it', 'What Bob’s error can mean', variants.bobOnlyPartition, {
    question:
      'A majority must approve, and every withdrawal goes through A. Bob asked B for $60. B passed this on to A, heard nothing, and gave Bob an error. What may have happened?',
    section: 'B must guess or refuse',
    hints: [
      'Look only at what Bob sees.',
      'What could keep A’s answer from reaching B?',
      'B heard nothing. Does that tell you whether A got the request, or what A decided?',
    ],
    node: 'bob',
    candidates: [
      candidate('cut', 'B was cut off from A and C.', variants.bobOnlyPartition).possible(
        'B’s message to A was lost.',
      ),
      candidate('crashed', 'A had crashed.', variants.bobOnlyCrash).possible(
        'Nobody was there to answer. To B, that looks the same.',
      ),
      candidate(
        'one-way',
        'The $60 was deducted, and only A’s reply was lost.',
        variants.bobOnlyOneWayCut,
      ).possible(
        'A partition can block one direction only. A booked the withdrawal, and Bob got no money.',
        'partitions-are-clean',
      ),
      candidate('no-money', 'Alice had taken out $60 before, and A said no.', variants.refusalLost).possible(
        'A’s “no” can get lost like any other reply. Then B hears nothing, and Bob gets the same error.',
      ),
    ],
    reason: 'A machine never sees a partition. It only sees that no answer comes.',
  }),
];
