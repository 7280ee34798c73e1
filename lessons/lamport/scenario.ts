/** A food shop's servers and its door each write a log. Payment's clock is slow. */

import { invoke, lose, message, ms, type Variant } from '#/course/author';

export { default } from '#/protocols/logical-clocks/scenarios/lamport';

/** Payment's clock is 200 ms slow, and the log is sorted by wall-clock time. */
export const byClock: Variant = {};
export const byLamportTimestamp: Variant = { knobs: { sort: 'number' } };

const withUnlockAt = (at: number): Variant => ({
  ...byLamportTimestamp,
  script: [{ at, command: invoke('kitchen', 'notify', 'door') }],
});
/** The kitchen unlocks the door before it opens. */
export const unlocked: Variant = withUnlockAt(1_300_000);
export const unlockLost: Variant = {
  ...unlocked,
  script: [...(unlocked.script ?? []), lose(message('kitchen', 'door', 'notify'), 10 * ms)],
};

export const accurateClocks: Variant = { knobs: { 'payment-clock': 0 } };

/** The door opens, and there are no orders. */
export const doorOnly: Variant = {
  ...byLamportTimestamp,
  workload: [{ at: 1_600_000, node: 'door', op: { f: 'open', value: 'door' } }],
};
