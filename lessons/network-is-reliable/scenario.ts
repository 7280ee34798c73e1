/** Six orders cross a link with 30% loss. The app retries, and Sam bakes duplicates. */

import { lose, message, ms, rule, type ScriptItem, type Variant } from '#/course/author';

export { default } from '#/protocols/orders/scenarios/network-is-reliable';

/** The default: 30% loss, the app retries until confirmed, and Sam doesn't deduplicate. */
export const noDeduplication: Variant = {};
export const deduplicated: Variant = { knobs: { deduplication: 'with the work' } };
export const sentOnce: Variant = { knobs: { sends: 'once' } };

const withOneWayLoss = (from: string, to: string): Variant => ({
  knobs: { lost: 0 },
  script: [{ at: 0, command: rule([{ from, to }], { loss: 0.3 }) }],
});
export const onlyOrdersLost = withOneWayLoss('app', 'kitchen');
export const onlyConfirmationsLost = withOneWayLoss('kitchen', 'app');

/** For the pictures, which need more orders to show a trend. */
export const twentyOrders: Variant = { seed: 28, params: { orders: 20 } };

/** One order and no loss. */
export const oneOrder: Variant = { knobs: { lost: 0 }, params: { orders: 1 } };
const loseConfirmation = (nth: number): ScriptItem =>
  lose(message('kitchen', 'app', 'confirmation', nth), 25 * ms);
export const oneConfirmationLost: Variant = { ...oneOrder, script: [loseConfirmation(1)] };
