import {
  answer,
  ask,
  candidate,
  defineStory,
  exhibit,
  ms,
  option,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
import * as variants from './scenario';

/** Messages to the warehouse are lost, yet every customer sees a success. */
export const story = defineStory(variants.greenDashboard, [
  step('All is well', { type: 'delivered', kind: 'confirmed', nth: 11 }).caption(
    'Customers pay, and the shop tells the warehouse. Each dot is one customer, and the two grids match.',
  ),
  step(
    'The link is full',
    { type: 'command', verb: 'rule' },
    { afterUs: 300 * ms, asks: 'What will go wrong?' },
  ).caption(
    'Messages to the warehouse now get lost or delayed. The shop waits 1 s at most, and never sends one twice.',
  ),
  step(
    'Orders get lost',
    { type: 'dropped', kind: 'ship', nth: 4 },
    { afterUs: 1000 * ms, answers: true },
  ).caption(
    'Orders get lost on the way. The shop has the money, so it thanks those customers anyway: no error.',
  ),
  step(
    'Count the parcels',
    { type: 'timer fired', name: 'next page', nth: 180 },
    { afterUs: 1000 * ms },
  ).caption(
    'The dashboard only counts the shop’s answers. You see the damage only if you compare payments with parcels.',
  ),
]);

export const tasks = [
  {},
  { knobs: { outbox: true } },
  { commands: [{ verb: 'crash', nodes: ['payments'] }], numbers: { errors: [1, 90] } },
];

export const claims = [];

const expectViolation = (property: string) => [run.violates(property)];
const NO_ERRORS = 'nobody sees an error';
const FAST_ANSWERS = 'answers are fast';
const ONE_PARCEL_PER_PAYMENT = 'one parcel per payment';

export const prediction = ask.predict('bet', 'Which check notices lost orders', variants.greenDashboard, {
  question:
    'The link to the warehouse loses messages. The shop waits 1 s for the warehouse, and then thanks the customer anyway. What goes wrong?',
  section: 'The damage makes no error',
  hints: ['What does a customer see if the warehouse never hears of the order?'],
  reason: 'A dashboard sees the shop’s answers. It doesn’t see what should have happened afterwards.',
  options: [
    option('errors', 'Errors', expectViolation(NO_ERRORS))
      .because('The payment worked, so the shop thanks the customer even without the warehouse.')
      .rightIf('payments is down', variants.paymentsDown),
    option('fast', 'Slow answers', expectViolation(FAST_ANSWERS))
      .because('Answers stay fast: the shop waits for 1 s at most, and only during the fault.')
      .rightIf('payments is slow, and the shop has no timeouts', variants.stuck),
    option('parcels', 'Missing parcels', expectViolation(ONE_PARCEL_PER_PAYMENT)).because(
      'The warehouse never hears of some orders, and no request fails because of it.',
    ),
  ],
});

const outage = ask.predict('payments-down', 'Which check notices an outage', variants.paymentsDown, {
  question:
    'Now the shop has an outbox too, and the link to the warehouse is fine. But payments is down, twice for 5 s. What goes wrong?',
  section: 'An error can be the right answer',
  hints: [
    'What can the shop tell a customer while payments is down?',
    'A customer who can’t pay isn’t owed a parcel.',
  ],
  reason:
    'A failed check doesn’t always mean lost money, and a passed one doesn’t rule it out. Check each property separately.',
  options: [
    option('errors', 'Errors', expectViolation(NO_ERRORS)).because(
      'The shop can’t sell, and says so. No customer pays without getting a parcel.',
    ),
    option('fast', 'Slow answers', expectViolation(FAST_ANSWERS))
      .because('Timeouts and the circuit breaker end the calls to payments quickly.')
      .rightIf('payments is slow, and the shop has no timeouts', variants.stuck),
    option('parcels', 'Missing parcels', expectViolation(ONE_PARCEL_PER_PAYMENT))
      .because('A rejected charge takes no money, and every customer who has paid gets a parcel.')
      .rightIf('the link to the warehouse is full, and the shop has no outbox', variants.greenDashboard),
  ],
});

export const quiz = [
  outage,
  ask.diagnose('customers-view', 'What “thank you” can hide', variants.greenDashboard, {
    question:
      'You are the customers. Everybody was thanked, though some had to wait for a second. What may have happened to your orders?',
    section: 'The damage makes no error',
    hints: [
      'You see only what the shop tells you.',
      'The shop tells you the same, whether or not the warehouse hears of your order later.',
      'If payments is down, you see errors.',
    ],
    reason: 'Customers can’t see the difference until a parcel is missing. Your checks have to see it first.',
    node: 'customers',
    candidates: [
      candidate(
        'lost',
        'The link to the warehouse was full, and some orders got lost.',
        variants.greenDashboard,
      ).possible('The shop thanked you after 1 s without an answer from the warehouse.'),
      candidate(
        'kept',
        'The link was full, and the shop told the warehouse again later.',
        variants.outbox,
      ).possible('The outbox works after you were thanked. You can’t see it.'),
      candidate('down', 'Payments was down, so some orders were rejected.', variants.paymentsDown).impossible(
        'With payments down, some of you would have seen an error.',
      ),
      candidate('calm', 'Every server and every link was fast.', variants.faultFree).impossible(
        'With everything fast, nobody would have waited for a second.',
      ),
    ],
  }),
  ask.tune('repair', 'Repairing double payments', variants.paidTwice, {
    question:
      'Another shop, another fault: replies from payments get lost, and customers pay twice. Repair it with as few settings as you need.',
    section: 'Check the property itself',
    hints: [
      'The dashboard of this shop is green too.',
      'The shop calls payments again if it hears nothing.',
      'Turn on Idempotency keys.',
    ],
    reason: 'Payments now recognises an order that it has charged already.',
    knobs: ['retries', 'timeouts'],
    must: {
      'nobody pays twice': run.counts('chargedTwice', 0),
      'the shop keeps its other properties': run.counts('survived', 1),
    },
    solution: { retries: true, timeouts: true },
    nearMisses: [
      tuneNearMiss({ retries: false, timeouts: false }).because(
        'Without timeouts, the shop doesn’t call again. But its workers wait for ever.',
      ),
    ],
  }),
  ask.transfer('reconcile-counts', 'Reviewing a nightly check', {
    question:
      'The property is that every order is charged exactly once. The check only covers orders whose processing has finished. Which violation can it miss?',
    exhibit: exhibit.code('nightly-check.ts', [
      'const orders = await ordersOf(day);',
      'const charges = await chargesFor(orders);',
      'if (charges.length === orders.length) {',
      "  report('ok');",
      '} else {',
      "  alert('charges and orders differ');",
      '}',
    ]),
    section: 'Check the property itself',
    hints: ['The property is about each order. What does the check compare?'],
    reason: 'Check the property itself, for each order. Totals can hide mistakes that cancel out.',
    options: [
      answer('double', 'One order charged twice, all others once').wrong(
        'A double charge alone is one charge too many, so the totals differ and the check alerts.',
      ),
      answer('missing', 'One order not charged, all others once').wrong(
        'A missing charge alone is one charge too few, so the totals differ and the check alerts.',
      ),
      answer('cancel-out', 'One order charged twice, and one not at all').right(
        'The totals are equal, so the check reports “ok” although two orders are wrong.',
      ),
      answer('none', 'None, as every violation changes a total').wrong(
        'An extra charge and a missing charge leave the total unchanged.',
      ),
    ],
  }),
  ask.transfer('silent-job', 'An alert that stays silent', {
    question:
      'The property is that every paid order gets an invoice within an hour. The invoice worker hangs without logging anything, and orders keep coming. Which additional alert notices that?',
    exhibit: exhibit.config('alerts.yaml', [
      '- name: api_errors',
      '  when: http_5xx_rate > 1%',
      '- name: api_slow',
      '  when: http_p99 > 500ms',
      '- name: invoice_errors',
      '  when: invoice_failures > 0',
    ]),
    section: 'Check the property itself',
    hints: ['A worker that does nothing produces no errors and no measurements.'],
    reason: 'To check a liveness property, give it a deadline and look for work that has missed it.',
    options: [
      answer('oldest', 'Age of the oldest paid order without an invoice').right(
        'That age grows whenever invoices stop, for any reason. It measures the property itself.',
      ),
      answer('duration', 'Time taken by each completed invoice').wrong(
        'A hung worker completes nothing, so it reports no slow invoice.',
      ),
      answer('process', 'Number of running worker processes').wrong('A hung process is still running.'),
      answer('duplicates', 'Number of orders that have more than one invoice').wrong(
        'Counting duplicate invoices checks a safety property. A worker that does nothing never breaks it.',
      ),
    ],
  }),
];
