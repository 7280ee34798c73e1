/** The shop's server crashes after saving an order and before notifying the warehouse. */

import { crash, lose, message, ms, restart, type ScriptItem, type Variant } from '#/course/author';

export { default } from '#/protocols/checkout/scenarios/outbox';

/** The shop crashes between the two steps of the second order. */
export const savesFirst: Variant = {};
export const outbox: Variant = { knobs: { notification: 'outbox' } };

const shipMessage = (nth: number) => ({ from: 'shop', to: 'warehouse', kind: 'ship', nth });

const withoutDefaultCrash = (notifyMode: string, script: ScriptItem[] = []): Variant => ({
  knobs: { notification: notifyMode, down: 0 },
  script,
});

/** The shop crashes before its first write, so the order is lost and nothing is saved. */
export const crashBeforeSaving: Variant = {
  knobs: { down: 0 },
  script: [
    { at: 1000 * ms, command: crash('shop', { afterEffect: 0, on: 'order' }) },
    { at: 2000 * ms, command: restart('shop') },
  ],
};

export const faultFreeOutbox = withoutDefaultCrash('outbox');
export const messageLost = withoutDefaultCrash('outbox', [lose(shipMessage(1), 100 * ms)]);

export const messageLostNoOutbox = withoutDefaultCrash('after saving', messageLost.script as ScriptItem[]);

const loseReply = (nth: number) => lose(message('warehouse', 'shop', 'shipped', nth), 100 * ms);
export const answerLostOutbox = withoutDefaultCrash('outbox', [loseReply(1)]);

/** The shop restarts just when it would have resent the message had it stayed up. */
export const restartsInTime = withoutDefaultCrash('outbox', [
  { when: { type: 'sent', kind: 'ship' }, afterUs: 250 * ms, command: crash('shop') },
  { when: { type: 'sent', kind: 'ship' }, afterUs: 500 * ms, command: restart('shop') },
]);

/** A second lamp is ordered half a second after the first. */
export const twoOrders: Variant = {
  ...faultFreeOutbox,
  workload: [100_000, 600_000, 2_100_000, 2_700_000].map((at) => ({
    at,
    node: 'customers',
    op: { f: 'buy', value: 'lamp' },
  })),
};
