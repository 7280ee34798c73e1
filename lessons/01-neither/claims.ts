import { claim, run } from '#/author';
import * as world from './worlds';

export default [
  claim.reachable('eight-cells', {
    text: 'Exactly eight of the nine outcomes can happen.',
    outcomes: {
      'receipt, 1 charge': world.calm,
      'receipt, 2 charges': world.requestCopied,
      'error reply, 0 charges': world.declined,
      'error reply, 1 charge': world.printerFails,
      'error reply, 2 charges': world.copiedAndPrinterFails,
      'time-out, 0 charges': world.requestLost,
      'time-out, 1 charge': world.receiptLost,
      'time-out, 2 charges': world.copiedAndUnheard,
    },
  }),
  claim.always('receipt-is-proof', {
    text: 'A receipt always means that the card was charged.',
    property: 'a receipt means a charge',
    holds: true,
  }),
  claim.always('failed-is-certain', {
    text: 'A call that is known to have failed was never charged.',
    property: 'failed means nothing happened',
    holds: true,
    params: { retries: 1 },
  }),
  claim.always('retry-is-not-safe', {
    text: 'With one retry, the card can be charged twice.',
    property: 'charged at most once',
    holds: false,
    params: { retries: 1 },
  }),
  claim.indistinguishable('no-rule-tells', {
    text: 'The browser can’t tell a lost request from a lost reply: both runs look the same to it.',
    node: 'browser',
    left: world.receiptLost,
    right: world.requestLost,
    differ: { node: 'payment', list: 'ledger', length: 1 },
  }),
  claim.indistinguishable('crash-looks-the-same', {
    text: 'The browser can’t tell whether the service crashed before or after the charge.',
    node: 'browser',
    left: world.crashAfterWrite,
    right: world.crashBeforeWrite,
    differ: { node: 'payment', list: 'ledger', length: 1 },
  }),
  claim.run('patience-does-not-help', world.patientButLost, {
    text: 'With a timeout five times as long, a lost reply still ends the same way.',
    checks: [{ observed: 'time-out, 1 charge' }],
  }),
  claim.run('too-late', world.slowReply, {
    text: 'With a delay of 150 ms each way nothing is lost, and the receipt still comes too late.',
    checks: [
      { observed: 'time-out, 1 charge' },
      run.has({ type: 'late' }, 1),
      run.has({ type: 'dropped' }, 0),
    ],
  }),
  claim.run('retry-charges-twice', world.retryAfterLostReceipt, {
    text: 'The reply is lost, the browser retries, and the card is charged twice.',
    checks: [{ observed: 'receipt, 2 charges' }],
  }),
  claim.run('retry-heals-a-lost-request', world.retryAfterLostRequest, {
    text: 'The request is lost, the browser retries, and the card is charged once.',
    checks: [{ observed: 'receipt, 1 charge' }],
  }),
];
