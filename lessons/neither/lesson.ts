import { answer, ask, claim, exhibit, ms, option, possibility } from '#/course/author';
import * as variants from './scenario';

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

export const quiz = [
  ask.predict('slow-request', 'A slow request', variants.slowRequest, {
    situation:
      'The request needs 300 ms to reach the service. The browser gives up after 200 ms, and doesn’t retry.',
    question: 'How many times is the card charged?',
    scene: 'compact-charge',
    pauseBefore: { type: 'timer fired', node: 'browser' },
    section: 'Only some errors prove that a call failed',
    isScale: true,
    hints: [
      'Count the requests that reach the service.',
      'Does the service learn that the browser has given up?',
    ],
    reason: 'A timeout ends your waiting. It doesn’t cancel the request.',
    options: [
      option('zero', 'Not at all', expectCharges(0))
        .because(
          'Giving up doesn’t cancel the request. It arrived after the timeout, and the service charged the card.',
        )
        .rightIf('the network loses the request', variants.slowRequestLost),
      option('one', 'Once', expectCharges(1)).because(
        'The service knows nothing about the timeout, so it charged the card when the request arrived.',
      ),
      option('two', 'Twice', expectCharges(2))
        .because(
          'The service charges once for each request that arrives, however late. The browser sent only one.',
        )
        .rightIf('the browser retries once', variants.slowRequestRetried),
    ],
    twin: {
      difference: 'the browser retries twice',
      variant: variants.slowRequestRetriedTwice,
      situation:
        'A request needs 300 ms to reach the service. The browser’s timeout is 200 ms, and it retries twice.',
      question: 'How many times is the card charged?',
      isScale: true,
      options: [
        option('zero', 'Not at all', expectCharges(0)),
        option('one', 'Once', expectCharges(1)),
        option('three', 'Three times', expectCharges(3)),
        option('four', 'Four times', expectCharges(4)),
      ],
      key: 'three',
      because:
        'A timeout cancels nothing. All three requests arrived late, and the service charged once for each.',
    },
  }),
  ask.possibilities('after-silence', 'What silence can mean', {
    question:
      'The browser sends this request to charge a card. It then hears nothing until its timeout ends.',
    variant: variants.firstReceiptLost,
    scene: 'compact-charge',
    pauseBefore: { type: 'delivered', kind: 'charge' },
    node: 'browser',
    untilUs: 210 * ms,
    section: 'A lost request and a lost reply look the same',
    hints: ['Look only at what the browser sees.', 'Any reply can get lost, whatever it says.'],
    reason:
      'Silence looks the same whether the card was charged or not. A timeout tells you nothing about what the service did.',
    items: [
      possibility(
        'crash-after',
        'Could the service have charged the card and then crashed?',
        variants.crashAfterWrite,
      ).yes('The charge was written, and the receipt was never sent.'),
      possibility(
        'declined',
        'Could the service have declined the charge?',
        variants.declinedAndReplyLost,
      ).yes('The service sent an error reply, and an error reply can get lost like any other message.'),
    ],
  }),
  ask.predict('retry', 'A retry after a lost reply', variants.retryAfterLostReceipt, {
    situation:
      'The service charges for every request. Its first reply is lost, and the browser asks once more after its timeout.',
    question: 'How many times is the card charged?',
    scene: 'compact-charge',
    pauseBefore: { type: 'delivered', kind: 'charge' },
    section: 'A retry can repeat the work',
    isScale: true,
    hints: [
      'Count the requests that reach the service.',
      'How could the service tell a retry from a second purchase?',
    ],
    reason: 'A retry is safe only if running the request twice is safe.',
    options: [
      option('zero', 'Not at all', expectCharges(0))
        .because(
          'A lost reply doesn’t undo a charge. Both requests arrived, and the service charged for each.',
        )
        .rightIf('both requests are lost instead', variants.bothRequestsLost),
      option('one', 'Once', expectCharges(1))
        .because(
          'The first request didn’t fail. Only its reply was lost, so the retry added a second charge.',
        )
        .rightIf('the first request is lost instead', variants.retryAfterLostRequest),
      option('two', 'Twice', expectCharges(2)).because(
        'Two requests arrived, and the service can’t tell that they belong together.',
      ),
    ],
    twin: {
      difference: 'a request and then two replies are lost, and the browser retries three times',
      variant: variants.requestAndReceiptsLost,
      changes: ['retries', 'script'],
      situation:
        'The service charges for every request. The first request is lost. The next two arrive, but their replies are lost. The fourth gets a receipt.',
      question: 'How many times is the card charged?',
      pauseBefore: { type: 'dropped' },
      isScale: true,
      options: [
        option('one', 'Once', expectCharges(1)),
        option('two', 'Twice', expectCharges(2)),
        option('three', 'Three times', expectCharges(3)),
        option('four', 'Four times', expectCharges(4)),
      ],
      key: 'three',
      because:
        'Three requests reached the service. All three timeouts looked the same to the browser, but two of them hid a charge.',
    },
  }),
  ask.possibilities('safe-to-resend', 'Which emails to send again', {
    question:
      'Your job calls an email provider, which sends one email for every request that it accepts. No customer may get the same invoice twice.',
    exhibit: exhibit.log('Log of your invoice job, one attempt each', [
      '09:00:01 #41 request sent',
      '09:00:02 #41 connection reset by peer',
      '09:00:03 #42 connection refused',
      '09:00:04 #43 request sent',
      '09:00:09 #43 504 gateway timeout',
    ]),
    section: 'Only some errors prove that a call failed',
    hints: ['For each invoice, ask whether the request could have run before the error occurred.'],
    reason:
      'A call has certainly failed only if the request never left, or if the service itself says that it did nothing. Every other error is an unknown outcome.',
    items: [
      possibility('reset', 'Is it safe to send invoice 41 again?').no(
        'The connection broke after the request left. The provider may have sent the email, and crashed before it could answer.',
      ),
      possibility('refused', 'Is it safe to send invoice 42 again?').yes(
        'No connection was made, so the request never left your job.',
      ),
      possibility('gateway', 'Is it safe to send invoice 43 again?').no(
        'This looks like an answer, but it comes from a gateway that stopped waiting for the provider. The gateway knows no more than you do.',
      ),
    ],
  }),
  ask.breakingPoint('slow-link', 'A link that only gets slower', variants.retryWithLatency, {
    situation:
      'No message is lost. The service charges for every request, and answers immediately. After 330 ms without a receipt, the browser asks once more.',
    question: 'What is the shortest one-way delay at which the card is charged twice?',
    scene: 'compact-charge',
    section: 'A retry can repeat the work',
    hints: ['How many messages must arrive before the timeout ends?'],
    reason:
      'The request and the receipt must both arrive within 330 ms, so each has 165 ms. The browser can’t tell late from lost.',
    label: 'One-way delay',
    unit: 'ms',
    from: 20,
    to: 400,
    step: 20,
    key: 180,
    mistakes: { 'forgets the way back': 330 },
    formerlyRight: [160, 200],
    safe: {
      text: 'One charge',
      checks: expectCharges(1),
      because: 'With that delay, the receipt is back before the timeout ends, so the browser doesn’t retry.',
    },
    broken: {
      text: 'Two charges',
      checks: expectCharges(2),
      because: 'A shorter delay is enough: the timeout must cover the way there and the way back.',
    },
  }),
  ask.transfer('refund-handler', 'Reviewing a refund handler', {
    situation: 'You are reviewing this code. Support staff send a refund again if its status is `failed`.',
    question: 'Which review comment prevents double refunds?',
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
    section: 'Only some errors prove that a call failed',
    hints: ['List everything that leads to line 8. In which of these cases has the bank paid?'],
    reason:
      'A remote call has three outcomes, so your data needs three states: succeeded, failed and unknown.',
    options: [
      answer('unknown', 'Store `unknown` unless the bank clearly refused.').right(
        'Line 8 also runs if the bank paid and its reply was lost. With a third status, staff look the refund up at the bank before they send it again.',
      ),
      answer('longer', 'Raise the timeout from 5 seconds to 60 seconds.').wrong(
        'Fewer slow refunds would be marked as failed. But a lost reply still ends on line 8, after the bank has paid.',
      ),
      answer('retry', 'Retry the call twice before you store `failed`.').wrong(
        'If only the reply was lost, each retry is another refund. The code would then pay twice without any help from staff.',
      ),
      answer('abort', 'Close the connection on a timeout, to cancel the refund.').wrong(
        'Closing a connection ends your waiting. It can’t undo a refund that the bank has already made.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('hotel-booking', 'A booking without a reply', {
  situation:
    'Your travel app asked a hotel to book a room. The hotel’s list always shows every booking that it has made so far.',
  question: 'What do you know at the end of this log?',
  exhibit: exhibit.log('Log of your app', [
    '10:00:00 book a room for Kim: sent',
    '10:00:05 timeout, connection closed',
    '10:00:06 list the bookings of Kim: sent',
    '10:00:06 reply: no bookings',
  ]),
  section: 'Only some errors prove that a call failed',
  hints: ['Where could the first request be at 10:00:06?'],
  reason:
    'After a timeout, the work may be done, may never be done, or may still be done later. The empty list rules out only the first case.',
  options: [
    answer('cancelled', 'The timeout has cancelled the booking.').wrong(
      'Closing the connection ends your waiting. It doesn’t take back a request that has left.',
    ),
    answer('lost', 'The request was lost, so a retry is safe.').wrong(
      'An empty list doesn’t prove that the request was lost. A retry could leave Kim with two rooms.',
    ),
    answer('open', 'The room may still get booked.').right(
      'The first request may be slow, or wait in a queue. The list shows only what the hotel has done so far.',
    ),
    answer('booked', 'The room is booked, and the reply was lost.').wrong(
      'That was possible at 10:00:05. But then the list would show the booking.',
    ),
  ],
});
