import { ask, maybe, numbers, option } from '#/author';
import * as world from './worlds';

const totals = (paid: number, parcels: number) => numbers({ paid, parcels });

export const bet = ask.predict('bet', 'A crash after saving an order', world.savesFirst, {
  question:
    'Four customers buy a lamp each. Ben is the second. The shop saves his order, and crashes before it tells the warehouse. A second later the server is back. What does Ben have in the end?',
  hints: [
    'What is on the server’s disk after the crash?',
    'His order is. But who knows that the warehouse must still be told?',
    'Only the program knew it, and the program has started again from the beginning.',
  ],
  reason: 'The order survives the crash. The plan to tell the warehouse doesn’t: it was only in memory.',
  options: [
    option('both', 'A paid order and a lamp', totals(4, 4))
      .because(
        'The restarted server doesn’t continue where it stopped. It waits for the next request.',
        'M61',
      )
      .rightIf('the shop saves the message together with the order', world.outbox),
    option('neither', 'No order and no lamp', totals(3, 3))
      .because('The order was saved before the crash, and a crash doesn’t undo that.', 'M60')
      .rightIf('the shop crashes before it saves the order', world.crashBeforeSaving),
    option('order', 'A paid order, but no lamp', totals(4, 3)).because(
      'His order is in the database, and the warehouse never hears of it.',
    ),
  ],
});

export default [
  ask.predict('lost', 'A lost message without an outbox', world.lostForGood, {
    question:
      'This shop has no outbox, and it doesn’t crash. It saves the first order and tells the warehouse, but the message gets lost. What happens to that order?',
    hints: [
      'Who could notice that the message is missing?',
      'The warehouse doesn’t know that there is an order.',
      'The shop has sent the message once, and has kept no note of it.',
    ],
    reason: 'An outbox also helps without a crash: it keeps a message until somebody has confirmed it.',
    options: [
      option('again', 'The shop sends the message again, and the lamp is shipped.', totals(4, 4))
        .because(
          'To send it again, the shop would have to keep the message until the warehouse answers.',
          'M65',
        )
        .rightIf('the shop has an outbox', world.messageLost),
      option('never', 'The lamp is never shipped.', totals(4, 3)).because(
        'The warehouse never hears of the order, and the shop thinks that all is done.',
      ),
    ],
  }),
  ask.diagnose('two-messages', 'The same message arrives twice', world.answerLostOutbox, {
    question:
      'You are the warehouse. A message about order 1 arrives. You send the lamp, and you answer. Half a second later, the same message arrives again. What may have happened?',
    hints: [
      'The shop sends a message again if it hasn’t noted your answer.',
      'Why could your answer be missing at the shop?',
      'A new order would have a new number.',
    ],
    reason: 'You can’t tell why the shop repeats itself, and you don’t have to. Remember the order number.',
    node: 'warehouse',
    worlds: [
      maybe('answer-lost', 'Your answer got lost.', world.answerLostOutbox).because(
        'The shop has no answer, so it sends the message again.',
      ),
      maybe('crashed', 'The shop crashed before it noted your answer.', world.backInTime).because(
        'After the restart, the message is still in the outbox.',
      ),
      maybe('second-lamp', 'The customer has bought a second lamp.', world.twoOrders).because(
        'That would be another order, with another number.',
      ),
      maybe('message-lost', 'The first message got lost.', world.messageLost).because(
        'Then you would have seen only one message.',
        'M1',
      ),
    ],
  }),
  ask.order('steps', 'The steps of an outbox', world.quietOutbox, {
    question: 'Put the steps of an order in a shop with an outbox into a possible order.',
    hints: [
      'The shop must be able to crash after each step.',
      'So the message is saved before it is sent.',
      'The shop takes the message out of the outbox only when it has an answer.',
    ],
    reason: 'Save, send, hear the answer, note it. A crash between two steps repeats a step, and skips none.',
    events: [
      {
        id: 'noted',
        text: 'The shop notes that the message has arrived',
        when: { type: 'persisted', key: 'sent' },
      },
      { id: 'sent', text: 'The shop sends the message', when: { type: 'sent', kind: 'ship' } },
      { id: 'shipped', text: 'The warehouse sends the lamp', when: { type: 'persisted', key: 'parcels' } },
      {
        id: 'saved',
        text: 'The shop saves the order and the message',
        when: { type: 'persisted', key: 'orders' },
      },
    ],
  }),
];
