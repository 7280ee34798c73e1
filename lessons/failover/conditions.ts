/** What the puzzles and the timeline ask about a run. */

import { allOf, anyOf, keyMoment, not, now, run } from '#/course/author';

export const ORDER_IDS = { Ada: 1, Raj: 2, Mia: 3, Eli: 4, Ida: 5 };

export const promotion = { type: 'delivered', kind: 'promote' } as const;
/** The shop notes A's "saved", in a run in which A has missed no earlier order. */
export const receiptFromA = (id: number) =>
  ({ type: 'persisted', key: 'receipts', contains: { id, number: id, epoch: 1 } }) as const;
export const copyForB = (id: number) =>
  ({ type: 'sent', kind: 'replicate', from: 'A', to: 'B', contains: { id, epoch: 1 } }) as const;

/** The database has the order as A stored it. */
export const hasOrder = (node: string, id: number) => now.stores(node, 'log', { id, epoch: 1 });
/** After a lost message, an order's number differs from its ID. */
export const isConfirmed = (id: number, epoch = 1) =>
  anyOf(...[1, 2, 3, 4, 5].map((number) => now.stores('shop', 'receipts', { id, number, epoch })));
export const isPromoting = (to: string) => now.waiting({ kind: 'promote', to });
export const hasLag = not(now.params({ lagUs: 0 }));
export const isLost = run.counts('lost', { atLeast: 1 });
/** Stricter than `not(isLost)`, because a second failover can bring an order back. */
export const isSafe = run.satisfies('a new primary has every confirmed order');
export const hasFailedOver = run.counts('failovers', { atLeast: 1 });
export const isWaiting = run.counts('unanswered', { atLeast: 1 });
export const hasCrashed = (node: string) => run.has({ type: 'crashed', node });
export const isCrashUnnoticed = [run.hasFacts({ deadPrimary: 'A', confirmed: 5 }), not(hasFailedOver)];

export const lossOutcomes = [
  { when: [run.counts('lost', 1)], text: '1 saved order is gone', status: 'violated' },
  { when: [isLost], text: '{lost} saved orders are gone', status: 'violated' },
] as const;

const lacksSavedOrder = (node: string) =>
  anyOf(...Object.values(ORDER_IDS).map((id) => allOf(isConfirmed(id), not(hasOrder(node, id)))));

/** For a run with one failover. */
export const takesOverWithoutCopy = keyMoment(
  { before: promotion },
  '{lostCustomers} heard “saved”, but {promoted} is taking over with no copy.',
  anyOf(...['B', 'C'].map((node) => allOf(isPromoting(node), lacksSavedOrder(node)))),
);

export const rajStillWaits = keyMoment(
  { before: promotion },
  'Raj’s order is only on A, so he hasn’t heard “saved”.',
  hasOrder('A', ORDER_IDS.Raj),
  not(anyOf(hasOrder('B', ORDER_IDS.Raj), hasOrder('C', ORDER_IDS.Raj), isConfirmed(ORDER_IDS.Raj))),
);
