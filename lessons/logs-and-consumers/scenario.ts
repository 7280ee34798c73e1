/** A consumer crashes in the middle of a batch, and another one takes over. */

import { ms, pause, resume, type ScriptItem, type Variant } from '#/course/author';

export { default } from '#/protocols/consumer-group/scenarios/logs-and-consumers';

/** A commits after the batch, and crashes after seven of ten refunds. */
export const commitsLast: Variant = {};
export const commitsFirst: Variant = { knobs: { commit: 'before' } };
export const oneTransaction: Variant = { knobs: { commit: 'transaction' } };

const withoutCrash = (script: ScriptItem[], commit = 'after'): Variant => ({
  knobs: { commit, down: 0 },
  script,
});

/** A freezes after three refunds, and wakes up when B has paid the rest. */
const longPause = [
  { at: 2000 * ms, command: pause('A') },
  { at: 10_500 * ms, command: resume('A') },
];
export const pausedUnchecked = withoutCrash(longPause, 'transaction');
export const pausedChecked = withoutCrash(longPause, 'conditional');
