import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

/** The site restarts with only “begun” in its log, whether or not it has asked the hotel, which is its last step. */
const expectSameLog = (hotelRequests: number) => [
  run.inOrder({ type: 'persisted', key: 'log', contains: 'begun' }, { type: 'crashed' }),
  run.inOrder({ type: 'crashed' }, { type: 'persisted', key: 'log', nth: 2 }),
  run.has({ type: 'sent', kind: 'transaction', to: 'hotel' }, hotelRequests),
];

const lateCrashWithLog = { ...variants.crashWithLog, script: variants.crashAfterHotelRequest.script };

export const claims = [
  claim.run('last-step-not-reached', variants.crashWithLog, {
    text: 'A trip that has only “begun” may have reached any step',
    checks: expectSameLog(0),
  }),
  claim.run('last-step-reached', lateCrashWithLog, {
    text: 'a step without a compensation comes last. The saga logs that it got there',
    checks: expectSameLog(1),
  }),
];

/** What Nora was told, and what is booked. */
const expectTrip = (answer: string | null, ...bookedServices: string[]) =>
  run.hasFacts({ answer, bookedServices });

export const quiz = [
  ask.predict('crash-without-log', 'A site without a log', variants.crashAfterFlight, {
    situation:
      'The site books a flight, then a hotel. Neither is full. The site keeps no log, and crashes just before the airline’s “booked” reaches it. It restarts.',
    question: 'What is booked in the end?',
    pauseBefore: { type: 'crashed' },
    section: 'The site needs a log',
    isScale: true,
    hints: ['Which requests have left the site? What does it know about them after the restart?'],
    reason:
      'Each step commits by itself. Without a log, a restarted site can neither finish a trip nor undo it.',
    options: [
      option('nothing', 'Nothing', run.hasFacts({ bookedServices: [] }))
        .because(
          'The crash doesn’t undo the airline’s booking. Only a cancellation would, and the site has forgotten the trip.',
        )
        .rightIf('the site keeps a log', variants.crashWithLog),
      option('flight', 'Only the flight', run.hasFacts({ bookedServices: ['flight'] })).because(
        'The airline has committed. The site has forgotten the trip, so it neither continues nor cancels.',
      ),
      option('both', 'Flight and hotel', run.hasFacts({ bookedServices: ['flight', 'hotel'] }))
        .because(
          'Only requests that left before the crash take effect. The restarted site has forgotten the trip, so it never asks the hotel.',
        )
        .rightIf('the site crashes just after asking the hotel', variants.crashAfterHotelRequest),
    ],
    twin: {
      difference: 'the hotel is full, and the site crashes just before it hears that',
      variant: variants.crashBeforeRefusal,
      changes: ['hotel-full', 'script'],
      situation:
        'The site has booked Nora’s flight, but the hotel is full. The site keeps no log, and crashes just before the hotel’s refusal reaches it. It restarts.',
      question: 'What does Nora have in the end?',
      options: [
        option('rolled-back', 'No flight, and no answer', expectTrip(null)),
        option('resumed', 'No flight, and the answer “cancelled”', expectTrip('cancelled')),
        option('forgotten', 'A flight, and no answer', expectTrip(null, 'flight')),
        option('told', 'A flight, and the answer “cancelled”', expectTrip('cancelled', 'flight')),
      ],
      key: 'forgotten',
      because:
        'The crash doesn’t undo the flight. The restarted site has forgotten the trip, so it neither cancels the flight nor answers Nora.',
    },
  }),
  ask.transfer('step-order', 'Ordering the steps of a saga', {
    situation: 'Any of these steps can be refused. The saga then compensates the finished steps.',
    question: 'Which change lets it undo every failed order?',
    exhibit: exhibit.config('gift-card-saga.yaml', [
      'steps:',
      '  - do: reserve_code',
      '    undo: release_code',
      '  - do: email_code_to_customer',
      '    undo: none',
      '  - do: charge_card',
      '    undo: refund_card',
    ]),
    section: 'Undo every step that may have run',
    hints: ['What does the customer have if the card is declined?'],
    reason: 'Do last what you can’t undo.',
    options: [
      answer('email-last', 'Charge first, and then email.').right(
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
  ask.transfer('release-handler', 'Reviewing a compensation', {
    situation:
      'A saga calls `release` if `reserve` times out or a later step fails. It repeats `release` until it is confirmed. Each handler runs atomically, and messages can be late.',
    question: 'What can go wrong?',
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
    section: 'A tombstone stops a late booking',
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
        'Without a hold, `release` adds 0.',
      ),
      answer('double-reserve', 'Two `reserve` calls in a row hold the stock twice.').wrong(
        'The second call finds the hold and returns.',
      ),
    ],
  }),
  ask.breakingPoint('slow-booking', 'A slow request for a flight', variants.withSlowBooking, {
    situation:
      'A site books a flight, then a hotel. After 1.4 s without an answer, it sends one “cancel”. The airline cancels what it finds, and keeps no tombstones. Other messages take 0.35 s.',
    question: 'How long must “book” take to reach the airline for Nora to keep only a flight?',
    section: 'An undo can overtake what it undoes',
    hints: ['A timeout alone does no harm. Which message must reach the airline first?'],
    reason:
      '“Cancel” arrives after 1.4 + 0.35 = 1.75 s. It undoes an earlier “book”, but leaves nothing that stops a later one.',
    label: '“Book” takes',
    unit: 's',
    from: 0.4,
    to: 2,
    step: 0.1,
    key: 1.8,
    mistakes: { 'forgets the travel of “cancel”': 1.4, 'takes the timeout for the harm': 1.05 },
    formerlyRight: [1.7, 1.9],
    safe: {
      text: 'The whole trip, or nothing',
      checks: [run.satisfies('all or nothing')],
      because:
        'Then “book” arrives first. Even if the site times out, its “cancel” finds the booking and undoes it.',
    },
    broken: {
      text: 'Only the flight stays booked',
      checks: [expectTrip('cancelled', 'flight')],
      because: 'A shorter delay is enough: “book” only has to arrive after “cancel”.',
    },
  }),
  ask.possibilities('confirm-then-log', 'Reviewing a phone contract', {
    question:
      'After a crash, this service restarts and undoes lines 2 and 3 of every order whose last log entry is `begun`. An undo is safe to repeat, and also works before its step.',
    exhibit: exhibit.code('contract.ts', [
      "await log.write(id, 'begun');",
      'await numbers.reserve(id);',
      'await billing.start(id);',
      "await sms.send(id, 'Your number is ready');",
      "await log.write(id, 'done');",
    ]),
    section: 'The site needs a log',
    hints: ['For each crash, what does the log say, and what has the customer heard?'],
    reason: 'Log the saga before its first step, and its outcome before you tell the customer.',
    items: [
      possibility('reserved', 'It crashes during line 2. Can the number stay reserved for ever?').no(
        'The log already says `begun`, so the restart undoes the reservation, whether or not it has happened.',
      ),
      possibility(
        'told',
        'It crashes just after line 4. Can the customer lose a number that was “ready”?',
      ).yes('The log still says `begun`, so the restart undoes a contract that the customer relies on.'),
      possibility(
        'swapped',
        'You swap lines 4 and 5. Can a crash leave a contract without its text message?',
      ).yes(
        'A crash can come between the two lines. That is the smaller harm, because no message promises something that is then undone.',
      ),
    ],
  }),
];
