import { answer, ask, exhibit, numbers, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [];

const expectViolation = (property: string) => [run.violates(property)];
const NO_ERRORS = 'nobody sees an error';
const FAST_ANSWERS = 'answers are fast';
const ONE_PARCEL_PER_PAYMENT = 'one parcel per payment';

export const quiz = [
  ask.predict('bet', 'A bad link to the warehouse', variants.greenDashboard, {
    situation:
      'The link to the warehouse loses messages. The shop waits 1 s for the warehouse, and then thanks the customer anyway.',
    question: 'What goes wrong?',
    pauseBefore: { type: 'command', verb: 'rule' },
    section: 'No errors doesn’t mean no harm',
    hints: ['What does a customer see if the warehouse never hears of the order?'],
    reason: 'A dashboard sees the shop’s answers. It doesn’t see what should have happened afterwards.',
    options: [
      option('errors', 'Errors', expectViolation(NO_ERRORS))
        .because('The payment worked, so the shop thanks the customer even without the warehouse.')
        .rightIf('Payments is down', variants.paymentsDownNoOutbox),
      option('fast', 'Requests hang', expectViolation(FAST_ANSWERS))
        .because('No request hangs: the shop waits for 1 s at most, and only during the fault.')
        .rightIf('Payments is slow, and the shop waits without a limit', variants.stuck, [
          'incident',
          'timeouts',
          'breaker',
        ]),
      option('parcels', 'Missing parcels', expectViolation(ONE_PARCEL_PER_PAYMENT)).because(
        'The warehouse never hears of some orders, and no request fails because of it.',
      ),
      option('charges', 'Double charges', numbers({ chargedTwice: { atLeast: 1 } }))
        .because('The link to Payments is fine, so no charge is repeated.')
        .rightIf('receipts get lost instead, and the shop has no idempotency keys', variants.paidTwice, [
          'incident',
          'retries',
        ]),
    ],
  }),
  ask.transfer('silent-job', 'An alert that stays silent', {
    situation:
      'The property is that every paid order gets an invoice within an hour. The invoice worker hangs without logging anything, and orders keep coming.',
    question: 'Which additional alert notices that?',
    exhibit: exhibit.config('alerts.yaml', [
      '- name: api_errors',
      '  when: http_5xx_rate > 1%',
      '- name: api_slow',
      '  when: http_p99 > 500ms',
      '- name: invoice_errors',
      '  when: invoice_failures > 0',
    ]),
    section: 'Check the property itself, for each order',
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
  ask.predict('which-property', 'Which kind of property breaks', variants.outboxWithoutKeys, {
    situation:
      'Each paid order must ship in the end, and never twice. For a while, the warehouse’s link loses and delays messages. The outbox resends orders, without idempotency keys.',
    question: 'What is violated?',
    pauseBefore: { type: 'command', verb: 'rule' },
    section: 'Safety and liveness',
    hints: ['Can an order stay without a parcel? Can it get two? Which of these rules says “never”?'],
    reason:
      '“Never twice” is safety, and “ships in the end” is liveness. Repeating a message helps liveness, and puts safety at risk.',
    options: [
      option('safety', 'Only safety', numbers({ missing: 0, doubleParcels: { atLeast: 1 } })).because(
        'The outbox gets every order through in the end. But it also repeats late orders, and those ship again.',
      ),
      option('liveness', 'Only liveness', numbers({ missing: { atLeast: 1 }, doubleParcels: 0 }))
        .because(
          'Liveness allows a late parcel, and the outbox gets every order through. But its repeats ship too, which violates safety.',
        )
        .rightIf('the shop has no outbox', variants.noOutboxOrKeys),
      option('neither', 'Neither', numbers({ missing: 0, doubleParcels: 0 }))
        .because(
          'The outbox keeps liveness by repeating orders. Without keys, some of them ship again, which violates safety.',
        )
        .rightIf('the shop has idempotency keys', variants.outbox),
    ],
    twin: {
      difference: 'customers tap twice, and the warehouse is down for a while',
      variant: variants.secondTapsAndLateParcels,
      changes: ['incident', 'down'],
      situation:
        'Each purchase must ship in the end, and never twice. Some customers tap “Buy” twice, and the warehouse is down for 8 s. The shop has an outbox, but no idempotency keys.',
      question: 'What is violated?',
      options: [
        option('both-hold', 'Neither property', numbers({ missing: 0, doubleParcels: 0 })),
        option('safety-holds', 'Only liveness', numbers({ missing: { atLeast: 1 }, doubleParcels: 0 })),
        option('liveness-holds', 'Only safety', numbers({ missing: 0, doubleParcels: { atLeast: 1 } })),
        option('none-holds', 'Both', numbers({ missing: { atLeast: 1 }, doubleParcels: { atLeast: 1 } })),
      ],
      key: 'liveness-holds',
      because:
        'Parcels are late, but the outbox gets them all through. Some customers who tap twice pay twice and get two parcels, which violates safety.',
    },
  }),
  ask.possibilities('refund-check', 'Reviewing a nightly check', {
    replaces: ['reconcile-counts'],
    question:
      'Every returned lamp must be refunded exactly once. This job runs each night, and is your only source of alerts.',
    exhibit: exhibit.code('nightly-check.ts', [
      'const due = await returnsOlderThan(DAY);',
      'for (const { id } of due) {',
      '  const refunds = await bank.refunds(id);',
      '  if (refunds.length === 0) alert(id);',
      '}',
    ]),
    section: 'Check the property itself, for each order',
    hints: ['In each case, does line 4 run, and what does it find?'],
    reason:
      '“Exactly once” is two properties: in the end, and never twice. Check both, and alert if the check stops.',
    items: [
      possibility('twice', 'A retry refunds a lamp twice. Do you get an alert?').no(
        'The job only looks for missing refunds. It checks liveness, but not safety.',
      ),
      possibility('stopped', 'A deploy stops all jobs, including the refunds. Do you get an alert?').no(
        'The check is a job too. When it doesn’t run, it is as silent as when all is well.',
      ),
      possibility('unknown-bug', 'A new bug skips a refund, and logs a success. Do you get an alert?').yes(
        'The job asks the bank, so it finds the missing refund without knowing the cause.',
      ),
    ],
  }),
];
