/** The system and the conditions that the puzzles share. */

import { bothWays, keyMoment, latency, ms, not, now, range, run, second, slider } from '#/course/author';
import scenario from './scenario';
import timeline from './timeline';

export const withPhoneLink = {
  ...scenario,
  playbackUsPerSecond: 900 * ms,
  knobs: [
    ...scenario.knobs,
    slider('phone-link', 'Phone’s delay', latency(bothWays('phone', 'kitchen')), range(0.1, 2.3, 0.2, 's'), {
      default: 0.7,
      healthy: 0.7,
    }),
  ],
};

export const liveRename = { scenario: withPhoneLink, slider: 'phone-link', timeline, settleUs: 16 * second };

export const lostAddress = { type: 'persisted', key: 'ledger', contains: null } as const;
export const hasLostAddress = run.counts('lost', { atLeast: 1 });
export const hasTimeout = run.counts('timeouts', { atLeast: 1 });
export const hasAllPizzas = run.counts('pizzas', 10);
export const losesOrder = run.has({ type: 'dropped', kind: 'order' });
export const hasStoppedApp = run.counts('orders', { atMost: 9 });
export const oldNameRemoved = { type: 'persisted', key: 'reads', contains: false } as const;
export const isOldNameLate = run.inOrder(oldNameRemoved, lostAddress);
export const isNewNameEarly = [hasLostAddress, not(isOldNameLate)];

/** Each app sends three orders before its usual deployment. */
export const lastOldOrder = (from: string) =>
  ({ type: 'delivered', kind: 'order', from, message: 3 }) as const;

export const samReads = (address: boolean, deliverTo: boolean) =>
  now.node('kitchen', { state: { readableFields: { address, deliverTo } } });
export const oldNameArrives = keyMoment(
  { before: lostAddress },
  'An “address” is arriving, but Sam reads only “deliverTo”.',
  samReads(false, true),
);
export const newNameArrives = keyMoment(
  { before: lostAddress },
  'A “deliverTo” is arriving, but Sam reads only “address”.',
  samReads(true, false),
);
export const readsBothNames = keyMoment(
  { after: { type: 'persisted', key: 'field', node: 'phone' } },
  'The phone switches names, and Sam can read either one.',
  samReads(true, true),
);

const harm = {
  status: 'violated',
  reaction: { person: 'Sam', mood: 'annoyed', says: 'Where does this go?' },
} as const;
export const addressesLost = [
  { ...harm, when: [run.counts('lost', 1)], text: 'A pizza has no address' },
  { ...harm, when: [hasLostAddress], text: '{lost} pizzas have no address' },
] as const;
export const pizzasMissing = {
  when: [not(hasAllPizzas)],
  text: 'Sam baked {pizzas} of 10 pizzas',
  status: 'degraded',
} as const;
export const noneLost = {
  when: [not(hasLostAddress)],
  text: 'Every pizza has an address',
  status: 'ok',
} as const;
