/** A consumer crashes in the middle of a batch, and another one takes over. */

import { crash, ms, pause, resume, type Variant } from '#/course/author';

export { default } from '#/protocols/consumer-group/scenarios/logs-and-consumers';

/** A commits after the batch, and crashes after seven of ten refunds. */
export const commitsLast: Variant = {};
export const commitsFirst: Variant = { knobs: { commit: 'before' } };
export const oneTransaction: Variant = { knobs: { commit: 'transaction' } };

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

export const pausedAfterSeven: Variant = {
  knobs: { down: 0 },
  script: [
    { when: { type: 'delivered', kind: 'written', nth: 7 }, afterUs: 5 * ms, command: pause('A') },
    { at: 8000 * ms, command: resume('A') },
  ],
};

/** A freezes after three refunds, and wakes up when B has paid the rest. */
export const pausedChecked: Variant = {
  knobs: { commit: 'conditional', down: 0 },
  script: [
    { at: 2000 * ms, command: pause('A') },
    { at: 10_500 * ms, command: resume('A') },
  ],
};
