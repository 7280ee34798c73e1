import { answer, ask, candidate, defineStory, exhibit, ms, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** A cancellation overtakes its request, which leaves a flight booked. */
export const story = defineStory(variants.lateRequest, [
  step('The request gets stuck', { type: 'held' }, { afterUs: 20 * ms }).caption(
    'The travel site asks the airline for a flight. The request is stuck in the network for 2 s.',
  ),
  step(
    'The site gives up',
    { type: 'sent', kind: 'compensation' },
    { afterUs: 38 * ms, asks: 'What will be booked in the end?' },
  ).caption('After 1 s, the site can’t know whether the flight is booked. To be safe, it cancels it.'),
  step(
    'There is nothing to cancel',
    { type: 'delivered', kind: 'compensation' },
    { afterUs: 15 * ms },
  ).caption(
    '“cancel” has overtaken “book”. The airline has never heard of this trip, so it confirms and keeps no record.',
  ),
  step('Nora is told: cancelled', { type: 'completed' }, { afterUs: 20 * ms }).caption(
    'Nora is told that her trip is cancelled, and right now that is true. But “book” is still out there.',
  ),
  step(
    'The request arrives',
    { type: 'persisted', node: 'flight' },
    { afterUs: 25 * ms, answers: true },
  ).caption(
    'To the airline, “book” looks like a new trip, so it books the flight. The site is finished, and won’t cancel again.',
  ),
]);

export const tasks = [
  {},
  { knobs: { remembers: true, late: [1.5, 3] } },
  { knobs: { late: 0 } },
  { knobs: { late: 0 }, commands: [{ verb: 'cut', nodes: ['site', 'hotel'] }] },
];

export const claims = [];

/** What Nora was told, and what is booked. */
const expectTrip = (answer: string | null, ...bookedServices: string[]) =>
  run.hasFacts({ answer, bookedServices });

export const prediction = ask.predict('bet', 'A booking stuck in the network', variants.lateRequest, {
  question:
    'The request for the flight is stuck in the network for 2 s. After 1 s, the site gives up and cancels the flight. Then it tells Nora “cancelled”. What is booked in the end?',
  section: 'An undo can overtake what it undoes',
  hints: [
    'Which of the two messages reaches the airline first?',
    'When the cancellation arrives, there is no flight to cancel.',
    'A second later, the airline gets a request for a flight. It looks like any other request.',
  ],
  reason: 'An undo can arrive before the step that it should undo.',
  options: [
    option('nothing', 'Nothing', expectTrip('cancelled'))
      .because(
        'The flight isn’t cancelled: the cancellation was sent later, but arrived first, and found nothing to cancel.',
        'messages-arrive-in-order',
      )
      .rightIf('the airline remembers which trips were cancelled', variants.lateRequestRemembered),
    option('flight', 'A flight', expectTrip('cancelled', 'flight')).because(
      'The request arrives after its cancellation, and the airline books the flight.',
    ),
    option('both', 'Flight and hotel', expectTrip('booked', 'flight', 'hotel'))
      .because(
        'No hotel is booked, because the site has given up before it asked for one.',
        'steps-wait-for-late-step',
      )
      .rightIf('the site waits 3 s, and the hotel has a room', variants.lateRequestLongTimeout),
  ],
});

export const quiz = [
  ask.predict('lost-cancellation', 'A lost cancellation', variants.cancellationLost, {
    question:
      'This site follows the lesson’s advice. The airline has booked the flight, but the hotel is full. So the site cancels the flight, and this cancellation gets lost. What is booked in the end?',
    section: 'The airline has to remember cancelled trips',
    hints: [
      'What does the site know after it has sent the cancellation?',
      'It gets no reply, so it can’t know whether the flight is cancelled.',
      'Is it safe to cancel the same trip twice?',
    ],
    reason: 'Repeat an undo until it is confirmed. So it must be safe to run it twice.',
    options: [
      option('nothing', 'Nothing', expectTrip('cancelled')).because(
        'The site hears nothing, so it sends the cancellation again.',
      ),
      option('flight', 'A flight', expectTrip(null, 'flight'))
        .because('The flight doesn’t stay booked: the site gets no reply, so it sends another cancellation.')
        .rightIf('the site sends a cancellation only once', variants.cancellationLostNoRetry),
    ],
  }),
  ask.diagnose('what-happened', 'What a confirmed cancellation can mean', variants.requestLost, {
    question:
      'You are the travel site. You asked the airline for a flight, and waited 1 s for nothing. So you cancelled it, and the airline confirmed that. What may have happened to your request?',
    section: 'The airline has to remember cancelled trips',
    hints: [
      'Look only at what the site sees.',
      'The airline confirms a cancellation even if there is nothing to cancel.',
      'Only one of these gives you an answer within the first second.',
    ],
    reason: 'You can’t tell these cases apart. So the undo must work in all of them.',
    node: 'site',
    candidates: [
      candidate('request-lost', 'It got lost.', variants.requestLost).possible(
        'Then there was nothing to cancel.',
      ),
      candidate(
        'reply-lost',
        'The airline booked the flight, and its reply got lost.',
        variants.replyLost,
      ).possible('Then the airline really cancelled a flight.'),
      candidate(
        'late',
        'It is late, and will arrive after the cancellation.',
        variants.lateRequestRemembered,
      ).possible(
        'The airline remembers the cancelled trip, and ignores the request when it comes.',
        'no-reply-means-not-run',
      ),
      candidate(
        'hotel-full',
        'The airline booked the flight, and then the hotel refused you.',
        variants.hotelFull,
      ).impossible('You ask the hotel only after the airline has answered, and it never did.'),
    ],
  }),
  ask.transfer('release-handler', 'Reviewing a compensation', {
    question:
      'A saga calls `release` if `reserve` times out or a later step fails. It repeats `release` until it is confirmed. Each handler runs atomically, and messages can be late. What can go wrong?',
    exhibit: exhibit.code('stock.ts', [
      'function reserve(orderId, count) {',
      '  if (holds.has(orderId)) return;',
      '  holds.set(orderId, count);',
      '  stock -= count;',
      '}',
      'function release(orderId) {',
      '  stock += holds.get(orderId) ?? 0;',
      '  holds.delete(orderId);',
      '}',
    ]),
    section: 'The airline has to remember cancelled trips',
    hints: ['Try both: `release` twice, and `release` before `reserve`.'],
    reason: 'A compensation must leave a record, so that the step is refused if it arrives later.',
    options: [
      answer('late-reserve', 'A late `reserve` holds stock for a cancelled order.').right(
        '`release` leaves no trace of the order. A `reserve` that arrives afterwards succeeds, and nothing releases it.',
      ),
      answer('double-release', 'A repeated `release` adds the stock twice.').wrong(
        'The first `release` deletes the hold, so the second adds 0.',
      ),
      answer('early-release', 'An early `release` adds stock that was never held.').wrong(
        'Without a hold, `release` adds 0. The harm comes afterwards.',
      ),
      answer('double-reserve', 'Two `reserve` calls in a row hold the stock twice.').wrong(
        'The second call finds the hold and returns.',
      ),
    ],
  }),
  ask.transfer('step-order', 'Ordering the steps of a saga', {
    question:
      'Any of these steps can be refused. The saga then compensates the finished steps. Which change lets it undo every failed order?',
    exhibit: exhibit.config('gift-card-saga.yaml', [
      'steps:',
      '  - do: reserve_code',
      '    undo: release_code',
      '  - do: email_code_to_customer',
      '    undo: none',
      '  - do: charge_card',
      '    undo: refund_card',
    ]),
    section: 'A saga has no isolation',
    hints: ['What does the customer have if the card is declined?'],
    reason: 'Do last what you can’t undo.',
    options: [
      answer('email-last', 'Send the email last.').right(
        'If the card is declined, no code has left. If the email is refused, the saga can refund the card and release the code.',
      ),
      answer('retry-charge', 'Retry the charge until it works.').wrong(
        'Retrying may never get a declined card to work, and the customer already has the code.',
      ),
      answer('parallel', 'Email and charge in parallel.').wrong(
        'In parallel, the email can still leave while the charge is declined.',
      ),
      answer('transaction', 'Wrap the steps in a transaction.').wrong(
        'A database transaction can’t take back an email.',
      ),
    ],
  }),
];
