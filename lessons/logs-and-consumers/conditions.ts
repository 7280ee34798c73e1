/** What the puzzles and the timeline ask about a run. */

import { keyMoment, not, now, run, say } from '#/course/author';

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

const secondBatch = { type: 'delivered', kind: 'batch', nth: 2 } as const;
const repeatOf = (offset: number) => ({ ...paymentOf(offset), nth: 2 });

const handsOutAgain = keyMoment(
  { before: secondBatch },
  'The broker still says “committed 0”, so it resends paid refunds.',
  run.has(paymentOf(0)),
  run.has({ type: 'persisted', key: 'committed' }, 0),
  now.waiting('batch'),
);

/** The spec's reason for a repeat, with the frame that shows it. */
export const repeatReasons = [
  {
    ...say(
      '{repeatReason}',
      now.params({ commit: 'after' }),
      run.inOrder(payment, secondBatch),
      run.inOrder(secondBatch, repeatOf(0)),
    ),
    keyMoment: handsOutAgain,
  },
  ...[0, 1, 2].map((offset) => ({
    ...say('{repeatReason}', run.has(paymentOf(offset), { atLeast: 2 })),
    keyMoment: keyMoment(
      { before: repeatOf(offset) },
      `Another payment for #${offset} is on its way, and nothing checks it.`,
      run.has({ type: 'sent', kind: 'write', contains: paymentOf(offset).contains }, { atLeast: 2 }),
      not(now.params({ commit: 'conditional' })),
      now.waiting('write'),
    ),
  })),
];
