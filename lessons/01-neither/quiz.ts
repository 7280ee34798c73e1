import { ask, maybe, option } from '#/author';
import * as world from './worlds';

const charges = (length: number) => [{ node: 'payment', list: 'ledger', length }];

export const bet = ask.predict('bet', 'A lost reply', world.receiptLost, {
  question:
    'This time the request arrives, and the reply is lost. The browser waits 200 ms and gives up. How many times was the card charged?',
  hints: [
    'Follow the request, not the reply.',
    'The service charges the card first and replies afterwards.',
    'The reply was lost after the charge was written. Losing it can’t undo the charge.',
  ],
  reason: 'A missing reply doesn’t mean that nothing happened.',
  options: [
    option('none', 'Not at all', charges(0))
      .because(
        'The reply was lost, not the request. The card had been charged before the reply was sent.',
        'M1',
      )
      .rightIf('the request is lost', world.requestLost),
    option('once', 'Once', charges(1)).because(
      'The charge was written before the reply was lost, and the browser asked only once.',
    ),
    option('twice', 'Twice', charges(2))
      .because('This browser doesn’t retry, and the network makes no copies. One request, one charge.', 'M23')
      .rightIf('the network delivers the request twice', world.copiedAndUnheard),
  ],
});

export default [
  ask.predict('retry', 'A retry after a lost reply', world.retryAfterLostReceipt, {
    question:
      'The reply is lost again. This time the browser asks once more after its timeout. How many times is the card charged?',
    hints: [
      'Count the requests that reach the service.',
      'How could the service tell a retry from a second purchase?',
      'The first request was served before its reply was lost. The second one is served too.',
    ],
    reason: 'A retry is safe only if running the request twice is safe.',
    options: [
      option('one', 'Once. The second request replaces the first, which failed.', charges(1))
        .because(
          'The first request didn’t fail. Only its reply was lost, so the retry added a second charge.',
          'M3',
        )
        .rightIf('the request is lost', world.retryAfterLostRequest),
      option('two', 'Twice.', charges(2)).because(
        'Two requests arrived, and the service can’t tell that they belong together.',
      ),
      option('zero', 'Not at all. The timeout cancels the call.', charges(0))
        .because('The browser gives up alone. The service never hears about it.', 'M1')
        .rightIf('both requests are lost', world.bothRequestsLost),
    ],
  }),
  ask.diagnose('which-world', 'What silence can mean', world.receiptLost, {
    question:
      'You are the browser. You asked, waited 200 ms and gave up, and no reply ever came. What may have happened?',
    hints: [
      'Look only at what the browser sees.',
      'Two cases look the same to the browser if every event on its side is the same.',
      'A slow reply arrives in the end, and an error is a reply too. You got neither.',
    ],
    reason: 'In four of these cases the browser sees exactly the same. In two of them the card was charged.',
    node: 'browser',
    worlds: [
      maybe('request-lost', 'The request was lost.', world.requestLost).because(
        'The browser asks, waits and gives up.',
        'M1',
      ),
      maybe('receipt-lost', 'The receipt was lost.', world.receiptLost).because(
        'The browser sees the same, but the card was charged.',
      ),
      maybe(
        'crash-before',
        'The service crashed before it charged the card.',
        world.crashBeforeWrite,
      ).because('Nothing was charged and nothing was sent.'),
      maybe('crash-after', 'The service crashed after it charged the card.', world.crashAfterWrite).because(
        'The charge was written, and the receipt was never sent.',
      ),
      maybe('slow', 'The reply was slow: it took 300 ms.', world.slowReply).because(
        'Then the receipt would have arrived late. You never got one.',
      ),
      maybe('declined', 'The service declined the charge.', world.declined).because(
        'Then you would have got an error reply.',
      ),
    ],
  }),
  ask.adversary('two-for-one', 'Two charges without a retry', world.calm, {
    question:
      'Make the card get charged twice while the browser receives a receipt. The browser never retries.',
    hints: [
      'One request leaves the browser. How could two arrive?',
      'A network may deliver a message twice.',
      'Pause while the request is on its way, press it, choose Duplicate, and play on to the end.',
    ],
    reason:
      'The network delivered one request twice, and the service charged for each. Even a browser that never retries can cause two charges.',
    goal: [{ observed: 'receipt, 2 charges' }],
    solution: world.requestCopied,
    decoys: [world.receiptLost, world.copiedAndUnheard],
  }),
];
