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

const everyone = ['Ann', 'Bob', 'Cem'];

/** A "yes" arrives before its question, and a table is deleted. */
export const story = defineStory(variants.immediateDelivery, [
  step(
    'Ann asks back',
    { type: 'invoked', op: 'ann-asks' },
    { afterUs: 600 * ms, pointsAt: everyone },
  ).caption('Cem wants to delete a table. Ann asks whether it’s still used, but her link to Cem is slow.'),
  step(
    'Bob answers Ann',
    { type: 'sent', from: 'Bob', to: 'Cem', kind: 'post' },
    { afterUs: 350 * ms, pointsAt: everyone, asks: 'What appears next on Cem’s phone?' },
  ).caption('Bob answers Ann: yes, customers still use it.'),
  step('The answer overtakes the question', variants.screenUpdate(variants.ANSWER), {
    afterUs: 200 * ms,
    pointsAt: ['Cem'],
    answers: true,
  }).caption('“Yes.” has overtaken the question. On Cem’s phone, it seems to answer “Delete it?”'),
  step('Cem deletes the table', variants.screenUpdate('Deleted.'), {
    afterUs: 350 * ms,
    pointsAt: ['Cem'],
  }).caption('So Cem deletes the table. Ann’s question is still on its way.'),
  step('The question comes too late', variants.screenUpdate(variants.QUESTION), {
    afterUs: 500 * ms,
    pointsAt: everyone,
  }).caption('Every phone has every message. But on Cem’s, the answer didn’t wait for its question.'),
]);

export const tasks = [
  { text: 'Watch the story. What does Cem read?' },
  {
    text: 'Set **Show messages** to *causal order*. Where is “Yes.” while the question is on its way?',
    answer: '“Yes.” waits unseen on Cem’s phone until the question has arrived.',
    knobs: { hold: 'causal' },
    numbers: { released: [1, 4] },
  },
  {
    text: 'Messages are shown in causal order. Draw a line across the bent link to cut it. Does Cem ever see “Yes.”?',
    answer: 'No: the question can’t reach Cem, and his phone shows no answer before its question.',
    setup: { hold: 'causal' },
    drags: 'line',
    commands: [{ verb: 'cut', nodes: ['Ann', 'Cem'] }],
    numbers: { released: [0, 0] },
  },
  {
    text: 'Messages are shown on arrival again. Lower **Ann to Cem takes**. Can “Yes.” come first without costing the table?',
    answer: 'Yes: the order is still wrong, but the question arrives just before Cem acts.',
    knobs: { 'ann-to-cem': [3.5, 4] },
    numbers: { early: [1, 4], acted: [0, 0] },
  },
];

export const claims = [
  claim.always('never-alone', 'no reply comes first', {
    text: 'In causal order, no order of arrivals shows a reply before its question.',
    params: { order: 'causal' },
  }),
];

export const prediction = ask.predict('bet', 'A fast answer to a slow question', variants.immediateDelivery, {
  question:
    'Ann’s question needs 5 s to reach Cem. Bob answers 2 s after she asked, and his answer needs 1 s. Every connection keeps its messages in order. What appears next on Cem’s screen?',
  section: 'Ordered connections don’t keep a conversation in order',
  hints: [
    'Which connection does each message use?',
    'A connection orders only its own messages.',
    'The answer arrives 2 s before the question.',
  ],
  reason: 'A cause and its effect can take different paths, and the effect’s path can be faster.',
  options: [
    option('question', '“Still used?”', variants.questionFirst)
      .because('Ann’s question was sent first, but on a slower connection.')
      .rightIf('the phones show messages in causal order', variants.causalOrder),
    option('answer', '“Yes.”', variants.answerFirst).because(
      'Bob’s answer arrives first, and Cem’s phone doesn’t know that it should wait.',
    ),
    option('nothing', 'Nothing ever again', run.has(variants.screenUpdate(variants.ANSWER), 0))
      .because(
        'A slow connection doesn’t block the others, and Cem’s phone shows each message as it arrives.',
      )
      .rightIf(
        'the phones keep causal order, and the question is lost and never resent',
        variants.lostCausal,
        ['hold', 'resendUs', 'script'],
      ),
  ],
});

const greetingShown = variants.screenUpdate(variants.GREETING);
const questionShown = variants.screenUpdate(variants.QUESTION);

export const quiz = [
  ask.predict('unrelated-greeting', 'A message about something else', variants.concurrentGreeting, {
    question:
      'The phones keep causal order. Ann has asked “Still used?”. Just before Bob sees that, he writes “Hi, all.”, and later “Yes.” Both reach Cem before her question. When does Cem see the greeting?',
    pauseBefore: { type: 'invoked', node: 'Bob' },
    section: 'A cause is anything that the author had seen',
    isScale: true,
    hints: ['What was on Bob’s screen when he wrote the greeting?'],
    reason: 'Causal order follows what the author had seen, not the clock or what the message is about.',
    options: [
      option('at-once', 'As soon as it arrives', run.inOrder(greetingShown, questionShown)).because(
        'Ann asked earlier, but Bob hadn’t seen her question. The two messages are concurrent.',
      ),
      option('after-question', 'Right after Ann’s question', [
        run.inOrder(questionShown, greetingShown),
        run.inOrder(greetingShown, variants.screenUpdate(variants.ANSWER)),
      ])
        .because(
          'A message waits for everything that its author had seen. Ann asked earlier by the clock, but Bob hadn’t seen that.',
        )
        .rightIf('Bob sees the question before he writes the greeting', variants.greeting),
      option(
        'after-answer',
        'Right after Bob’s “Yes.”',
        run.inOrder(variants.screenUpdate(variants.ANSWER), greetingShown),
      )
        .because(
          'A message waits only for what its author had seen or written. Bob hadn’t seen the question, or written “Yes.”',
        )
        .neverRight(
          'Causal order always keeps one author’s messages in the order in which they were written.',
        ),
    ],
    twin: {
      difference: 'Bob sees the question before he writes the greeting',
      variant: variants.greeting,
      question:
        'The phones keep causal order. Ann has asked “Still used?”. Just after Bob sees that, he writes “Hi, all.”, and later “Yes.” Both reach Cem before her question. When does Cem see the greeting?',
      isScale: true,
      options: [
        option('at-once', 'As soon as it arrives', run.inOrder(greetingShown, questionShown)),
        option('after-question', 'Right after Ann’s question', [
          run.inOrder(questionShown, greetingShown),
          run.inOrder(greetingShown, variants.screenUpdate(variants.ANSWER)),
        ]),
        option(
          'after-answer',
          'Right after Bob’s “Yes.”',
          run.inOrder(variants.screenUpdate(variants.ANSWER), greetingShown),
        ),
      ],
      key: 'after-question',
      because: 'Bob had seen the question, and the app can’t tell that the greeting isn’t a reply.',
    },
  }),
  ask.transfer('two-topics', 'A refund before its payment', {
    question:
      'Each topic delivers its own messages in order, but either topic can be delayed for any time. Refunds is a service that reads `payments`. Which change makes sure that Ledger applies a payment before its refund?',
    exhibit: exhibit.log('Merged log, in real order', [
      'Billing  sends "paid 7" to payments',
      'Refunds  reads "paid 7"',
      'Refunds  sends "refund 7" to refunds',
      'Ledger   reads "refund 7"',
      'Ledger   error: payment 7 is unknown',
      'Ledger   reads "paid 7"',
    ]),
    section: 'A message waits for its causes',
    hints: ['Did either topic break its order? What does Ledger need to know about a refund?'],
    reason:
      'Order within each channel isn’t causal order. A message must name what it depends on, and the receiver must wait for that.',
    options: [
      answer('dependency', 'Ledger holds a refund until it has the payment it names.').right(
        'The refund then waits for exactly its cause, however long that takes.',
      ),
      answer('delay', 'Ledger holds each refund for 5 s before it applies it.').wrong(
        'That makes the error rarer. A payment that is delayed for longer still comes second.',
      ),
      answer('numbers', 'Each topic numbers its messages, and Ledger follows the numbers.').wrong(
        'Each topic is already in order. Its numbers say nothing about the other topic.',
      ),
      answer('priority', 'Ledger reads waiting payments before waiting refunds.').wrong(
        'A payment that is still on its way isn’t waiting at Ledger. The refund would be applied first.',
      ),
    ],
  }),
  ask.possibilities('showable-posts', 'Which posts must wait', {
    question:
      'The feed is causally consistent: a post waits for everything that its author had seen or written before. Your server has received posts 2, 3, 4 and 5, but not post 1.',
    exhibit: exhibit.log('posts.log', [
      'post  author  had seen from others',
      '1     Mia     nothing',
      '2     Raj     post 1',
      '3     Eva     nothing',
      '4     Mia     post 3',
      '5     Tom     post 3',
    ]),
    section: 'Concurrent messages don’t wait',
    hints: ['For each post, follow what its author had seen or written. Do you reach post 1?'],
    reason: 'A post waits for what its author had seen or written, not for every earlier post.',
    items: [
      possibility('five', 'Can your server show post 5 now?').yes(
        'Check both: what Tom had seen, and his own earlier posts. He had seen post 3, which is there, and had written nothing.',
      ),
      possibility('four', 'Can your server show post 4 now?').no(
        'Post 3 is there, but Mia had written post 1 before. Her own earlier post is a cause too.',
      ),
    ],
  }),
];
