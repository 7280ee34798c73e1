/** The system and the conditions that the puzzles and the sandbox share. */

import { bothWays, latency, ms, not, range, run, second, slider } from '#/course/author';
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

const lostAddress = { type: 'persisted', key: 'ledger', contains: null } as const;
export const hasLostAddress = run.counts('lost', { atLeast: 1 });
export const hasTimeout = run.counts('timeouts', { atLeast: 1 });
export const hasAllPizzas = run.counts('pizzas', 10);
export const losesOrder = run.has({ type: 'dropped', kind: 'order' });
export const hasStoppedApp = run.counts('orders', { atMost: 9 });
export const isOldNameLate = run.inOrder({ type: 'persisted', key: 'reads', contains: false }, lostAddress);
export const isNewNameEarly = [hasLostAddress, not(isOldNameLate)];

export const addressLost = {
  when: [hasLostAddress],
  text: 'No address on {lost} of the pizzas',
  status: 'violated',
  reaction: { person: 'Sam', mood: 'annoyed', says: 'Where does this go?' },
} as const;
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
