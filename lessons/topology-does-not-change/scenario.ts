/**
 * The kitchen moves at 8 s, while the phones still cache its old address. A hairdresser takes over that
 * address.
 */

import { bothWays, ms, rule, second, type Variant } from '#/course/author';

export { default } from '#/protocols/orders/scenarios/topology-does-not-change';

/** Phones cache an address for 10 s, and the old kitchen closes immediately. */
export const moved: Variant = {};

export const lookupAfterError: Variant = { knobs: { 'repeat-lookup': true } };

/** The phones start at random times. */
export const randomStart: Variant = {
  params: { initialDelayUs: 0, staggerUs: 0, spreadUs: 7_900_000 },
};

export const lookupAfterErrorWithDrain: Variant = {
  knobs: { ...lookupAfterError.knobs, 'grace-period': 12 },
};

export const lookupAfterErrorWithLongTtl: Variant = {
  knobs: { ...lookupAfterError.knobs, 'address-ttl': 20 },
};

export const moveAt = (at: number) => [
  { at, node: 'old', op: { f: 'move out' } },
  { at, node: 'book', op: { f: 'move' } },
];

const slowLinks = bothWays('nora', 'book', 'old', 'new');

/** The first order causes the only lookup before the move. The others follow its answer. */
const norasOrders = [10, ...Array.from({ length: 10 }, (_, i) => 4000 + 500 * i)].map((atMs) => ({
  at: atMs * ms,
  node: 'nora',
  op: { f: 'order', value: 1 },
}));

/** Messages take 1.8 s. Sam moves just after the book has answered, and Elm St stays open for 7 s. */
export const moveOnSlowLinks = (ttlSeconds: number): Variant => ({
  knobs: { 'address-ttl': ttlSeconds, 'grace-period': 7 },
  params: { orders: 0, timeoutUs: 10 * second },
  script: [{ at: 0, command: rule(slowLinks, { latency: { profile: 'constant', us: 1800 * ms } }) }],
  workload: [...norasOrders, ...moveAt(1820 * ms)],
});
