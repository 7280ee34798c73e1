import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.always('never-alone', 'no reply comes first', {
    text: 'In causal order, no order of arrivals shows a reply before its question.',
    params: { order: 'causal' },
  }),
];

const { GREETING, LUNCH, QUESTION, WARNING, screenUpdate, withBobsPosts } = variants;

const expectShown = (text: string) => run.inOrder(screenUpdate(text), screenUpdate(QUESTION));
const expectHeld = (text: string) => run.inOrder(screenUpdate(QUESTION), screenUpdate(text));

export const quiz = [
  ask.predict(
    'two-remarks',
    'Two more messages from Bob',
    withBobsPosts({ [GREETING]: 2000, [LUNCH]: 3000 }),
    {
      replaces: ['unrelated-greeting'],
      situation:
        'The phones keep causal order. Bob writes “Hi, all.”, then sees Ann’s question, then writes “Lunch?”. Both reach Cem before the question.',
      question: 'Which does Cem’s screen show above the question?',
      pauseBefore: { type: 'invoked', node: 'Bob' },
      section: 'What counts as a cause?',
      hints: ['What was on Bob’s screen when he wrote each message?'],
      reason: 'Causal order follows what the author had seen, not the clock or what the message is about.',
      options: [
        option('both', 'Both of Bob’s messages', [expectShown(GREETING), expectShown(LUNCH)])
          .because(
            'The app can’t tell that “Lunch?” isn’t a reply. Bob had seen the question, so “Lunch?” waits for it.',
          )
          .rightIf(
            'Bob writes both before he sees the question',
            withBobsPosts({ [GREETING]: 2000, [LUNCH]: 2300 }),
          ),
        option('greeting', 'Only “Hi, all.”', [expectShown(GREETING), expectHeld(LUNCH)]).because(
          'The greeting and the question are concurrent. Bob wrote “Lunch?” after seeing the question, so it waits.',
        ),
        option('neither', 'Neither', [expectHeld(GREETING), expectHeld(LUNCH)])
          .because('Ann asked earlier by the clock, but Bob hadn’t seen that when he wrote the greeting.')
          .rightIf(
            'Bob writes both after he sees the question',
            withBobsPosts({ [GREETING]: 2700, [LUNCH]: 3000 }),
          ),
      ],
      twin: {
        difference: 'Bob writes about the table first, and greets later',
        variant: withBobsPosts({ [WARNING]: 2000, [GREETING]: 3000 }),
        situation:
          'The phones keep causal order. Bob writes “We use it.”, then sees Ann’s question, then writes “Hi, all.” Both reach Cem before the question.',
        question: 'Which does Cem’s screen show above the question?',
        options: [
          option('both', 'Both of Bob’s messages', [expectShown(WARNING), expectShown(GREETING)]),
          option('greeting', 'Only “Hi, all.”', [expectHeld(WARNING), expectShown(GREETING)]),
          option('warning', 'Only “We use it.”', [expectShown(WARNING), expectHeld(GREETING)]),
          option('neither', 'Neither', [expectHeld(WARNING), expectHeld(GREETING)]),
        ],
        key: 'warning',
        because:
          '“We use it.” sounds like a reply, but Bob hadn’t seen the question yet. Only the greeting depends on it.',
      },
    },
  ),
  ask.breakingPoint('ordered-links', 'Connections that keep their order', variants.withSlowQuestion, {
    situation:
      'In a chat, Ann asks a question. It reaches Bob after 1 s. He types “Yes.” for 1.4 s, which reaches Cem 1 s later. If Cem still lacks the question 1 s after that, he misreads “Yes.” and deletes a table.',
    question: 'What is the smallest Ann-to-Cem delay at which that happens?',
    section: 'An answer can overtake its question',
    hints: ['Two paths lead from Ann’s question to Cem’s decision. How long is the path through Bob?'],
    reason:
      'The path through Bob takes 1 + 1.4 + 1 s, and Cem waits 1 s more: 4.4 s. Ordered links don’t help, because the paths share no link.',
    label: 'Ann-to-Cem delay',
    unit: 's',
    from: 1,
    to: 5.8,
    step: 0.4,
    key: 4.6,
    mistakes: { 'forgets the way to Bob': 3.4, 'forgets Bob’s typing': 3 },
    formerlyRight: [4.2, 5],
    safe: {
      text: 'Cem keeps the table',
      checks: [run.counts('acted', 0)],
      because:
        'With that delay, Cem has the question before he acts. Bob can answer only after the question has reached him.',
    },
    broken: {
      text: 'Cem deletes the table',
      checks: [run.counts('acted', 1)],
      because:
        'A shorter delay is enough: Bob’s answer takes another link, so it doesn’t wait for the question.',
    },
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
    section: 'Two messages that cross',
    hints: ['For each post, follow what its author had seen or written. Do you reach post 1?'],
    reason: 'A post waits for what its author had seen or written, not for every earlier post.',
    items: [
      possibility('five', 'Can your server show post 5 now?').yes(
        'Tom had seen only post 3, which is there and depends on nothing.',
      ),
      possibility('four', 'Can your server show post 4 now?').no(
        'Post 3 is there, but Mia had written post 1 before. Her own earlier post is a cause too.',
      ),
    ],
  }),
  ask.transfer('two-topics', 'A refund before its payment', {
    situation:
      'Services send messages through two channels, A and B. Each channel keeps its own messages in order, but can be delayed for any time.',
    question: 'Which change makes sure that Ledger applies a payment before its refund?',
    exhibit: exhibit.log('Merged log, in real order', [
      'Billing  sends "paid 7" on A',
      'Support  reads "paid 7"',
      'Support  sends "refund 7" on B',
      'Ledger   reads "refund 7"',
      'Ledger   error: payment 7 is unknown',
      'Ledger   reads "paid 7"',
    ]),
    section: 'Save the table',
    hints: ['Did either channel break its order? What does Ledger need to know about a refund?'],
    reason:
      'Order within each channel isn’t causal order. A message must name what it depends on, and the receiver must wait for that.',
    options: [
      answer('dependency', 'Ledger holds a refund until it has the payment it names.').right(
        'The refund then waits for exactly its cause, however long that takes.',
      ),
      answer('delay', 'Ledger holds each refund for 5 s before it applies it.').wrong(
        'That makes the error rarer. A payment that is delayed for longer still comes second.',
      ),
      answer('numbers', 'Each channel numbers its messages, and Ledger follows the numbers.').wrong(
        'Each channel is already in order. Its numbers say nothing about the other channel.',
      ),
      answer('priority', 'If both are waiting, Ledger reads the payment first.').wrong(
        'A payment that is still on its way isn’t waiting at Ledger. The refund would be applied first.',
      ),
    ],
  }),
];
