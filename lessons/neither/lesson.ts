import { answer, ask, candidate, claim, defineStory, exhibit, ms, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** The reply is lost, and neither side is notified. */
export const story = defineStory(variants.receiptLost, [
  step(
    'The browser asks',
    { type: 'sent', kind: 'charge' },
    { afterUs: 28 * ms, asks: 'No reply will come. How many times is the card charged?' },
  ).caption('The browser waits until its ring runs out.'),
  step(
    'The service charges the card',
    { type: 'persisted', key: 'ledger' },
    { afterUs: 13 * ms, answers: true },
  ).caption('The service takes the $10 first, and then sends a receipt.'),
  step('The receipt is lost', { type: 'dropped', kind: 'receipt' }, { afterUs: 19 * ms }).caption(
    'The network loses the receipt. The money stays charged, and neither side gets an error.',
  ),
  step(
    'The browser gives up',
    { type: 'completed', observation: 'timeout' },
    { pointsAt: ['browser', 'payment'] },
  ).caption('The browser gives up. It has seen only silence, so it can’t tell that you have paid.'),
]);

export const tasks = [
  {},
  { knobs: { retries: [1, 3] }, numbers: { charges: [2, 4] } },
  { commands: [{ verb: 'cut' }] },
  { knobs: { 'replies-lost': 0 }, commands: [{ verb: 'rule' }], numbers: { unanswered: [1, 1] } },
];

export const claims = [
  claim.always('receipt-is-proof', 'a receipt means a charge', {
    text: 'A receipt always means that the card was charged.',
  }),
  claim.always('failed-is-certain', 'declined means not charged', {
    text: 'A call that is known to have failed was never charged.',
    params: { retries: 1 },
  }),
];

const expectCharges = (length: number) => [{ node: 'payment', list: 'ledger', length }];

export const prediction = ask.predict('bet', 'A lost reply', variants.receiptLost, {
  question: 'The request arrives, but the reply is lost. How many times is the card charged?',
  section: 'Silence isn’t an error message',
  isScale: true,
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
        'no-reply-means-not-run',
      )
      .rightIf('the request is lost', variants.requestLost),
    option('once', 'Once', expectCharges(1)).because(
      'The charge was written before the reply was lost, and the browser asked only once.',
    ),
    option('twice', 'Twice', expectCharges(2))
      .because(
        'This browser doesn’t retry, and the network makes no copies. One request, one charge.',
        'duplicates-have-no-cause',
      )
      .rightIf('the network delivers the request twice', variants.duplicatedAndReceiptsLost),
  ],
});

export const quiz = [
  ask.predict('retry', 'A retry after a lost reply', variants.retryAfterLostReceipt, {
    question:
      'The reply is lost again. This time the browser asks once more after its timeout. How many times is the card charged?',
    section: 'A retry can charge the card twice',
    hints: [
      'Count the requests that reach the service.',
      'How could the service tell a retry from a second purchase?',
      'The first request was served before its reply was lost. The second one is served too.',
    ],
    reason: 'A retry is safe only if running the request twice is safe.',
    options: [
      option('one', 'Once', expectCharges(1))
        .because(
          'The first request didn’t fail. Only its reply was lost, so the retry added a second charge.',
          'retry-is-safe',
        )
        .rightIf('the request is lost', variants.retryAfterLostRequest),
      option('two', 'Twice', expectCharges(2)).because(
        'Two requests arrived, and the service can’t tell that they belong together.',
      ),
      option('zero', 'Not at all', expectCharges(0))
        .because('The browser gives up alone. The service never hears about it.', 'no-reply-means-not-run')
        .rightIf('both requests are lost', variants.bothRequestsLost),
    ],
  }),
  ask.diagnose('which-world', 'What silence can mean', variants.receiptLost, {
    question:
      'You are the browser. You asked 200 ms ago, no reply has come, and your timeout ends right now. What may have happened?',
    section: 'Two failures look the same',
    hints: [
      'Look only at what the browser sees.',
      'Two cases look the same to the browser if every event on its side is the same.',
      'Any reply can get lost, whatever it says. It can also still be on its way.',
    ],
    reason:
      'Silence looks the same whether the card was charged or not. A timeout tells you nothing about what the service did.',
    node: 'browser',
    untilUs: 210 * ms,
    candidates: [
      candidate('request-lost', 'The request was lost.', variants.requestLost).possible(
        'The browser asks, waits and gives up.',
        'no-reply-means-not-run',
      ),
      candidate('receipt-lost', 'The receipt was lost.', variants.receiptLost).possible(
        'The browser sees the same, but the card was charged.',
      ),
      candidate(
        'crash-before',
        'The service crashed before it charged the card.',
        variants.crashBeforeWrite,
      ).possible('Nothing was charged and nothing was sent.'),
      candidate(
        'crash-after',
        'The service crashed after it charged the card.',
        variants.crashAfterWrite,
      ).possible('The charge was written, and the receipt was never sent.'),
      candidate('slow', 'The receipt is still on its way.', variants.slowReply).possible(
        'Until it arrives, a slow receipt looks exactly like a lost one.',
      ),
      candidate('error', 'An error reply reached you in time.', variants.printerFails).impossible(
        'An error reply would have ended your waiting before the timeout.',
      ),
      candidate('declined', 'The service declined the charge.', variants.declinedAndReplyLost).possible(
        'The service sent an error reply, and an error reply can get lost like any other message.',
      ),
    ],
  }),
  ask.transfer('refund-handler', 'Reviewing a refund handler', {
    question:
      'You are reviewing this code. Support staff send a refund again if its status is `failed`. Which review comment prevents double refunds?',
    exhibit: exhibit.code('refund.ts', [
      'async function refund(order) {',
      '  try {',
      "    await bank.post('/refunds', order, {",
      '      signal: AbortSignal.timeout(5000),',
      '    });',
      "    await setStatus(order, 'refunded');",
      '  } catch (error) {',
      "    await setStatus(order, 'failed');",
      '  }',
      '}',
    ]),
    section: 'Silence isn’t an error message',
    hints: ['List everything that leads to line 8. In which of these cases has the bank paid?'],
    reason:
      'A remote call has three outcomes, so your data needs three states: succeeded, failed and unknown.',
    options: [
      answer('unknown', 'Store `unknown` unless the bank clearly refused.').right(
        'Line 8 also runs if the bank paid and its reply was lost. With a third status, staff look the refund up at the bank before they send it again.',
      ),
      answer('longer', 'Raise the timeout from 5 seconds to 60 seconds.').wrong(
        'Fewer slow refunds would be marked as failed. But a lost reply still ends on line 8, after the bank has paid.',
        'long-timeout-detects-all',
      ),
      answer('retry', 'Retry the call twice before you store `failed`.').wrong(
        'If only the reply was lost, each retry is another refund. The code would then pay twice without any help from staff.',
        'retry-is-safe',
      ),
      answer('abort', 'Close the connection on a timeout, to cancel the refund.').wrong(
        'Closing a connection ends your waiting. It can’t undo a refund that the bank has already made.',
        'no-reply-means-not-run',
      ),
    ],
  }),
  ask.transfer('mailer-log', 'Which emails to send again', {
    question:
      'The provider sends one email for every request that it accepts. Which invoices can you send again, with no risk that a customer gets two emails?',
    exhibit: exhibit.log('Log of your invoice job, one attempt each', [
      '09:00:01 #41 connection refused',
      '09:00:02 #42 request sent',
      '09:00:12 #42 no response after 10 s',
      '09:00:13 #43 request sent',
      '09:00:13 #43 429 rate limit, not accepted',
      '09:00:14 #44 request sent',
      '09:00:15 #44 connection reset by peer',
      '09:00:16 #45 request sent',
      '09:00:21 #45 504 gateway timeout',
    ]),
    section: 'A retry can charge the card twice',
    hints: ['For each invoice, ask whether the request could have run before the error occurred.'],
    reason:
      'A call has certainly failed only if the request never left, or if the service itself says that it did nothing. Every other error is an unknown outcome.',
    isMultiple: true,
    isScale: true,
    options: [
      answer('refused', 'Invoice 41').right('No connection was made, so the request never left your job.'),
      answer('timeout', 'Invoice 42').wrong(
        'The request left. The provider may have sent the email, and only its response was slow or lost.',
        'no-reply-means-not-run',
      ),
      answer('rate-limit', 'Invoice 43').right(
        'The provider answered, and said that it did not accept the request.',
      ),
      answer('reset', 'Invoice 44').wrong(
        'The connection broke after the request left. The provider may have sent the email, and crashed before it could answer.',
      ),
      answer('gateway', 'Invoice 45').wrong(
        'This looks like an answer, but it comes from a gateway that stopped waiting for the provider. The gateway knows no more than you do.',
      ),
    ],
  }),
  ask.adversary('two-for-one', 'Two charges without a retry', variants.faultFree, {
    question:
      'Make the card get charged twice while the browser receives a receipt. The browser never retries.',
    section: 'A retry can charge the card twice',
    hints: [
      'One request leaves the browser. How could two arrive?',
      'A network may deliver a message twice.',
      'Open More and choose “Other faults”. Then pick the link, and duplicate the request.',
    ],
    reason:
      'The network delivered one request twice, and the service charged for each. Even a browser that never retries can cause two charges.',
    goal: [run.hasFacts({ response: 'receipt', charges: 2 })],
    solution: variants.requestDuplicated,
    nearMisses: [variants.receiptLost, variants.duplicatedAndReceiptsLost],
  }),
];
