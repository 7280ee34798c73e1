import { answer, ask, defineStory, exhibit, ms, numbers, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** Each lost message blocks a worker for ever, until none is left. */
export const story = defineStory(variants.noSafeguards, [
  step(
    'The link starts losing messages',
    { type: 'command' },
    { afterUs: 100 * ms, asks: 'How will the shop do?' },
  ).caption(
    'Workers wait for payments without a timeout. Twice, for 5 s, that link loses one message in five.',
  ),
  step('A worker waits for ever', { type: 'dropped' }, { afterUs: 1300 * ms }).caption(
    'Each lost message leaves a worker waiting for a receipt that will never come. The first worker is blocked.',
  ),
  step(
    'The last worker is blocked',
    { type: 'dropped', nth: 4 },
    { afterUs: 1300 * ms, answers: true },
  ).caption(
    'The link recovered in between, but the workers didn’t. Four lost messages have blocked all four.',
  ),
  step('Four messages stop the shop', { type: 'timer fired', name: 'next page', nth: 180 }).caption(
    'The network is fine again, yet orders only pile up. And one customer, tired of waiting, has ordered again and paid twice.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. What becomes of the shop?' },
  {
    text: 'Switch on **Timeout and retry**. Is the shop better off? Are its customers?',
    answer: 'The shop keeps selling, but 4 customers pay twice, because a retry looks like a new charge.',
    knobs: { timeouts: true },
  },
  {
    text: 'The shop retries. Switch on **Idempotency keys**. Is anything still wrong?',
    answer: 'Nobody pays twice now, but 1 customer sees an error although the order went through.',
    setup: { timeouts: true },
    knobs: { retries: true },
  },
  {
    text: 'Both patterns are on. Draw a line across the link to the warehouse. Do they help with that too?',
    answer: 'No: customers pay, but their orders don’t reach the warehouse, and nothing sends them later.',
    setup: { timeouts: true, retries: true },
    drags: 'line',
    commands: [{ verb: 'cut', nodes: ['shop', 'warehouse'] }],
    numbers: { missing: [2, 90] },
  },
];

export const claims = [];

const expectSurvived = numbers({ survived: 1 });
const expectDoubleCharge = numbers({ chargedTwice: { atLeast: 1 } });
const expectClosed = [run.violates('the shop is open')];

export const prediction = ask.predict('bet', 'A shop without patterns', variants.noSafeguards, {
  question:
    'The shop has four workers and no timeouts. Twice, for 5 s, the link to payments loses one message in five. How does the shop do?',
  section: 'One pattern alone can do harm',
  hints: [
    'What does a worker do if its answer never comes?',
    'How many lost messages can four workers take?',
  ],
  reason: 'Without a timeout, each lost message blocks a worker for ever.',
  options: [
    option('parcels', 'Open, but loses orders', [
      run.satisfies('the shop is open'),
      ...numbers({ missing: { atLeast: 1 } }),
    ])
      .because(
        'A lost message costs more than its order: the worker that waits for it never serves another customer.',
      )
      .rightIf(
        'the warehouse’s link fails instead, and the shop has timeouts',
        variants.fullLinkWithTimeouts,
        ['incident', 'timeouts'],
      ),
    option('twice', 'Open, but overcharges', [run.satisfies('the shop is open'), ...expectDoubleCharge])
      .because('The shop can’t stay open, because nothing frees the waiting workers.')
      .rightIf('the shop retries after a timeout', variants.timeouts),
    option('closed', 'It stops', expectClosed).because('Four lost messages block all four workers.'),
  ],
});

export const quiz = [
  ask.predict('impatient-customers', 'Customers on a train', variants.slowPhonesNoSafeguards, {
    question:
      'On a train, each message takes 2.5 s, so customers tap “Buy” again after 4 s. Nothing is lost. The shop never retries, and has no idempotency keys. What do these customers get?',
    pauseBefore: { type: 'command' },
    section: 'Make a call safe to repeat, then repeat it',
    isScale: true,
    hints: ['The shop gets the same order twice. Can any service tell that it is the same?'],
    reason: 'People retry too, so you need idempotency keys even if your code never retries.',
    options: [
      option('once', 'One charge, one parcel', expectSurvived)
        .because(
          'The second tap is a retry too. Without a key, neither payments nor the warehouse can recognise it.',
        )
        .rightIf('every service checks idempotency keys', variants.slowPhonesRetries),
      option(
        'charged',
        'Two charges, one parcel',
        numbers({ chargedTwice: { atLeast: 1 }, doubleParcels: 0 }),
      )
        .because(
          'The second tap repeats the whole order. Without a key, the warehouse can’t recognise it any more than payments can.',
        )
        .rightIf('receipts get lost instead, and the shop retries the charge', variants.timeouts, [
          'incident',
          'timeouts',
        ]),
      option(
        'twice',
        'Two charges, two parcels',
        numbers({ chargedTwice: { atLeast: 1 }, doubleParcels: { atLeast: 1 } }),
      ).because('Both taps arrive, and each is charged and shipped like a new order.'),
    ],
    twin: {
      difference: 'every service checks idempotency keys',
      variant: variants.slowPhonesRetries,
      question:
        'On a train, each message takes 2.5 s, so customers tap “Buy” again after 4 s. Nothing is lost. Every service checks the purchase’s idempotency key. What do these customers get?',
      isScale: true,
      options: [
        option('once', 'One charge, one parcel', expectSurvived),
        option(
          'charged',
          'Two charges, one parcel',
          numbers({ chargedTwice: { atLeast: 1 }, doubleParcels: 0 }),
        ),
        option(
          'twice',
          'Two charges, two parcels',
          numbers({ chargedTwice: { atLeast: 1 }, doubleParcels: { atLeast: 1 } }),
        ),
      ],
      key: 'once',
      because: 'Both taps carry the same key, so the second tap charges and ships nothing.',
    },
  }),
  ask.transfer('first-fix', 'Fixing a call that hangs', {
    question:
      'This call sometimes hangs for minutes, and the provider doesn’t detect duplicates yet. Which change is safe to release today?',
    exhibit: exhibit.config('payments-client.yaml', [
      'endpoint: POST /charges',
      'timeout: none',
      'retries: 0',
      'on_error: mark_order_failed',
      '# Customers are asked to pay again',
      '# for orders that are marked failed.',
    ]),
    section: 'Make a call safe to repeat, then repeat it',
    hints: [
      'After a timeout, the card may have been charged. Which changes send the charge again, by code or by hand?',
    ],
    reason:
      'Add a timeout at once, and treat its result as unknown. Add retries only when the other side recognises them.',
    options: [
      answer('pending', 'Add a timeout, and mark such orders as pending.').right(
        'The shop stops hanging, and the charge isn’t sent again. You can look up pending orders at the provider.',
      ),
      answer('timeout-only', 'Add a timeout, and leave the rest as it is.').wrong(
        'An order that timed out is marked failed, although the card may have been charged. The customer then pays again.',
      ),
      answer('backoff', 'Add a timeout, and retry once after a random wait.').wrong(
        'A random wait protects the provider from load. The retry is still a second charge if only the reply was lost.',
      ),
      answer('key', 'Add a timeout, and retry with an idempotency key.').wrong(
        'A retry with a key is the right goal. But it is safe only when the provider recognises the key, and it doesn’t yet.',
      ),
    ],
  }),
  ask.transfer('incident-action', 'Choosing the fix after an incident', {
    question:
      'Order 881 was paid, but the warehouse never heard of it. The shop already has timeouts and idempotency keys. Which change prevents this incident?',
    exhibit: exhibit.log('shop.log', [
      '10:02:11 order 881 charged',
      '10:02:11 order 881 saved',
      '10:02:11 process killed (out of memory)',
      '10:02:19 process started',
      '10:02:20 order 882 charged',
      '10:02:20 order 882 saved',
      '10:02:20 order 882 sent to warehouse',
    ]),
    section: 'Patterns work in combination',
    hints: ['After the restart, what tells the shop that order 881 still has to be sent?'],
    reason:
      'Each pattern helps against some faults. Find the step that failed, and choose the pattern that covers it.',
    options: [
      answer('outbox', 'An outbox: save the message, then send it').right(
        'The message is saved with the order, so the shop still finds it after the restart.',
      ),
      answer('retries', 'More retries for the warehouse call').wrong(
        'The warehouse call was never made. A retry loop is in memory, and ends with the process.',
      ),
      answer('breaker', 'A circuit breaker for the warehouse call').wrong(
        'The warehouse didn’t fail. A breaker only stops calls, and doesn’t remember them.',
      ),
      answer('shutdown', 'A shutdown hook that finishes open orders').wrong(
        'A shutdown hook helps during a deployment. A process that is killed for lack of memory doesn’t get to run its hook.',
      ),
    ],
  }),
];
