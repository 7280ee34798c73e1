/** What the puzzles and the timeline share. */

import { adapt, keyMoment, ms, not, now, range, run } from '#/course/author';
import shop from './scenario';

export const scenario = adapt(shop, {
  faultDefaults: { atUs: 1_120 * ms, downtimeUs: 300 * ms, delayUs: 60 * ms },
});
/** Payment's clock is at most 200 ms wrong. */
export const openingScenario = adapt(scenario, {
  knobs: { 'payment-clock': { kind: range(-200, 200, 20, 'ms') } },
});

export const isBroken = run.counts('broken', { atLeast: 1 });
export const isInaccurate = run.counts('errorMs', { atLeast: 201 });
export const isUnordered = run.counts('lines', 0);
export const isPaid = run.counts('lines', { atLeast: 2 });
export const isBaked = run.counts('lines', 3);

export const hasCounted = (node: string) => run.counts(`count of ${node}`, { atLeast: 1 });
export const isSaved = (node: string) => run.counts(`saved of ${node}`, 1);
export const logs = (node: string) => ({ type: 'persisted', key: 'log', node }) as const;

export const backsUpPayment = keyMoment(
  { after: logs('payment') },
  '“Paid” lands in the backup, but its order stays outside.',
  isSaved('payment'),
  not(isSaved('shop')),
);
export const keepsOrderTime = keyMoment(
  { after: logs('payment') },
  'Payment uses the order’s time, not its own slow clock.',
  hasCounted('payment'),
);
export const pullsKitchen = keyMoment(
  { after: logs('kitchen') },
  'Kitchen’s clock is right, but it takes Payment’s later time.',
  hasCounted('kitchen'),
  run.counts('ahead', { atLeast: 1 }),
);
export const copiesOldTime = keyMoment(
  { after: logs('kitchen') },
  'Kitchen’s clock has moved on, but “baked” gets Shop’s old time.',
  now.params({ timestamps: 'copied' }),
);

export const paidOnly = {
  when: [isBroken],
  text: 'Paid, but never ordered',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'upset', says: 'I paid for nothing?' },
} as const;
