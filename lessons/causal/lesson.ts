import { answer, ask, claim, defineStory, exhibit, ms, numbers, option, run, step } from '#/course/author';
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
  {},
  { knobs: { hold: 'causal' }, numbers: { released: [1, 4] } },
  { knobs: { hold: 'causal' }, commands: [{ verb: 'cut', nodes: ['Ann', 'Cem'] }] },
  { knobs: { hold: 'arrival', 'ann-to-cem': [3.5, 4] }, numbers: { early: [1, 4], acted: [0, 0] } },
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
      .because('Ann’s question was sent first, but on a slower connection.', 'copies-order-messages')
      .rightIf('the phones show messages in causal order', variants.causalOrder),
    option('answer', '“Yes.”', variants.answerFirst).because(
      'Bob’s answer arrives first, and Cem’s phone doesn’t know that it should wait.',
    ),
  ],
});

const greetingShown = variants.screenUpdate(variants.GREETING);
const questionShown = variants.screenUpdate(variants.QUESTION);

const greeting = ask.predict('greeting', 'A message about something else', variants.greeting, {
  question:
    'The phones show messages in causal order. Bob reads Ann’s question. Before he answers, he writes “Hi, all.” Ann’s question is still on its way to Cem. When does Cem see the greeting?',
  section: 'A message waits for its causes',
  hints: [
    'How can an app tell which messages are replies?',
    'It doesn’t know what Bob meant. It knows what was on his screen.',
    'To the app, “Hi, all.” and “Yes.” look alike.',
  ],
  reason: 'Causal order follows what the author had seen, not what the message is about.',
  options: [
    option('at-once', 'As soon as it arrives', run.inOrder(greetingShown, questionShown))
      .because(
        'The app can’t tell that the greeting isn’t a reply. Bob had seen the question when he wrote it.',
      )
      .rightIf('Bob writes the greeting before Ann asks', variants.greetingBeforeQuestion),
    option('after-question', 'Right after Ann’s question', [
      run.inOrder(questionShown, greetingShown),
      run.inOrder(greetingShown, variants.screenUpdate(variants.ANSWER)),
    ]).because('Bob had seen the question, so anything that he writes may depend on it.'),
    option(
      'after-answer',
      'Right after Bob’s own answer',
      run.inOrder(variants.screenUpdate(variants.ANSWER), greetingShown),
    )
      .because('A message waits only for what came before it. Bob wrote his answer later.')
      .neverRight('Causal order always keeps one author’s messages in the order in which they were written.'),
  ],
});

export const quiz = [
  greeting,
  ask.adversary('overtake', 'Making Cem delete the table', variants.notDelayed, {
    question: 'Now every message takes 1 s. You are the network. Make Cem delete the table.',
    section: 'Ordered connections don’t keep a conversation in order',
    hints: [
      'Which message keeps Cem from deleting the table?',
      'Ann’s question must reach Cem later than Bob’s answer, and by more than 1 s.',
      'Pick Delay, then the link between Ann and Cem, and delay only “Still used?”.',
    ],
    reason: 'Delaying a single message is enough. Nothing has to be lost or changed.',
    goal: numbers({ acted: 1 }),
    solution: variants.questionToCemDelayed,
    nearMisses: [variants.questionToBobDelayed, variants.answerDelayed],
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
  ask.transfer('held-back', 'Which posts must wait', {
    question:
      'The feed is causally consistent. Your server has received posts 2, 3, 4 and 5, but not post 1. The log lists everything that each author had seen. Which posts can your server show now?',
    exhibit: exhibit.log('posts.log', [
      'post  author  had seen',
      '1     Mia     nothing',
      '2     Raj     post 1',
      '3     Eva     nothing',
      '4     Mia     her own post 1, post 3',
      '5     Tom     post 3',
    ]),
    section: 'Concurrent messages don’t wait',
    hints: ['For each post, follow what its author had seen or written. Do you reach post 1?'],
    reason:
      'A post waits only for posts that could have influenced it, not for every post that was written earlier.',
    isMultiple: true,
    options: [
      answer('two', 'Post 2').wrong('Raj had seen post 1, so his post waits for it.'),
      answer('three', 'Post 3').right(
        'Eva had seen nothing. It doesn’t matter that post 1 was written earlier.',
      ),
      answer('four', 'Post 4').wrong('Post 3 is there, but Mia’s own earlier post is a cause too.'),
      answer('five', 'Post 5').right('It depends only on post 3, which your server has and can show.'),
    ],
  }),
  ask.predict('lost', 'A reply to a lost question', variants.lostCausal, {
    question:
      'The phones show messages in causal order, but never resend one. Ann’s question to Cem gets lost. What does Cem see of Bob’s “Yes.”?',
    section: 'A message waits for its causes',
    hints: [
      'Bob’s answer arrives after 1 s. What is it waiting for?',
      'Cem’s app holds it back until the question is on the screen.',
      'The question never comes.',
    ],
    reason: 'In causal order, a lost message holds up everything that depends on it, until it is sent again.',
    options: [
      option('later', 'It appears after a while.', run.has(variants.screenUpdate(variants.ANSWER)))
        .because('The app has no time limit here. It waits for the question.')
        .rightIf('messages are shown on arrival', variants.lostImmediate),
      option('never', 'It stays hidden forever.', run.has(variants.screenUpdate(variants.ANSWER), 0)).because(
        'The answer is in Cem’s app, but the app doesn’t show it without its question.',
      ),
    ],
  }),
  ask.strongestModel('quiz-show', 'The quiz show again', {
    question:
      'Remember the quiz show: Ann and Ben buzz at almost the same time. Oslo’s screen shows Ann and then Ben, Lisbon’s shows Ben and then Ann. What is the strongest consistency model that allows this history?',
    section: 'Concurrent messages don’t wait',
    hints: [
      'Is there one order that fits both screens?',
      'There isn’t. So look at what depends on what.',
      'Ann didn’t know of Ben’s buzz, and he didn’t know of hers. Neither is a reply to the other.',
    ],
    subject: variants.twoOrders,
    expects: 'causal',
    reason: 'Causal consistency only orders what depends on each other. It allows two winners.',
    options: [
      { model: 'sequential', because: 'That needs one order for both screens, and there is none.' },
      { model: 'causal', because: 'Neither buzz is a reply to the other, so each screen may choose.' },
    ],
  }),
];
