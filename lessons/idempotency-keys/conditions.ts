/** What the puzzles and the timeline ask about a run. */

import { anyOf, keyMoment, now, run } from '#/course/author';

export const charge = { type: 'persisted', key: 'ledger' } as const;
const getPayment = (orderNumber: number) => ({ from: 'phone', orderNumber, amount: 10 });
export const chargeOf = (key: number) => ({ ...charge, contains: getPayment(key) });
export const tryArrives = { type: 'delivered', kind: 'order' } as const;
const countsCharges = (key: number, atLeast: number) => run.has(chargeOf(key), { atLeast });

export const paysNothing = run.counts('paid', 0);
export const paysOnce = run.counts('paid', 10);
export const paysTooMuch = run.counts('paid', { atLeast: 20 });
export const chargesBothKeys = [countsCharges(1, 1), countsCharges(2, 1)];
export const chargesOneKeyTwice = anyOf(countsCharges(1, 2), countsCharges(2, 2));

export const hasReceipt = run.counts('receipts', { atLeast: 1 });
export const hasGivenUp = run.has({ type: 'completed', observation: 'timeout' });
export const sendsNothing = run.has({ type: 'sent' }, 0);
export const deliversNoTry = run.has(tryArrives, 0);
export const hasForgotten = run.has({ type: 'completed', observation: 'crash' });
/** Payments has answered several tries. If it has charged once, a key has stopped a second charge. */
export const answersRepeat = run.has({ type: 'sent', kind: 'confirmation' }, { atLeast: 2 });

export const bringsNewKey = keyMoment(
  { before: { ...tryArrives, contains: getPayment(2) } },
  'Key 1 is charged, but Nora’s second press brings key 2.',
  countsCharges(1, 1),
);
export const runsTwoCharges = keyMoment(
  { before: charge },
  'No key is saved yet, so two charges run at once.',
  paysNothing,
  now.node('till', { timers: [{}, {}] }),
);

export const overcharged = {
  when: [paysTooMuch],
  text: 'One pizza cost {paid} dollars',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'upset', says: 'I bought one pizza!' },
} as const;
