import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  row,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
import * as variants from './scenario';

/** With one version number, a concurrent plan is lost silently. */
export const story = defineStory(variants.singleCounter, [
  step('Ann chooses pizza', { type: 'persisted', node: 'A' }, { afterUs: 35 * ms }).caption(
    'Ann chooses pizza. It is the first plan, so it gets the version v1. Each phone keeps the highest version.',
  ),
  step(
    'Bob chooses sushi',
    { type: 'persisted', node: 'B' },
    { afterUs: 8 * ms, asks: 'What will the phones show in the end?' },
  ).caption('Bob hasn’t seen pizza yet, so his sushi gets v1 too.'),
  step(
    'Two plans are v1',
    { type: 'delivered', kind: 'replicate', to: 'B' },
    { afterUs: 12 * ms, pointsAt: ['B'] },
  ).caption(
    'Pizza has reached Bob’s phone, and it is a tie. In a tie, the name that is later in the alphabet wins.',
  ),
  step(
    'Pizza disappears',
    { type: 'persisted', node: 'A', nth: 2 },
    { afterUs: 20 * ms, answers: true },
  ).caption(
    'Every phone follows that rule. To Ann it looks as if Bob had rejected pizza, but he never saw it.',
  ),
]);

const cemChooses = { verb: 'invoke', nodes: ['cem'] };

export const tasks = [
  {},
  { knobs: { version: 'siblings' }, numbers: { plans: [2, 2] } },
  { knobs: { version: 'siblings' }, commands: [cemChooses], numbers: { plans: [1, 1] } },
  {
    knobs: { version: 'siblings' },
    commands: [cemChooses, { verb: 'rule', nodes: ['A', 'C'] }],
    numbers: { plans: [2, 3] },
  },
];

export const claims = [
  claim.threshold('conflict-until-seen', 'gap', {
    text: 'If Bob chooses before Ann’s message arrives, the phones keep both plans. If he chooses later, they keep only his.',
    over: { from: 10, to: 300, step: 10 },
    check: run.counts('plans', 1),
    rows: [
      row('A message takes 50 ms', { knobs: { version: 'siblings', latency: 50 } }).holdsFrom(50),
      row('A message takes 100 ms', variants.vectorClocks).holdsFrom(100),
      row('A message takes 200 ms', variants.slowMessages).holdsFrom(200),
    ],
  }),
  claim.sweep('one-number-always-one-plan', {
    text: 'With one number, the phones always keep only one plan.',
    knobs: { gap: [10, 50, 90, 110, 300], latency: [50, 100, 200] },
    checks: numbers({ plans: 1 }),
  }),
];

export const prediction = ask.predict('bet', 'Two plans, 50 ms apart', variants.singleCounter, {
  question:
    'Ann chooses pizza, and Bob chooses sushi before he sees it. What will the phones show in the end?',
  section: 'One number can’t say what Bob had seen',
  hints: [
    'Which version does each plan get?',
    'Both plans are v1, and each phone keeps only one plan.',
    'Every phone breaks the tie by the same rule.',
  ],
  reason: 'One number always picks a winner, so it can’t show a conflict.',
  options: [
    option('one', 'One plan', numbers({ plans: 1 })).because(
      'Every phone breaks the tie in the same way. Pizza is lost, and nobody is told.',
    ),
    option('both', 'Both plans', numbers({ plans: 2 }))
      .because('With one number, a phone always picks a winner and drops the other plan.')
      .rightIf('each phone has a counter of its own', variants.vectorClocks),
    option('apart', 'Different plans', run.violates('the phones agree'))
      .because(
        'The phones don’t end up with different plans: they exchange every change, and all pick the same winner.',
        'copies-need-repair',
      )
      .rightIf('Bob’s phone has no connection', variants.bobCutOff),
  ],
});

export const quiz = [
  ask.fillClocks('fill', 'Filling in vector clocks', {
    question: 'In a vector clock every event counts, also sending and receiving. Fill in the missing clocks.',
    section: 'The same counters work for every event',
    hints: [
      'Each event adds 1 to its owner’s counter.',
      'The receiver of a message takes the larger value of each counter, and then adds 1 to its own.',
      'At c1, Cem has received nothing. At b2, Bob knows everything that Ann knew at a1.',
    ],
    reason:
      'The clock of a2 is A2, and the clock of b2 is A1 B2. Neither dominates the other, so neither event knew of the other.',
    clock: 'vector',
    nodes: ['Ann', 'Bob', 'Cem'],
    events: [
      { id: 'a1', node: 'Ann', kind: 'send', message: 'm' },
      { id: 'b1', node: 'Bob', kind: 'receive', message: 'm' },
      { id: 'a2', node: 'Ann', kind: 'local' },
      { id: 'b2', node: 'Bob', kind: 'send', message: 'n' },
      { id: 'c1', node: 'Cem', kind: 'local' },
      { id: 'c2', node: 'Cem', kind: 'receive', message: 'n' },
    ],
    prefilled: ['a1', 'b1'],
    expected: [
      [1, 0, 0],
      [1, 1, 0],
      [2, 0, 0],
      [1, 2, 0],
      [0, 0, 1],
      [1, 2, 2],
    ],
  }),
  ask.transfer('which-siblings', 'Versions that a store must keep', {
    question:
      'After a partition, a store collects four versions of one document from its regions. Each has a version vector. Which versions must it keep as siblings?',
    exhibit: exhibit.log('Versions of one document', [
      'region   vector    saved at',
      'north    A2 B1     10:04',
      'east     A3 B1     10:05',
      'south    A1 B2     10:02',
      'west     A1 B1 C1  10:03',
    ]),
    section: 'A version that dominates another replaces it',
    hints: [
      'A version can go only if another version is at least as large in every counter. A missing counter is 0.',
    ],
    reason:
      'Drop a version only if another one dominates it. Neither the time nor the sum of the counters decides.',
    isMultiple: true,
    options: [
      answer('north', '`north`').wrong('A3 B1 dominates A2 B1, so `east` replaces `north`.'),
      answer('east', '`east`').right('No other version has A3.'),
      answer('south', '`south`').right(
        'It was saved first, but no other version has B2. The other authors hadn’t seen this change.',
      ),
      answer('west', '`west`').right('No other version has C1, so no other author had seen this change.'),
    ],
  }),
  ask.transfer('merged-version', 'The version of a merged cart', {
    question:
      'Server B merges these two siblings into one cart, and saves it as a new change of its own. By the rule for version vectors, which version does the merged cart get?',
    exhibit: exhibit.log('Siblings of one cart', ['A4 B1     [book, lamp]', 'A2 B2 C1  [book, mug]']),
    section: 'The phones find the conflict, but they can’t resolve it',
    hints: ['The new version must dominate both siblings, and must not claim changes that never happened.'],
    reason: 'To resolve siblings, take the larger value of each counter, then add 1 to your own.',
    options: [
      answer('max-plus', '`A4 B3 C1`').right(
        'It dominates both siblings, and B3 stands for the merge itself.',
      ),
      answer('own', '`A2 B3 C1`').wrong(
        'A2 B3 C1 doesn’t dominate A4 B1, so the cart with the lamp would stay as a sibling.',
      ),
      answer('sum', '`A6 B4 C1`').wrong(
        'Adding counters claims A5 and A6. When A really makes those changes, they could be dropped as old.',
      ),
      answer('all-plus', '`A5 B3 C2`').wrong(
        'B may raise only its own counter. A5 and C2 would claim changes that B hasn’t seen.',
      ),
    ],
  }),
  ask.tune('wait', 'How long Bob must wait', variants.slowMessages, {
    question:
      'Each phone has its own counter, and a message takes 200 ms today. How long must Bob wait at least, so that the phones show only one plan?',
    section: 'A version says what its author had seen',
    hints: [
      'When is there no conflict?',
      'Bob must see Ann’s plan before he chooses.',
      'Ann’s message needs 200 ms to reach his phone.',
    ],
    knobs: ['gap'],
    must: {
      'the phones show one plan': run.counts('plans', 1),
      'Bob waits for at most 210 ms': run.counts('gapMs', { atMost: 210 }),
    },
    solution: { gap: 200 },
    nearMisses: [
      tuneNearMiss({ gap: 150 }).because('Ann’s plan isn’t on Bob’s phone yet.'),
      tuneNearMiss({ gap: 300 }).because('There is no conflict, but Bob waits longer than he has to.'),
    ],
    reason: 'A conflict doesn’t need a failure. Two changes within one message delay are enough.',
  }),
];
