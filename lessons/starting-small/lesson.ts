import { answer, ask, exhibit, numbers, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const expectSurvived = numbers({ survived: 1 });
const expectStoppedBy = (lostMessages: number) => [
  run.violates('the shop is open'),
  run.has({ type: 'dropped' }, lostMessages),
];

export const quiz = [
  ask.predict('losses-to-stop', 'A shop without patterns', variants.noSafeguards, {
    situation:
      'The shop has four workers and no timeouts. Twice, for 5 s, the link to Payments loses one message in five.',
    question: 'How many lost messages stop the shop?',
    pauseBefore: { type: 'command' },
    section: 'Without a timeout, a short fault never ends',
    isScale: true,
    hints: ['What does a worker do if its answer never comes?', 'What do the other workers do meanwhile?'],
    reason: 'Without a timeout, each lost message blocks a worker for ever.',
    options: [
      option('one', 'Just one', expectStoppedBy(1))
        .because(
          'A lost message blocks only the worker that waits for it. The others go on, which hides the problem.',
        )
        .rightIf('the shop has a single worker', variants.oneWorker),
      option('few', 'A few', expectStoppedBy(4)).because('Four lost messages block all four workers.'),
      option('never', 'It keeps selling', [run.satisfies('the shop is open')])
        .because(
          'A lost message costs more than its order: the worker that waits for it never serves another customer.',
        )
        .rightIf('the shop retries after a timeout', variants.timeouts),
    ],
  }),
  ask.transfer('first-call', 'Choosing the first call to fix', {
    replaces: ['incident-action'],
    situation:
      'A concert site makes these four calls, each with a timeout. You have time to improve one of them.',
    question: 'Which comes first?',
    exhibit: exhibit.log('Calls that failed last week', [
      'CALL          FAILED  REACTION',
      'load photos    9.0 %  shows no photo',
      'charge card    2.0 %  retries safely',
      'issue ticket   0.3 %  says "Thanks"',
      'search         0.1 %  shows an error',
    ]),
    section: 'In your own system, fix one call at a time',
    hints: ['For each failure, what is still wrong the next day?'],
    reason:
      'Choose by the damage that a failure leaves behind, not by how often or how visibly the call fails.',
    options: [
      answer('photos', 'Loading the photos').wrong(
        'This call fails most often, but a page without a photo leaves nothing to repair.',
      ),
      answer('charge', 'Charging the card').wrong(
        'This call moves money, but the site already handles its failures.',
      ),
      answer('ticket', 'Issuing the ticket').right(
        'These customers have paid and may have no ticket. Nothing tries again, and they see no error.',
      ),
      answer('search', 'Searching').wrong(
        'This failure is the easiest to see, but the visitor can simply search again.',
      ),
    ],
  }),
  ask.predict('impatient-customers', 'Customers on a train', variants.slowPhonesNoSafeguards, {
    situation:
      'On a train, messages sometimes take 2.5 s, so a few customers tap “Buy” again after 4 s. Nothing is lost. The shop never retries, and has no idempotency keys.',
    question: 'What do these customers get?',
    pauseBefore: { type: 'command' },
    section: 'Each release must be safe by itself',
    isScale: true,
    hints: ['The shop gets the same order twice. Can any service tell that it is the same?'],
    reason: 'People retry too, so you need idempotency keys even if your code never retries.',
    options: [
      option('once', 'One charge, one parcel', expectSurvived)
        .because(
          'The second tap is a retry too. Without a key, neither Payments nor the warehouse can recognise it.',
        )
        .rightIf('every service checks idempotency keys', variants.slowPhonesRetries),
      option(
        'charged',
        'Two charges, one parcel',
        numbers({ chargedTwice: { atLeast: 1 }, doubleParcels: 0 }),
      )
        .because(
          'The second tap repeats the whole order. Without a key, the warehouse can’t recognise it any more than Payments can.',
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
      difference: 'the phones are fast, but Payments is slow',
      variant: variants.slowCharges,
      situation:
        '90 customers each buy a lamp. Payments is slow for a while, so 8 of them tap “Buy” again. Nothing is lost, and the shop has no timeouts, retries or keys.',
      question: 'How many parcels ship?',
      isScale: true,
      options: [
        option('fewer', '82 parcels', numbers({ shipped: 82, doubleParcels: 0 })),
        option('one-each', '90 parcels', numbers({ shipped: 90, doubleParcels: 0 })),
        option('extra', '98 parcels', [run.has({ type: 'persisted', key: 'parcels' }, 98)]),
      ],
      key: 'extra',
      because:
        'The first tap was slow, not lost. Without a key, the second tap is a new order, so 8 customers pay twice and get a second parcel.',
    },
  }),
  ask.transfer('first-fix', 'Fixing a call that hangs', {
    situation: 'This call sometimes hangs for minutes, and the provider doesn’t detect duplicates yet.',
    question: 'Which change is safe to release today?',
    exhibit: exhibit.config('payments-client.yaml', [
      'endpoint: POST /charges',
      'timeout: none',
      'retries: 0',
      'on_error: mark_order_failed',
      '# Customers are asked to pay again',
      '# for orders that are marked failed.',
    ]),
    section: 'Each release must be safe by itself',
    hints: [
      'After a timeout, the card may have been charged. Which changes send the charge again, by code or by hand?',
    ],
    reason:
      'Add a timeout at once, and treat its result as unknown. Add retries only when the other side recognises them.',
    options: [
      answer('pending', 'Add a timeout, and mark such orders as unknown.').right(
        'The shop stops hanging, and the charge isn’t sent again. You can look up these orders at the provider.',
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
  ask.breakingPoint('long-timeout', 'A generous timeout', variants.withTimeout, {
    situation:
      'A shop has no idempotency keys, and never retries a charge. Paying takes 1.3 s. The warehouse is down, so the shop waits for that call’s timeout, and then says “thanks”. After 4 s without an answer, customers tap “Buy” again.',
    question: 'What is the shortest timeout that charges them twice?',
    section: 'Each release must be safe by itself',
    hints: ['The customer waits for both calls. How much of the 4 s is left for the second?'],
    reason:
      'Paying leaves 4 − 1.3 = 2.7 s. With a longer timeout, the customer retries before the shop answers, and only a key makes that safe.',
    label: 'The shop’s timeout',
    unit: 's',
    from: 1.5,
    to: 6,
    step: 0.25,
    key: 2.75,
    mistakes: { 'forgets the payment': 4 },
    formerlyRight: [2.5, 3],
    safe: {
      text: 'Each customer pays once',
      checks: numbers({ paid: 10, chargedTwice: 0 }),
      because: 'Then “thanks” arrives within 4 s, so no customer taps again.',
    },
    broken: {
      text: 'Customers pay twice',
      checks: numbers({ chargedTwice: { atLeast: 1 } }),
      because: 'A shorter timeout is enough, because the customer’s 4 s also include the payment.',
    },
  }),
  ask.transfer('gift-card-releases', 'Two releases, a week apart', {
    situation:
      'Your app asks a print shop to mail gift cards. A few requests and replies get lost. The print shop checks idempotency keys, if you send them.',
    question: 'Which plan adds no new problem in either week?',
    exhibit: exhibit.config('gift-cards-client.yaml', [
      'endpoint: POST /cards',
      'timeout: 2s',
      'retries: 0',
      'idempotency_key: none',
    ]),
    section: 'Each release must be safe by itself',
    hints: ['Look at the first week of each plan. What happens if only the print shop’s reply is lost?'],
    reason:
      'Each release must be safe without the next one. Make a call safe to repeat before anything repeats it.',
    options: [
      answer('keys-first', 'Send keys this week, and add an outbox next week.').right(
        'Keys alone repeat nothing. When the outbox begins to repeat requests, the print shop already recognises them.',
      ),
      answer('outbox-first', 'Add an outbox this week, and send keys next week.').wrong(
        'An outbox is a retry too. For a week, each lost reply makes the print shop mail a second card.',
      ),
      answer('retry-first', 'Retry once this week, and send keys next week.').wrong(
        'One retry is enough for a second card, whenever the request arrived and only its reply was lost.',
      ),
      answer('breaker-first', 'Add a circuit breaker this week, and retry next week.').wrong(
        'A breaker stops calls to a failing service. It doesn’t make a repeat harmless, so the retry mails extra cards.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('payout-job', 'A payout that hangs', {
  situation:
    'This job sometimes hangs, because the bank’s reply gets lost. The bank checks idempotency keys, if you send them. You can release one change per week, and none may add a new problem.',
  question: 'Which comes first?',
  exhibit: exhibit.code('payout-job.ts', [
    '// If this job throws, the queue runs it again.',
    'async function payDriver({ driver, amount }) {',
    '  await bank.transfer(driver, amount);',
    '}',
  ]),
  section: 'Each release must be safe by itself',
  hints: ['Suppose that the call times out after the bank has paid. What happens next?'],
  reason:
    'The timeout usually comes first. But if a timeout makes a program or a user repeat the call, the key must come before it.',
  options: [
    answer('key', 'A key that is the same in every run').right(
      'A key causes no repeat. Next week’s timeout makes the queue run the job again, and the bank recognises the repeat.',
    ),
    answer('timeout', 'A timeout that throws after 10 s').wrong(
      'The job would then throw after a lost reply. The queue runs it again, and the driver is paid twice.',
    ),
    answer('retry', 'One retry after a random wait').wrong(
      'A call that hangs never gets to its retry, and any repeat can pay the driver twice.',
    ),
    answer('breaker', 'A circuit breaker around the call').wrong(
      'A breaker counts calls that fail. It neither ends a call that hangs, nor makes a repeat safe.',
    ),
  ],
});
