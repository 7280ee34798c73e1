/** Sam's move with Nora as his only customer: the system and the conditions that its puzzles use. */

import { adapt, anyOf, keyMoment, ms, now, range, run, second, withoutNodes } from '#/course/author';
import scenario, { moveAt } from './scenario';
import timeline from './timeline';

export const noraAlone = adapt(withoutNodes(scenario, 'ben', 'ivy'), {
  params: { orders: 3, intervalUs: 4 * second, timeoutUs: 3 * second },
  workload: moveAt(3500 * ms),
  tryStartUs: 0,
  stop: { atUs: timeline.untilUs },
  compressIdleTime: true,
  faultDefaults: { atUs: 3 * second, downtimeUs: 4 * second, delayUs: second },
});

export const liveMove = {
  scenario: adapt(noraAlone, {
    knobs: { 'address-ttl': { label: 'Keep address', kind: range(1, 7, 1, 's'), default: 2 } },
  }),
  slider: 'address-ttl',
  timeline,
  // A phone that restarts may still have all three orders to place.
  settleUs: 19 * second,
};

export const secondOrder = { type: 'timer fired', name: 'next order', nth: 2 } as const;
export const isMisdirected = run.counts('misdirected', { atLeast: 1 });
export const hasAllPizzas = run.counts('pizzas', 3);
/** A later order went wrong, and the phone had the old address before it placed that order. */
export const usesStaleCopy = [
  anyOf(...[2, 3].map((order) => run.has({ type: 'sent', kind: 'wrong address', contains: order }))),
  run.inOrder({ type: 'delivered', kind: 'address' }, secondOrder),
];
export const losesOrder = run.has({ type: 'dropped', kind: 'order' });
export const keepsOrderBack = run.has({ type: 'sent', kind: 'order' }, { atMost: 2 });
export const hasPhoneCrashed = run.has({ type: 'crashed', node: 'nora' });

const samMoves = { type: 'persisted', key: 'moved at' } as const;
const isElmStreetClosed = now.node('old', { state: { isOpen: false } });

export const keepsOldAddress = keyMoment(
  { after: secondOrder },
  'Sam has left Elm St, but Nora’s phone still has that address.',
  isElmStreetClosed,
  now.node('nora', { state: { addressCache: { address: 'old' } } }),
);
export const arrivesTooLate = keyMoment(
  { before: { type: 'sent', kind: 'wrong address' } },
  'The kitchen in Elm St has closed, but an order is on its way.',
  isElmStreetClosed,
  now.waiting({ kind: 'order', to: 'old' }),
);
/** @param nth Counts the pizzas of Elm St. */
export const findsOldKitchen = (nth: number) =>
  keyMoment(
    { before: { type: 'persisted', node: 'old', key: 'ledger', nth } },
    'Sam has moved, but Elm St is still open for this order.',
    run.has(samMoves),
  );

export const misdirected = {
  when: [isMisdirected],
  text: 'Nora ordered at the wrong shop',
  reaction: { person: 'Nora', mood: 'annoyed', says: 'I wanted pizza, not a haircut!' },
} as const;
export const hungry = {
  when: [run.counts('pizzas', { atMost: 2 })],
  text: 'Sam baked {pizzas} of the 3 pizzas',
  status: 'degraded',
  reaction: { person: 'Nora', mood: 'waiting', says: 'I’m still hungry.' },
} as const;
export const allBaked = { when: [hasAllPizzas], text: 'Every order found a kitchen', status: 'ok' } as const;
