import { partitionLinks } from '#/catalogue/register/systems/cash-machines';
import {
  ask,
  candidate,
  claim,
  compare,
  defineStory,
  ms,
  nearMiss,
  option,
  row,
  run,
  step,
} from '#/course/author';
import * as variants from './scenario';

/** A majority must approve each withdrawal, so the minority side can't. */
export const story = defineStory(variants.byMajority, [
  step('The network is cut', { type: 'command', verb: 'cut' }).caption(
    'Alice has just asked A for 60. Now B can’t reach A or C. No replica has crashed, and no replica is told about the cut.',
  ),
  step('Bob asks B', { type: 'dropped', kind: 'forward' }).caption(
    'B has a copy that says 100, but it may not decide alone. It forwards Bob’s withdrawal to A. That message is lost.',
  ),
  step('Alice gets her 60', { type: 'completed', op: 'alice-withdraws' }).caption(
    'A has asked the others. C agreed. A and C are two of three replicas, and that is a majority.',
  ),
  step('Bob gets an error', { type: 'completed', op: 'bob-withdraws' }).caption(
    'B has waited 440 ms and gives up. Bob has no money, but no wrong answer was given. That is the price of a correct account.',
  ),
]);

export const comparisons = {
  majority: compare('Any replica', variants.anyReplica, 'A majority', variants.byMajority).difference(
    'in the second run, a majority must approve each withdrawal',
  ),
};

export const claims = [
  claim.run('paid-twice', variants.anyReplica, {
    text: 'If any replica may approve, a cut of 1 s is enough to pay out 120 of 100.',
    checks: [
      run.returns('alice-withdraws', true),
      run.returns('bob-withdraws', true),
      run.counts('paid', 120),
      run.violates('nobody overdraws'),
      run.violates('linearizable'),
    ],
  }),
  claim.run('majority-is-linearizable', variants.byMajority, {
    text: 'If a majority must approve, Alice gets 60, Bob gets an error, and the account stays correct.',
    checks: [
      run.returns('alice-withdraws', true),
      run.endsWith('bob-withdraws', 'unknown'),
      run.counts('paid', 60),
      run.satisfies('linearizable'),
    ],
  }),
  claim.indistinguishable('cannot-know', variants.neverHealed, variants.neverHealedBobOnly, {
    text: 'During the cut, B can’t tell whether Alice has taken out 60: both runs look the same to it.',
    node: 'B',
    distinguishedBy: run.counts('paid', 120),
  }),
  claim.matrix('not-both', {
    text: 'We tried five policies with B cut off. None of them answers every request and is always consistent.',
    properties: ['every operation answered', 'linearizable'],
    rows: [
      row('Only A', variants.withMixedWorkload('leader')).holds([false, true]),
      row('Only A, but any replica answers reads', variants.anyReplicaReads).holds([false, false]),
      row('A majority', variants.withMixedWorkload('majority')).holds([false, true]),
      row('Any replica, which keeps the newer value', variants.withMixedWorkload('available')).holds([
        true,
        false,
      ]),
      row('Any replica, which keeps both values', variants.keepsSiblings).holds([true, false]),
    ],
    rowsSatisfyingAll: [],
    bounds: { cut: partitionLinks },
  }),
  claim.matrix('whole-network', {
    text: 'Without a cut, a majority answers both withdrawals and is always consistent.',
    properties: ['every operation answered', 'linearizable'],
    rows: [
      row('A majority', variants.withTwoWithdrawals('majority')).holds([true, true]),
      row('Any replica', variants.withTwoWithdrawals('available')).holds([true, false]),
    ],
    rowsSatisfyingAll: ['A majority'],
  }),
];

export const prediction = ask.predict('bet', 'A withdrawal while B is cut off', variants.byMajority, {
  question: 'Now a majority of the replicas must approve each withdrawal. B is cut off. What does Bob get?',
  hints: [
    'What does B know when Bob asks?',
    'How many of the three replicas must agree, and how many can B reach?',
    'B reaches nobody but Bob. It can only wait, and then give up.',
  ],
  reason: 'A replica that can’t reach a majority must refuse, even if it has a copy of the data.',
  options: [
    option('paid', '60. B has a copy of the account.', run.returns('bob-withdraws', true))
      .because(
        'B has a copy, but it can’t know whether the copy is up to date. So it may not decide alone.',
        'M20',
      )
      .rightIf('any replica may approve', variants.anyReplica),
    option('declined', 'Nothing. Only 40 are left.', run.returns('bob-withdraws', false))
      .because('B can’t know that. The update about Alice’s withdrawal never reaches it.', 'M24')
      .rightIf('the network is not cut', variants.byMajorityNoPartition),
    option('silence', 'An error message. B can’t reach the others.', [
      run.endsWith('bob-withdraws', 'unknown'),
      run.returns('alice-withdraws', true),
    ]).because(
      'B waits for the others, hears nothing and gives up. Alice’s side has two replicas and goes on.',
    ),
    option('down', 'An error message, and Alice gets one too.', run.endsWith('alice-withdraws', 'failed'))
      .because(
        'A and C can still reach each other. Two of three are a majority, so Alice gets her money.',
        'M18',
      )
      .rightIf('A and C can’t reach each other either', variants.byMajorityThreeWaySplit),
  ],
});

export const quiz = [
  ask.placePartition('draw', 'A partition that stops Alice', variants.byMajorityNoPartition, {
    question:
      'A majority must approve. Split the network into two sides so that A refuses Alice’s withdrawal. No replica crashes.',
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
        misconception: 'M18',
      },
      {
        sides: [['alice'], ['A', 'B', 'C', 'bob']],
        because: 'Alice reaches no replica at all. She gets no answer, not even a refusal.',
      },
    ],
    reason: 'What counts is how many replicas a side can reach, not which replica it is.',
  }),
  ask.predict('agree', 'The account after the repair', variants.anyReplica, {
    question:
      'Any replica could approve, and A and B each paid out 60. Then the network was repaired, and a few seconds have passed. Is the account consistent, as CAP means it?',
    hints: [
      'Compare the copies with the money that was handed out.',
      'CAP asks about the answers people got, not only about the copies.',
      'The copies say 40. But 100 − 60 − 60 isn’t 40.',
    ],
    reason:
      'Consistency in CAP is about answers: they must be those that a single copy would have given. Databases also use the word for something else, the C in “ACID”: the data obeys certain rules.',
    options: [
      option('right', 'Yes. All copies say 40, and none was ever below zero.', [
        run.satisfies('nobody overdraws'),
      ])
        .because('The copies agree and obey the rule, but 120 was paid out of 100.', 'M10')
        .rightIf('the network is never cut', variants.noPartition),
      option('short', 'No. All copies say 40, but 120 was paid out.', [
        run.violates('nobody overdraws'),
        run.satisfies('replicas agree'),
      ]).because('The copies agree with each other. They don’t agree with the answers that people got.'),
      option('apart', 'No. The copies still differ.', run.violates('replicas agree'))
        .because('A and B exchange their updates after the repair. Both say 40.', 'M43')
        .rightIf('a majority must approve: then B keeps its old copy', variants.byMajority),
    ],
  }),
  ask.diagnose('what-was-it', 'What Bob’s error can mean', variants.bobOnlyPartition, {
    question:
      'A majority must approve, and every withdrawal goes through A. Bob asked B for 60. B passed this on to A, heard nothing, and gave Bob an error. What may have happened?',
    hints: [
      'Look only at what Bob sees.',
      'What could keep A’s answer from reaching B?',
      'If Alice had taken the money first, and A had said so, Bob would have got a “no”, not an error.',
    ],
    node: 'bob',
    candidates: [
      candidate('cut', 'B was cut off from A and C.', variants.bobOnlyPartition).because(
        'B’s message to A was lost.',
      ),
      candidate('crashed', 'A had crashed.', variants.bobOnlyCrash).because(
        'Nobody was there to answer. To B, that looks the same.',
      ),
      candidate(
        'one-way',
        'The 60 were booked, and only A’s reply was lost.',
        variants.bobOnlyOneWayCut,
      ).because(
        'A partition can block one direction only. A booked the withdrawal, and Bob got no money.',
        'M18',
      ),
      candidate(
        'no-money',
        'Alice had taken out 60 before, and A said no.',
        variants.byMajorityNoPartition,
      ).because('Then Bob would have got a “no” from A. That is an answer, not an error.'),
    ],
    reason: 'A machine never sees a partition. It only sees that no answer comes.',
  }),
];

/** A replica that answers without coordination may be correct by luck. */
export const challenge = ask.challenge('lucky', 'Get away with it', {
  goal: 'Bob asks B for money while B is cut off. Make a run in which Alice and Bob still get an answer each, and no more than 100 is paid out.',
  hints: [
    'B has to answer alone. What would it need to know to answer correctly?',
    'The update about Alice’s withdrawal needs 50 ms from A to B. Let it arrive before the cut starts.',
    'Set Network cut to 1 s and let any replica approve. Under More settings, set “Cut starts at” to 80 ms.',
  ],
  must: {
    'the cut starts before Bob asks': run.inOrder(
      { type: 'command', verb: 'cut' },
      { type: 'invoked', op: 'bob-withdraws' },
    ),
    'it ends after Bob has his answer': run.inOrder(
      { type: 'completed', op: 'bob-withdraws' },
      { type: 'command', verb: 'heal' },
    ),
    'Alice gets an answer': run.endsWith('alice-withdraws', 'ok'),
    'Bob gets an answer': run.endsWith('bob-withdraws', 'ok'),
    'at most 100 is paid out': run.satisfies('nobody overdraws'),
  },
  solution: [variants.cutLater],
  nearMisses: [
    nearMiss(variants.anyReplica).because('B hasn’t heard about Alice’s withdrawal, so 120 is paid out.'),
    nearMiss(variants.byMajority).because('The account is right, but Bob gets an error.'),
    nearMiss(variants.noPartition).because('The network was never cut.'),
  ],
});
