/** The shop of the Live puzzles, and what they ask about its runs. */

import { adapt, keyMoment, ms, not, now, run } from '#/course/author';
import scenario from './scenario';

export const [ANN, BEN] = [1, 2];
export const CUSTOMERS = [
  { name: 'Ben', number: BEN },
  { name: 'Ann', number: ANN },
] as const;

const buyAt = (atMs: number) => ({
  at: atMs * ms,
  node: 'customers',
  op: { f: 'buy', value: 'lamp' },
});

export const liveShop = adapt(scenario, {
  scene: 'two-parcels',
  workload: [500, 1500].map(buyAt),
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
export const shopRestart = { type: 'restarted', node: 'shop' } as const;

export const hasOutbox = now.params({ notification: 'outbox' });
export const hasParcel = (number: number) => now.stores('warehouse', 'parcels', number);
export const isSaved = (number: number) => now.stores('shop', 'orders', number);
export const isUnshipped = (number: number) => [isSaved(number), not(hasParcel(number))];
export const isSkipped = (number: number) => [now.stores('shop', 'sent', number), not(hasParcel(number))];
export const hasExtra = run.counts('extra', { atLeast: 1 });
export const shipsTwice = (number: number) => run.has(shipping(number), { atLeast: 2 });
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
      when: [shipsTwice(number)],
      text: '{parcels} lamps were sent, {extra} too many',
      status: 'violated',
      reaction: { person: name, mood: 'annoyed', says: 'I ordered only one!' },
    }) as const,
);

export const crashesBetweenSteps = (name: string, number: number) =>
  keyMoment(
    { after: shopCrash },
    `${name}’s order is saved, but the shop crashes before “ship”.`,
    isSaved(number),
    run.has(telling(number), 0),
  );

export const losesOnlyShip = (name: string, number: number) =>
  keyMoment(
    { after: { type: 'dropped', kind: 'ship', message: number } },
    `${name}’s order is saved, but its only “ship” is lost.`,
    ...isUnshipped(number),
    not(hasOutbox),
  );

export const repeatsShip = (name: string, number: number) =>
  keyMoment(
    { after: { ...telling(number), nth: 2 } },
    `With no confirmation in time, the shop repeats ${name}’s “ship”.`,
    not(run.inOrder({ type: 'persisted', key: 'sent', contains: number }, { ...telling(number), nth: 2 })),
  );
