/** What the puzzles and the timeline ask about a run, and the key moments that the puzzles share. */

import { keyMoment, now, run } from '#/course/author';

export const charge = { type: 'persisted', key: 'ledger' } as const;
export const givingUp = { type: 'completed', observation: 'timeout' } as const;
export const retry = { type: 'sent', kind: 'charge', message: 2 } as const;

export const paysNothing = run.counts('charges', 0);
export const paysOnce = run.counts('charges', 1);
export const paysTwice = run.counts('charges', 2);
export const hasReceipt = run.hasFacts({ response: 'receipt' });
export const hasGivenUp = run.hasFacts({ response: 'timeout' });
export const paysAfterGivingUp = run.inOrder(givingUp, charge);
/** Its `{gap}` is how long the browser waited. */
export const waitsForReceipt = run.inOrder({ type: 'invoked' }, { type: 'completed', outcome: 'ok' });

export const requestIsLate = keyMoment(
  { after: givingUp },
  'The browser gives up, but its request is still on its way.',
  paysNothing,
  now.waiting('charge'),
);
export const receiptIsLate = keyMoment(
  { after: givingUp },
  'The browser gives up, because the receipt is late.',
  paysOnce,
  run.inOrder({ type: 'sent', kind: 'receipt' }, givingUp),
);
export const receiptIsLost = keyMoment(
  { after: { type: 'dropped', kind: 'receipt' } },
  'The receipt is lost, but the $10 is already charged.',
  paysOnce,
);
export const retryReplacesRequest = keyMoment(
  { after: retry },
  'The first request is lost, so the browser sends another.',
  paysNothing,
  run.has({ type: 'dropped', kind: 'charge' }),
);
