/** A consumer crashes in the middle of a batch, and another one takes over. */

import { crash, ms, pause, resume, second, type Variant } from '#/course/author';
import scenario from '#/protocols/consumer-group/scenarios/logs-and-consumers';

export default scenario;

/** Long enough for `shortLog`, also with a takeover. */
export const timedScenario = { ...scenario, stop: { atUs: 9 * second } };

/** The system of the puzzles: three refunds, and no fault. */
export const shortLog: Variant = {
  knobs: { down: 0, timeout: 3 },
  workload: [{ at: 100 * ms, node: 'broker', op: { f: 'publish', value: 3 } }],
};

/** Counts payments, because their times depend on the batch size. */
const crashAfter = (paid: number, batch: number, commit: string): Variant => ({
  knobs: { batch, commit, down: 0 },
  script: [{ when: { type: 'delivered', kind: 'written', nth: paid }, afterUs: 5 * ms, command: crash('A') }],
});
export const smallBatches = crashAfter(7, 4, 'after');
export const smallBatchesCommitFirst = crashAfter(7, 4, 'before');
export const oneBatch = crashAfter(7, 10, 'after');
export const oneBatchCommitFirst = crashAfter(7, 10, 'before');
export const earlyCrash = crashAfter(4, 3, 'after');

/** A freezes after three refunds, and wakes up when B has paid the rest. */
export const pausedChecked: Variant = {
  knobs: { commit: 'conditional', down: 0 },
  script: [
    { at: 2000 * ms, command: pause('A') },
    { at: 10_500 * ms, command: resume('A') },
  ],
};

export const withBatchSize = (batch: number): Variant => ({ knobs: { batch, down: 0, timeout: 3 } });
