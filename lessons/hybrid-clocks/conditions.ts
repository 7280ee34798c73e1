/** What the puzzles, the timeline and the sandbox share. */

import { adapt, ms, range, run } from '#/course/author';
import shop from './scenario';

export const scenario = adapt(shop, {
  knobs: { 'payment-clock': { label: 'Clock error' } },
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

export const paidOnly = {
  when: [isBroken],
  text: 'Paid, but never ordered',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'upset', says: 'I paid for nothing?' },
} as const;
