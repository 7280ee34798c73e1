import { ask, candidate, claim, compare, defineStory, nearMiss, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** The reply is lost, and neither side is notified. */
export const story = defineStory(variants.receiptLost, [
  step('The browser asks', { type: 'sent', kind: 'charge' }).caption(
    'It starts a timer of 200 ms, the yellow ring. Until then it can only wait.',
  ),
  step('The service charges the card', { type: 'persisted', key: 'ledger' }).caption(
    'The charge is written. That can’t be undone by anything that happens to the receipt.',
  ),
  step('The receipt is lost', { type: 'dropped', kind: 'receipt' }).caption(
    'The service thinks it has answered. The browser is still waiting. Nobody gets an error message.',
  ),
  step('The browser gives up', { type: 'completed', observation: 'timeout' }).caption(
    'In 200 ms the browser has learned nothing. The card was charged, and the browser doesn’t know.',
  ),
]);

export const comparisons = {
  retry: compare(
    'No retry',
    variants.firstReceiptLost,
    'One retry',
    variants.retryAfterLostReceipt,
  ).difference('in the second run, the browser asks once more after its timeout'),
};

export const figures = { slowReply: variants.slowReply };

export const claims = [
  claim.reachable('eight-cells', {
    text: 'Exactly eight of the nine outcomes can happen.',
    outcomes: {
      'receipt, 1 charge': variants.faultFree,
      'receipt, 2 charges': variants.requestDuplicated,
      'error reply, 0 charges': variants.declined,
      'error reply, 1 charge': variants.printerFails,
      'error reply, 2 charges': variants.duplicatedAndPrinterFails,
      'timeout, 0 charges': variants.requestLost,
      'timeout, 1 charge': variants.receiptLost,
      'timeout, 2 charges': variants.duplicatedAndReceiptsLost,
    },
  }),
  claim.always('receipt-is-proof', 'a receipt means a charge', {
    text: 'A receipt always means that the card was charged.',
  }),
  claim.always('failed-is-certain', 'failed means nothing happened', {
    text: 'A call that is known to have failed was never charged.',
    params: { retries: 1 },
  }),
  claim.notAlways('retry-is-not-safe', 'charged at most once', {
    text: 'With one retry, the card can be charged twice.',
    params: { retries: 1 },
  }),
  claim.indistinguishable('no-rule-tells', variants.receiptLost, variants.requestLost, {
    text: 'The browser can’t tell a lost request from a lost reply: both runs look the same to it.',
    node: 'browser',
    distinguishedBy: { node: 'payment', list: 'ledger', length: 1 },
  }),
  claim.indistinguishable('crash-looks-the-same', variants.crashAfterWrite, variants.crashBeforeWrite, {
    text: 'The browser can’t tell whether the service crashed before or after the charge.',
    node: 'browser',
    distinguishedBy: { node: 'payment', list: 'ledger', length: 1 },
  }),
  claim.run('patience-does-not-help', variants.longTimeoutReceiptLost, {
    text: 'With a timeout five times as long, a lost reply still ends the same way.',
    checks: [{ observed: 'timeout, 1 charge' }],
  }),
  claim.run('too-late', variants.slowReply, {
    text: 'With a delay of 150 ms each way nothing is lost, and the receipt still comes too late.',
    checks: [
      { observed: 'timeout, 1 charge' },
      run.has({ type: 'late' }, 1),
      run.has({ type: 'dropped' }, 0),
    ],
  }),
  claim.run('retry-charges-twice', variants.retryAfterLostReceipt, {
    text: 'The reply is lost, the browser retries, and the card is charged twice.',
    checks: [{ observed: 'receipt, 2 charges' }],
  }),
  claim.run('retry-heals-a-lost-request', variants.retryAfterLostRequest, {
    text: 'The request is lost, the browser retries, and the card is charged once.',
    checks: [{ observed: 'receipt, 1 charge' }],
  }),
];

const expectCharges = (length: number) => [{ node: 'payment', list: 'ledger', length }];

export const prediction = ask.predict('bet', 'A lost reply', variants.receiptLost, {
  question:
    'This time the request arrives, and the reply is lost. The browser waits 200 ms and gives up. How many times was the card charged?',
  hints: [
    'Follow the request, not the reply.',
    'The service charges the card first and replies afterwards.',
    'The reply was lost after the charge was written. Losing it can’t undo the charge.',
  ],
  reason: 'A missing reply doesn’t mean that nothing happened.',
  options: [
    option('none', 'Not at all', expectCharges(0))
      .because(
        'The reply was lost, not the request. The card had been charged before the reply was sent.',
        'M1',
      )
      .rightIf('the request is lost', variants.requestLost),
    option('once', 'Once', expectCharges(1)).because(
      'The charge was written before the reply was lost, and the browser asked only once.',
    ),
    option('twice', 'Twice', expectCharges(2))
      .because('This browser doesn’t retry, and the network makes no copies. One request, one charge.', 'M23')
      .rightIf('the network delivers the request twice', variants.duplicatedAndReceiptsLost),
  ],
});

export const quiz = [
  ask.predict('retry', 'A retry after a lost reply', variants.retryAfterLostReceipt, {
    question:
      'The reply is lost again. This time the browser asks once more after its timeout. How many times is the card charged?',
    hints: [
      'Count the requests that reach the service.',
      'How could the service tell a retry from a second purchase?',
      'The first request was served before its reply was lost. The second one is served too.',
    ],
    reason: 'A retry is safe only if running the request twice is safe.',
    options: [
      option('one', 'Once. The second request replaces the first, which failed.', expectCharges(1))
        .because(
          'The first request didn’t fail. Only its reply was lost, so the retry added a second charge.',
          'M3',
        )
        .rightIf('the request is lost', variants.retryAfterLostRequest),
      option('two', 'Twice.', expectCharges(2)).because(
        'Two requests arrived, and the service can’t tell that they belong together.',
      ),
      option('zero', 'Not at all. The timeout cancels the call.', expectCharges(0))
        .because('The browser gives up alone. The service never hears about it.', 'M1')
        .rightIf('both requests are lost', variants.bothRequestsLost),
    ],
  }),
  ask.diagnose('which-world', 'What silence can mean', variants.receiptLost, {
    question:
      'You are the browser. You asked, waited 200 ms and gave up, and no reply ever came. What may have happened?',
    hints: [
      'Look only at what the browser sees.',
      'Two cases look the same to the browser if every event on its side is the same.',
      'A slow reply arrives in the end, and an error is a reply too. You got neither.',
    ],
    reason: 'In four of these cases the browser sees exactly the same. In two of them the card was charged.',
    node: 'browser',
    candidates: [
      candidate('request-lost', 'The request was lost.', variants.requestLost).because(
        'The browser asks, waits and gives up.',
        'M1',
      ),
      candidate('receipt-lost', 'The receipt was lost.', variants.receiptLost).because(
        'The browser sees the same, but the card was charged.',
      ),
      candidate(
        'crash-before',
        'The service crashed before it charged the card.',
        variants.crashBeforeWrite,
      ).because('Nothing was charged and nothing was sent.'),
      candidate(
        'crash-after',
        'The service crashed after it charged the card.',
        variants.crashAfterWrite,
      ).because('The charge was written, and the receipt was never sent.'),
      candidate('slow', 'The reply was slow: it took 300 ms.', variants.slowReply).because(
        'Then the receipt would have arrived late. You never got one.',
      ),
      candidate('declined', 'The service declined the charge.', variants.declined).because(
        'Then you would have got an error reply.',
      ),
    ],
  }),
  ask.adversary('two-for-one', 'Two charges without a retry', variants.faultFree, {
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
    solution: variants.requestDuplicated,
    nearMisses: [variants.receiptLost, variants.duplicatedAndReceiptsLost],
  }),
];

/** The learner fills in the outcome table by producing runs. */
export const challenge = ask.challenge('outcome-table', 'What the browser saw, and what was charged', {
  goal: 'Each run you make fills one cell of this table. Fill them all, without losing a disk. One cell can’t be filled: find it, and press “Never?”.',
  hints: [
    'Drag a message off its link to lose it. Press it to duplicate it. Look behind More settings for an empty account.',
    'The rows are what the browser got before it gave up. The columns count the requests that reached the service.',
    'For a timeout with two charges: duplicate the request on its way, then lose both receipts.',
  ],
  target: {
    outcomes: 'all reachable',
    rows: ['receipt', 'error reply', 'timeout'],
    columns: ['0 charges', '1 charge', '2 charges'],
    impossible: {
      'receipt, 0 charges':
        'The service writes the charge before it sends the receipt. So a receipt always means a charge.',
    },
  },
  solution: [
    variants.faultFree,
    variants.requestDuplicated,
    variants.declined,
    variants.printerFails,
    variants.duplicatedAndPrinterFails,
    variants.requestLost,
    variants.receiptLost,
    variants.duplicatedAndReceiptsLost,
  ],
  nearMisses: [
    nearMiss(variants.slowReply).because('It fills one cell. Seven others are left.'),
    nearMiss(variants.crashAfterWrite).because('It fills a cell that a lost receipt fills as well.'),
  ],
});
