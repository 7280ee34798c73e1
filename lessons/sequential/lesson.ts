import { answer, ask, defineStory, exhibit, ms, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** Each screen shows its own player first. */
export const story = defineStory(variants.noSequencer, [
  step(
    'Ann presses first',
    { type: 'completed', op: 'ann-buzzes' },
    { afterUs: 8 * ms, asks: 'Ben presses next. Who wins on the two screens?' },
  ).caption('Each screen lists buzzes as they arrive. Ann’s needs 30 ms to reach Lisbon.'),
  step(
    'Ben presses 10 ms later',
    { type: 'completed', op: 'ben-buzzes' },
    { afterUs: 4 * ms, answers: true },
  ).caption('Ben presses 10 ms after Ann. Her buzz is still on its way, so Lisbon shows Ben first.'),
  step(
    'Two screens, two winners',
    { type: 'persisted', node: 'Oslo', contains: 'Ben' },
    { afterUs: 3 * ms },
  ).caption(
    'Both screens have both buzzes, in opposite orders. Nothing was lost, but no server decided for both.',
  ),
]);

export const tasks = [
  {},
  { knobs: { order: 'last is sequencer' } },
  { commands: [{ verb: 'drop' }], numbers: { released: [1, 1] } },
  { knobs: { order: 'last is sequencer' }, commands: [{ verb: 'cut' }] },
];

export const claims = [];

const expectWinners = (oslo: 'Ann' | 'Ben', lisbon: 'Ann' | 'Ben') => [
  variants.expectShownFirst('Oslo', oslo),
  variants.expectShownFirst('Lisbon', lisbon),
];

export const prediction = ask.predict('bet', 'Two buzzes, two screens', variants.noSequencer, {
  question:
    'Ann presses in Oslo, and Ben 10 ms later in Lisbon. A message takes 30 ms, and each screen lists the buzzes as they reach it. Who is first on the screens?',
  section: 'The order of arrival differs from place to place',
  hints: [
    'What does Lisbon know when Ben presses?',
    'Ann’s buzz needs 30 ms to Lisbon.',
    'Each screen gets its own player’s buzz at once.',
  ],
  reason: 'Replicas that apply changes as they arrive can apply them in different orders.',
  options: [
    option('ann', 'Ann on both', expectWinners('Ann', 'Ann'))
      .because('Ann can’t win in Lisbon: her buzz hasn’t arrived when Ben presses.', 'shared-now')
      .rightIf('Oslo decides the order for both screens', variants.osloSequencer),
    option('own', 'One each', expectWinners('Ann', 'Ben')).because(
      'Each screen gets its own player’s buzz before the other buzz arrives.',
    ),
    option('ben', 'Ben on both', expectWinners('Ben', 'Ben'))
      .because('Ben can’t win in Oslo: that screen has already shown Ann first.')
      .rightIf('Lisbon decides the order for both screens', variants.lisbonSequencer),
  ],
});

export const quiz = [
  ask.strongestModel('late', 'A screen that is late', {
    question:
      'Ben has buzzed, and Lisbon’s screen shows him. Oslo’s screen shows nobody for a while, and then Ben. What is the strongest consistency model that allows this history?',
    section: 'A replica may be late',
    hints: [
      'Does Oslo’s screen start to look before Ben’s buzz has ended, or after?',
      'Linearizability: after a write has ended, every new read must see it.',
      'Oslo reads “nobody” after Ben’s buzz has ended. Can you still find one order for all steps?',
    ],
    subject: variants.laggingScreen,
    expects: 'sequential',
    reason: 'A screen may be late. It only has to show the same order as the others.',
    options: [
      {
        model: 'linearizable',
        because: 'Linearizability forbids Oslo to read “nobody” after Ben’s buzz has ended.',
        misconception: 'shared-now',
      },
      {
        model: 'sequential',
        because: 'One order fits: Oslo sees nobody, Ben buzzes, and then both screens show Ben.',
      },
    ],
  }),
  ask.transfer('replica-routing', 'Reading from several replicas', {
    question:
      'Each replica applies the primary’s changes in the primary’s order, with its own lag. Comments are only added, and each page load is one read. What can a user see?',
    exhibit: exhibit.config('database.yaml', [
      'writes: primary',
      'reads:',
      '  from: [replica1, replica2]',
      '  choose: at random, for each read',
      'replication: asynchronous',
    ]),
    section: 'Each user must move forward in the order',
    hints: [
      'Each replica holds an earlier state of the primary. What happens if two reads go to different replicas?',
    ],
    reason: 'One order of changes isn’t enough. Each user also needs read your writes and monotonic reads.',
    isMultiple: true,
    options: [
      answer('own-missing', 'Their own saved comment is missing.').right(
        'The read can go to a replica that doesn’t have the comment yet.',
      ),
      answer('vanishes', 'A comment is there, and gone after a reload.').right(
        'The second read can go to a replica that lags more than the first.',
      ),
      answer('gap', 'A comment is there, but one saved before it isn’t.').wrong(
        'A gap can’t occur, because a replica applies changes in order. If it has the later comment, it has the earlier one.',
      ),
      answer('swapped', 'Two comments change places after a reload.').wrong(
        'Both replicas follow the primary’s order, so two comments can’t change places.',
      ),
    ],
  }),
  ask.transfer('sequence-gap', 'A gap in the sequence numbers', {
    question:
      'A leader gives all changes sequence numbers. This replica has applied changes 1 to 40, and 41 is delayed. What should it do with 42, so that all replicas go through the same states?',
    exhibit: exhibit.log('replica.log', [
      'applied  39: set limit = 100',
      'applied  40: set owner = "kim"',
      'received 42: set limit = 500',
      'waiting reads: 3',
    ]),
    section: 'A sequencer decides the order for everybody',
    hints: ['You don’t know what 41 changes. Which states will the other replicas show?'],
    reason: 'With sequential consistency, a replica may be late, but it may not show another order.',
    options: [
      answer('hold', 'Hold it until 41 is applied.').right(
        'The replica shows an older state for a while, which is allowed. It then goes through the same states as the others.',
      ),
      answer('arrival', 'Apply it now, and 41 when it arrives.').wrong(
        'Applying 41 after 42 is unsafe: if 41 also sets the limit, this replica ends with a different limit than the others.',
      ),
      answer('skip', 'Apply it now, and ignore 41 as outdated.').wrong(
        'Ignoring 41 is unsafe: it may set another field, and this replica would miss that change forever.',
      ),
      answer('redo', 'Apply it now, and again after 41.').wrong(
        'Applying 42 twice gives the right final state. But until then, readers can see 42 without 41, a state that the leader never had.',
      ),
    ],
  }),
  ask.predict('cut-off', 'A city without the sequencer', variants.lisbonSequencerCutOff, {
    question:
      'Lisbon is the sequencer, and the link between the cities is down. Ann presses in Oslo, and then Ben in Lisbon. What does Oslo’s screen show?',
    section: 'A sequencer decides the order for everybody',
    hints: ['What does a buzz need before a screen may show it?'],
    reason: 'A replica that can’t reach the sequencer stays late. It doesn’t guess an order.',
    options: [
      option('ann', 'Ann first', variants.expectShownFirst('Oslo', 'Ann'))
        .because(
          'Even Ann’s own buzz needs a number. If Oslo showed her first, it would contradict Lisbon.',
          'own-change-comes-first',
        )
        .rightIf('there is no sequencer, and the link works', variants.noSequencer),
      option('ben', 'Ben first', variants.expectShownFirst('Oslo', 'Ben'))
        .because('Ben gets number 1 in Lisbon, but that message can’t reach Oslo.')
        .rightIf('the link works', variants.lisbonSequencer),
      option('nothing', 'Nothing', run.has({ type: 'persisted', node: 'Oslo', key: 'screen' }, 0)).because(
        'No numbered buzz reaches Oslo, so its screen stays empty until the link is back.',
      ),
    ],
  }),
];
