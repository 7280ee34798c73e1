/** The shop of the Live puzzles and the sandbox, and what they ask about its runs. */

import { adapt, ms, not, now, run } from '#/course/author';
import scenario from './scenario';

export const [ANN, BEN] = [1, 2];
export const CUSTOMERS = [
  { name: 'Ben', number: BEN },
  { name: 'Ann', number: ANN },
] as const;

export const liveShop = adapt(scenario, {
  scene: 'two-parcels',
  workload: [500, 1500].map((atMs) => ({
    at: atMs * ms,
    node: 'customers',
    op: { f: 'buy', value: 'lamp' },
  })),
  tryStartUs: 450 * ms,
  stop: { atUs: 3700 * ms },
  playbackUsPerSecond: 240 * ms,
});

/** Ben's order is saved at 1.7 s, and the warehouse is told this much later. */
export const NOTIFY_DELAY_US = 280 * ms;

export const saving = (number: number) => ({ type: 'persisted', key: 'orders', contains: number }) as const;
export const telling = (number: number) => ({ type: 'sent', kind: 'ship', contains: number }) as const;
export const shipping = (number: number) =>
  ({ type: 'persisted', key: 'parcels', contains: number }) as const;
export const shopCrash = { type: 'crashed', node: 'shop' } as const;

export const hasOutbox = now.params({ notification: 'outbox' });
export const hasParcel = (number: number) => now.stores('warehouse', 'parcels', number);
export const isSaved = (number: number) => now.stores('shop', 'orders', number);
export const isUnshipped = (number: number) => [isSaved(number), not(hasParcel(number))];
export const isSkipped = (number: number) => [now.stores('shop', 'sent', number), not(hasParcel(number))];
export const hasExtra = run.counts('extra', { atLeast: 1 });
export const isAnyMissing = run.counts('missing', { atLeast: 1 });
export const losesMessage = run.has({ type: 'dropped', kind: 'ship' });

export const getLostLamp = (person: string) =>
  ({
    text: `${person} has paid, and gets no lamp`,
    status: 'violated',
    reaction: { person, mood: 'upset', says: 'I paid! Where is my lamp?' },
  }) as const;

export const extraLamps = CUSTOMERS.map(
  ({ name, number }) =>
    ({
      when: [run.has(shipping(number), { atLeast: 2 })],
      text: '{parcels} lamps were sent, {extra} too many',
      status: 'violated',
      reaction: { person: name, mood: 'annoyed', says: 'I ordered only one!' },
    }) as const,
);
