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

export const messageLost = withoutDefaultCrash('outbox', [lose(shipMessage(1), 100 * ms)]);

export const messageLostNoOutbox = withoutDefaultCrash('after saving', messageLost.script as ScriptItem[]);

const loseReply = (nth: number) => lose(message('warehouse', 'shop', 'shipped', nth), 100 * ms);
export const answerLostOutbox = withoutDefaultCrash('outbox', [loseReply(1)]);
export const outboxWithBensAnswerLost: Variant = { ...outbox, script: [loseReply(2)] };

/** Only Ann orders, so that every lost message is hers. */
export const messageAndAnswersLost: Variant = {
  ...withoutDefaultCrash('outbox', [lose(shipMessage(1), 100 * ms), loseReply(1), loseReply(2)]),
  workload: [{ at: 100 * ms, node: 'customers', op: { f: 'buy', value: 'lamp' } }],
};

/** Ben orders 1.2 s after Ann, so the fourth message to the warehouse is his. */
export const withAnnsLosses = (count: number): Variant => ({
  knobs: { notification: 'outbox', down: 0, deduplicates: true },
  params: { remembersOnlyHighest: true },
  workload: [100, 1300].map((atMs) => ({
    at: atMs * ms,
    node: 'customers',
    op: { f: 'buy', value: 'lamp' },
  })),
  script: [1, 2, 3, 5, 6, 7, 8, 9].slice(0, count).map((nth) => lose(shipMessage(nth), 100 * ms)),
});
