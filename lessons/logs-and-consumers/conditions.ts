/** What the puzzles, the timeline and the sandbox ask about a run. */

import { run } from '#/course/author';

export const payment = { type: 'persisted', key: 'payments' } as const;
export const paymentOf = (offset: number) => ({ ...payment, contains: `broker/1/${offset}` });

export const isRepeated = run.counts('repeated', { atLeast: 1 });
export const isAllPaid = run.counts('paid', 3);
export const hasPaid = (consumer: string) => run.has({ ...payment, contains: consumer });

export const shopProtests = { person: 'Shop', mood: 'upset', says: 'Our money!' } as const;
export const overpaid = {
  when: [isRepeated],
  text: '{repeated} of 3 refunds paid again',
  status: 'violated',
  reaction: shopProtests,
} as const;
