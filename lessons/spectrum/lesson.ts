import { answer, ask, defineStory, exhibit, ms, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** With no consistency model, three people plan two different dinners. */
export const story = defineStory(variants.noModel, [
  step('Two ideas at once', { type: 'invoked', op: 'bob-writes' }, { afterUs: 14 * ms }).caption(
    'Ann suggests pizza, and Bob sushi. Each server shows messages as they arrive, and Bob’s link to Cem is slow.',
  ),
  step(
    'Ann agrees to sushi',
    { type: 'invoked', node: 'Ann', nth: 3 },
    { afterUs: 14 * ms, asks: 'Cem is about to look. What will he read?' },
  ).caption('Ann reads “Sushi?” last, writes “OK.” and leaves for the sushi bar.'),
  step('Cem goes for pizza', { type: 'completed', op: 'cem-looks' }, { answers: true }).caption(
    'Cem reads “Pizza? OK.” and goes for pizza. Ann’s reply has overtaken the question that it answers.',
  ),
  step('Bob goes for pizza too', { type: 'completed', op: 'bob-looks' }, { afterUs: 5 * ms }).caption(
    'Bob’s chat shows the ideas in the opposite order, so he goes for pizza too. Nothing was lost, and Ann eats alone.',
  ),
]);

export const tasks = [
  {},
  { knobs: { consistency: 'causal' } },
  { knobs: { consistency: 'one copy' } },
  { knobs: { consistency: 'one copy' }, commands: [{ verb: 'cut', nodes: ['Bob', 'Cem'] }] },
];

export const claims = [];

export const prediction = ask.predict('bet', 'What Cem reads', variants.noModel, {
  question:
    'Each server shows messages as they arrive. Bob’s “Sushi?” needs 150 ms to reach Cem, and Ann’s messages need 30 ms. Ann replies “OK.” 70 ms after Bob wrote, and Cem reads 70 ms after that. What does he see?',
  section: 'One chat shows three anomalies',
  hints: [
    'Which messages have reached Cem’s server by then?',
    '“OK.” is there, and “Sushi?” is still on its way.',
    'Does anything hold “OK.” back?',
  ],
  reason: 'Without a consistency model, a server shows whatever has arrived.',
  options: [
    option('all', '“Pizza? Sushi? OK.”', run.returns('cem-looks', 'Pizza?Sushi?OK.'))
      .because('“Sushi?” is still on its way to Cem’s server.', 'shared-now')
      .rightIf('Bob’s messages to Cem are as fast as the others', variants.noModelFast),
    option('old', 'Only “Pizza?”', run.returns('cem-looks', 'Pizza?'))
      .because(
        'Cem’s server doesn’t check what Ann had seen, so it doesn’t hold “OK.” back.',
        'copies-order-messages',
      )
      .rightIf('the chat is causally consistent', variants.causal),
    option('alone', '“Pizza? OK.”', run.returns('cem-looks', 'Pizza?OK.')).because(
      'Both of Ann’s messages have arrived, and Bob’s hasn’t.',
    ),
  ],
});

export const quiz = [
  ask.strongestModel('old-note', 'A note that is still empty', {
    question:
      'Ann, Bob and Cem also share a note with one line of text. Ann writes “Pizza?”, and Bob reads it. Then Cem reads the note, and it is still empty. What is the strongest consistency model that allows this history?',
    section: 'Each model rules out one more anomaly',
    hints: [
      'Had Ann’s write ended when Cem looked?',
      'It had, so he should see it if there were one copy.',
      'Is there one order that explains all answers, if times don’t matter?',
    ],
    subject: variants.staleRead,
    expects: 'sequential',
    reason:
      'In this run, the old answer breaks only linearizability. If Ann had missed her own write, weaker models would be broken too.',
    options: [
      {
        model: 'linearizable',
        because: 'Linearizability forbids the empty note, because Ann’s write had ended before Cem looked.',
        misconception: 'shared-now',
      },
      { model: 'sequential', because: 'One order fits: Cem reads, Ann writes, Bob reads.' },
      { model: 'causal', because: 'Causal consistency allows this history, but so does a stronger model.' },
    ],
  }),
  ask.transfer('offline-comments', 'A model for comments in two regions', {
    question:
      'Users always stay with the server in their own region. Which model meets all three requirements?',
    exhibit: exhibit.proposal('Requirements: comments on documents', [
      'Both regions accept and show new comments, even while the link between them is down.',
      'A reply is never shown without the comment that it replies to.',
      'Unrelated comments may appear in any order.',
    ]),
    section: 'The two strongest models make you wait',
    hints: ['Which models need an answer from another server before a write is done?'],
    reason:
      'Causal consistency is about the strongest model that every server can provide during a partition.',
    options: [
      answer('linearizable', 'Linearizability').wrong(
        'With linearizability, the regions would have to behave like one copy, so at least one must stop accepting comments during the cut.',
      ),
      answer('sequential', 'Sequential consistency').wrong(
        'During the cut, each region would show its own comment without the other’s. Sequential consistency needs one order that explains both, and there is none.',
      ),
      answer('causal', 'Causal consistency').right(
        'Each region accepts comments at once, and holds a reply back until its cause is there.',
      ),
      answer('eventual', 'Eventual consistency').wrong(
        'With eventual consistency, both regions keep working, but nothing stops a reply from appearing first.',
      ),
    ],
  }),
  ask.transfer('last-coupon', 'A coupon that is used twice', {
    question:
      'The store is linearizable, and no call fails. Now and then, two customers both get the discount from a coupon that is valid once. Which change fixes it?',
    exhibit: exhibit.code('coupon.ts', [
      'const coupon = await store.get(code);',
      'if (coupon.used) return reject();',
      'await store.set(code, { used: true });',
      'giveDiscount();',
    ]),
    section: 'Choose for each feature',
    hints: ['Two requests both run line 1 before either runs line 3. Is either read stale?'],
    reason:
      'Even the strongest consistency model covers single operations. A check and a change that belong together must be one operation.',
    options: [
      answer('atomic', 'Check and set `used` in one atomic operation.').right(
        'The store then orders the two attempts, and only the first finds the coupon unused.',
      ),
      answer('leader', 'Send the read to the leader.').wrong(
        'Reading from the leader doesn’t help, because the reads are already fresh. The coupon really is unused when both requests read it.',
      ),
      answer('all-copies', 'Let the write wait for every copy.').wrong(
        'Waiting for every copy doesn’t help: both requests have passed the check before either write starts.',
      ),
      answer('reread', 'Read `used` again just before the write.').wrong(
        'A second read only makes the gap shorter. Both requests can still pass the second check before either writes.',
      ),
    ],
  }),
  ask.strongestModel('answer-first', 'An answer before its question', {
    question:
      'The next day, Ann writes “Pizza?” on the note. Bob reads it, and replaces it with “OK.” Cem reads “OK.”, and a little later he reads “Pizza?”. What is the strongest consistency model that allows this history?',
    section: 'Each model rules out one more anomaly',
    hints: [
      'What had Bob read before he wrote?',
      'So “Pizza?” comes before “OK.”, for everybody.',
      'Cem sees them the other way round.',
    ],
    subject: variants.answerFirst,
    expects: 'none',
    reason: 'If an effect comes before its cause, not even causal consistency holds.',
    options: [
      { model: 'linearizable', because: 'With linearizability, nobody reads an old note after a new one.' },
      {
        model: 'sequential',
        because:
          'Sequential consistency needs one order, but Bob saw “Pizza?” first and Cem saw “OK.” first.',
      },
      {
        model: 'causal',
        because:
          'Bob had read “Pizza?” before he wrote “OK.” So causal consistency requires this order for everybody.',
        misconception: 'copies-order-messages',
      },
    ],
  }),
];
