/** Six orders cross a link with 30% loss. The app retries, and Sam bakes duplicates. */

import {
  bothWays,
  cut,
  heal,
  latency,
  lose,
  message,
  ms,
  range,
  type ScriptItem,
  slider,
  type Variant,
} from '#/course/author';
import scenario from '#/protocols/orders/scenarios/network-is-reliable';

export default scenario;

const travelTime = slider(
  'travel-time',
  'Network delay',
  latency(bothWays('app', 'kitchen')),
  range(50, 120, 10, 'ms'),
  { default: 50 },
);

/** Calls a confirmation what the stage calls it. */
export const puzzleScenario = { ...scenario, kinds: { confirmation: { noun: '“OK”' } } };

/** For the opening. An order, its timeout and one repeat all end before the next order leaves. */
export const liveScenario = {
  ...puzzleScenario,
  params: { ...scenario.params, orders: 4, intervalUs: 260 * ms },
  playbackUsPerSecond: 80 * ms,
  knobs: [...scenario.knobs, travelTime],
};

/** The default: 30% loss, the app retries until confirmed, and Sam doesn't deduplicate. */
export const noDeduplication: Variant = {};
export const deduplicated: Variant = { knobs: { deduplication: 'with the work' } };
export const sentOnce: Variant = { knobs: { sends: 'once' } };

/** For the pictures, which need more orders to show a trend. */
export const twentyOrders: Variant = { seed: 28, params: { orders: 20 } };

const loseOrder = (nth: number) => lose(message('app', 'kitchen', 'order', nth), 25 * ms);
const loseConfirmation = (nth: number) => lose(message('kitchen', 'app', 'confirmation', nth), 25 * ms);
/** Replaces the random losses with these. */
const withLosses = (orders: number, ...script: ScriptItem[]): Variant => ({
  knobs: { lost: 0 },
  params: { orders },
  script,
});

export const oneConfirmationLost = withLosses(1, loseConfirmation(1));
export const mostlyOrdersLost = withLosses(6, loseOrder(2), loseOrder(3), loseConfirmation(6));
export const mostlyConfirmationsLost = withLosses(6, loseOrder(2), loseConfirmation(1), loseConfirmation(2));
export const onlyOrdersLost = withLosses(6, ...[2, 3, 4].map(loseOrder));
export const onlyConfirmationsLost = withLosses(6, ...[1, 2, 3].map(loseConfirmation));
export const sentFourTimes = withLosses(1, loseOrder(1), loseConfirmation(1), loseConfirmation(2));

/** One order is sent at 0, 120, 240 and 360 ms at most. The link is down from the start. */
export const withOutage = (outageMs: number): Variant => ({
  knobs: { lost: 0, deduplication: 'with the work' },
  params: { orders: 1, initialDelayUs: 1, sends: 'with retries', retries: 3, timeoutUs: 120 * ms },
  script: [
    { at: 0, command: cut(bothWays('app', 'kitchen')) },
    { at: outageMs * ms, command: heal(bothWays('app', 'kitchen')) },
  ],
});
