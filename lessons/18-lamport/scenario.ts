/** A pizza shop's servers and its door each write a log, and Payment's clock is slow. */

import pizzaLogs from '#/catalogue/logical-clocks/scenarios/pizza-logs';
import { adapt, invoke, lose, message, ms, type World } from '#/course/author';

export default adapt(pizzaLogs, { name: 'lamport' });

/** Payment's clock is 200 ms slow, and the log is sorted by clock. */
export const byClock: World = {};
export const byNumber: World = { knobs: { sort: 'number' } };

const unlocksAt = (at: number): World => ({
  ...byNumber,
  script: [{ at, command: invoke('kitchen', 'tell', 'door') }],
});
/** The kitchen unlocks the door before it opens, or too late for that. */
export const unlocked: World = unlocksAt(1_300_000);
export const unlockedTooLate: World = unlocksAt(1_590_000);
export const unlockLost: World = {
  ...unlocked,
  script: [...(unlocked.script ?? []), lose(message('kitchen', 'door', 'tell'), 10 * ms)],
};

const opens = (at: number) => ({ at, node: 'door', op: { f: 'open', value: 'door' } });
const order = (at: number, pizza: string) => ({ at, node: 'shop', op: { f: 'order', value: pizza } });

/** The door has opened three times before. */
export const busyDoor: World = {
  ...byNumber,
  workload: [
    ...[700_000, 900_000].map(opens),
    order(600_000, 'pizza 1'),
    order(1_100_000, 'pizza 2'),
    ...[1_300_000, 1_600_000].map(opens),
  ],
};
/** The door opens, and nobody orders anything. */
export const onlyTheDoor: World = { ...byNumber, workload: [opens(1_600_000)] };
/** Pizza 2 is ordered before pizza 1 has got as far as the oven. */
export const ordersTogether: World = {
  ...byNumber,
  workload: [order(600_000, 'pizza 1'), order(620_000, 'pizza 2'), opens(1_600_000)],
};
/** The door opens when everything else is long over. */
export const opensLater: World = {
  ...byNumber,
  workload: [order(600_000, 'pizza 1'), order(1_100_000, 'pizza 2'), opens(2_500_000)],
};
export const doorClockAhead: World = {
  ...byNumber,
  script: [{ at: 0, command: { verb: 'clock', node: 'door', offsetUs: 1_000_000 } }],
};
export const withDelay = (latency: number, clock = -200): World => ({
  knobs: { latency, 'payment-clock': clock },
});
