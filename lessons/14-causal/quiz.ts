import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'A question on a slow link', world.atOnce, {
  question:
    'Ann asks: “Still used?” Bob reads it and answers: “Yes.” Both write to everybody. Every link delivers its messages in the order in which they were sent, but Ann’s link to Cem takes 5 s. What does Cem see?',
  hints: [
    'On which links do the two messages travel to Cem?',
    'Each link keeps the order of its own messages. It knows nothing of other links.',
    'The question takes 5 s from Ann to Cem. Bob’s answer is there sooner.',
  ],
  reason: 'The question and the answer take different links, and no link knows that they belong together.',
  options: [
    option('in-order', 'The question, then “Yes.”', [
      world.questionFirst,
      { earlier: world.arrived(world.QUESTION), later: world.arrived(world.ANSWER) },
    ])
      .because('The links keep their order, but these are two links. Bob’s is faster.', 'M40')
      .rightIf('Ann writes both messages', world.annSaysBoth),
    option('together', 'Both at once, after 5 s. The “Yes.” waits for its question.', [
      world.questionFirst,
      { earlier: world.arrived(world.ANSWER), later: world.arrived(world.QUESTION) },
    ])
      .because('Nobody has told Cem’s app to wait. It shows each message when it arrives.', 'M41')
      .rightIf('replies are shown after their question', world.held),
    option('answer', '“Yes.”, then the question', [world.answerFirst]).because(
      'Bob’s answer takes a fast link, and the question takes a slow one.',
    ),
  ],
});

export default [
  ask.adversary('overtake', 'Making Cem delete the table', world.notDelayed, {
    question: 'Now every message takes 0.1 s. You are the network. Make Cem delete the table.',
    hints: [
      'Which message keeps Cem from deleting the table?',
      'Ann’s question must reach Cem later than Bob’s answer, and by more than 1 s.',
      'Pause while Ann’s question is on its way to Cem, and delay or hold it.',
    ],
    reason: 'Delaying a single message is enough. Nothing has to be lost or changed.',
    goal: numbers({ acted: 1 }),
    solution: world.questionToCemDelayed,
    decoys: [world.questionToBobDelayed, world.answerDelayed],
  }),
  ask.predict('lost', 'A reply to a lost question', world.lostAndHeld, {
    question:
      'Replies wait for their question. But Ann’s question to Cem gets lost, and nobody sends it again. What does Cem see of Bob’s “Yes.”?',
    hints: [
      'Bob’s answer arrives after 0.1 s. What is it waiting for?',
      'Cem’s app holds it back until the question is on the screen.',
      'The question never comes.',
    ],
    reason: 'If replies wait, a lost message holds up everything that depends on it, until it is sent again.',
    options: [
      option('later', 'He sees it, after a while.', [run.has(world.shown(world.ANSWER))])
        .because('The app has no time limit here. It waits for the question.')
        .rightIf('replies are shown at once', world.lostAndAtOnce),
      option('never', 'Nothing', [run.has(world.shown(world.ANSWER), 0)]).because(
        'The answer is in Cem’s app, but the app doesn’t show it without its question.',
      ),
    ],
  }),
  ask.strongestModel('quiz-show', 'The quiz show again', {
    question:
      'Remember the quiz show: Ann and Ben buzz at almost the same time. Oslo’s screen shows Ann and then Ben, Lisbon’s shows Ben and then Ann. What is the strongest promise that this run keeps?',
    hints: [
      'Is there one order that fits both screens?',
      'There isn’t. So look at what depends on what.',
      'Ann didn’t know of Ben’s buzz, and he didn’t know of hers. Neither is a reply to the other.',
    ],
    subject: world.twoOrders,
    expects: 'causal',
    reason: 'Causal consistency only orders what depends on each other. It allows two winners.',
    options: [
      { model: 'sequential', because: 'That needs one order for both screens, and there is none.' },
      { model: 'causal', because: 'Neither buzz is a reply to the other, so each screen may choose.' },
    ],
  }),
  ask.order('order', 'How the messages reach Cem', world.atOnce, {
    question: 'Replies are shown at once, and Ann’s question takes 5 s to Cem. Put the events in order.',
    hints: [
      'Bob can only answer what he has read.',
      'His answer reaches Cem before the question does.',
      'Ann asks, Bob reads it, Cem sees the answer, and at last the question.',
    ],
    reason: 'To Cem, the effect comes before its cause.',
    events: [
      { id: 'ask', text: 'Ann asks', when: { type: 'invoked', op: 'ann-asks' } },
      {
        id: 'read',
        text: 'Bob sees the question',
        when: { type: 'persisted', node: 'Bob', holding: world.QUESTION },
      },
      { id: 'answer', text: 'Cem sees “Yes.”', when: world.shown(world.ANSWER) },
      { id: 'question', text: 'Cem sees the question', when: world.shown(world.QUESTION) },
    ],
  }),
];
