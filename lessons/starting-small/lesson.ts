import {
  answer,
  ask,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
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
  {},
  { knobs: { timeouts: true, retries: false } },
  { knobs: { timeouts: true, retries: true } },
  { knobs: { timeouts: true, retries: true }, commands: [{ verb: 'cut', nodes: ['shop', 'warehouse'] }] },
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
    option('well', 'All is well', expectSurvived)
      .because('A worker whose answer is lost never serves another customer.')
      .rightIf('the shop has timeouts, retries and idempotency keys', variants.timeoutsAndRetries),
    option('twice', 'Open, but overcharges', [run.satisfies('the shop is open'), ...expectDoubleCharge])
      .because('The shop can’t stay open, because nothing frees the waiting workers.')
      .rightIf('the shop retries after a timeout', variants.timeouts),
    option('closed', 'It stops', expectClosed).because('Four lost messages block all four workers.'),
  ],
});

export const quiz = [
  ask.predict('second-tap', 'Customers on a train', variants.slowPhonesRetries, {
    question:
      'Some customers are on a train. Each message takes 2.5 s, so they tap “Buy” again after 4 s. The shop’s only pattern is idempotency keys. How often do these customers pay?',
    section: 'Make a call safe to repeat, then repeat it',
    hints: [
      'Is anything lost or broken here?',
      'The shop gets the same order twice.',
      'It needs to see that it is the same order.',
    ],
    reason: 'Retries don’t come only from your code. People retry too.',
    options: [
      option('once', 'Once', expectSurvived).because('Both taps carry the same idempotency key.'),
      option('twice', 'Twice', expectDoubleCharge)
        .because('With idempotency keys, the second tap charges nothing.')
        .rightIf('the shop has no idempotency keys', variants.slowPhonesNoSafeguards),
    ],
  }),
  ask.tune('replies', 'Surviving lost replies', variants.noSafeguards, {
    question: 'Back to the lost replies. Turn on what the shop needs to survive them, and nothing else.',
    section: 'Patterns work in combination',
    hints: [
      'Without timeouts, the shop stops.',
      'With Timeout and retry alone, the retry charges customers twice.',
      'Turn on “Timeout and retry” and “Idempotency keys”.',
    ],
    reason: 'Neither of the two is enough alone. Patterns work in combination.',
    knobs: ['timeouts', 'retries', 'breaker', 'outbox'],
    must: {
      'the shop survives the lost replies': run.counts('survived', 1),
      'at most two patterns are on': run.counts('safeguards', { atMost: 2 }),
    },
    solution: { timeouts: true, retries: true, breaker: false, outbox: false },
    nearMisses: [
      tuneNearMiss({ timeouts: true, retries: false, breaker: true, outbox: false }).because(
        'Customers still pay twice.',
      ),
      tuneNearMiss({ timeouts: true, retries: true, breaker: true, outbox: true }).because(
        'It works, but you had time for only two.',
      ),
    ],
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
        'no-reply-means-not-run',
      ),
      answer('backoff', 'Add a timeout, and retry once after a random wait.').wrong(
        'A random wait protects the provider from load. The retry is still a second charge if only the reply was lost.',
        'retry-is-safe',
      ),
      answer('key', 'Add a timeout, and retry with an idempotency key.').wrong(
        'A retry with a key is the right goal. But it is safe only when the provider recognises the key, and it doesn’t yet.',
      ),
    ],
  }),
  ask.transfer('incident-action', 'Choosing the fix after an incident', {
    question:
      'The order was paid, but the warehouse never heard of it. The shop already has timeouts and idempotency keys. Which change prevents this incident?',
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
      answer('outbox', 'An outbox for the warehouse messages').right(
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
