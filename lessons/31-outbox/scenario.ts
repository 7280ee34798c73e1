/** The world of lesson 31: the shop's server crashes after it has saved an order, and before it has told the warehouse. */

import lampShop from '#/catalogue/checkout/scenarios/lamp-shop';
import { adapt, crash, lose, message, ms, restart, type ScriptItem, type World } from '#/course/author';

export default adapt(lampShop, { name: 'outbox' });

/** The shop crashes during the second order, between its two steps. */
export const savesFirst: World = {};
export const tellsFirst: World = { knobs: { tells: 'before saving' } };
export const outbox: World = { knobs: { tells: 'outbox' } };

const ships = (nth: number) => ({ from: 'shop', to: 'warehouse', kind: 'ship', nth });

/** The shop is down for a second, from so long after it has sent its first message to the warehouse. */
const crashAfterSending = (afterUs: number): ScriptItem[] => [
  { when: { type: 'sent', kind: 'ship' }, afterUs, command: crash('shop') },
  { when: { type: 'sent', kind: 'ship' }, afterUs: afterUs + 1_000_000, command: restart('shop') },
];

const calm = (tells: string, script: ScriptItem[] = []): World => ({ knobs: { tells, down: 0 }, script });

/** Before anything has arrived: the order is lost with the customer's patience, and nothing was saved. */
export const crashBeforeSaving: World = {
  knobs: { down: 0 },
  script: [
    { at: 2500 * ms, command: crash('shop', { afterEffect: 0, on: 'order' }) },
    { at: 3500 * ms, command: restart('shop') },
  ],
};

export const quietOutbox = calm('outbox');
export const crashBeforeNoting = calm('outbox', crashAfterSending(60_000));
export const crashAfterNoting = calm('outbox', crashAfterSending(120_000));
export const messageLost = calm('outbox', [lose(ships(1), 25 * ms)]);

export const lostForGood = calm('after saving', messageLost.script as ScriptItem[]);

const answerLost: ScriptItem[] = [lose(message('warehouse', 'shop', 'shipped'), 25 * ms)];
export const answerLostOutbox = calm('outbox', answerLost);

/** Back at the moment at which a shop that was up all the time would send the message again. */
export const backInTime = calm('outbox', [
  { when: { type: 'sent', kind: 'ship' }, afterUs: 60 * ms, command: crash('shop') },
  { when: { type: 'sent', kind: 'ship' }, afterUs: 500 * ms, command: restart('shop') },
]);

/** Ann buys a second lamp half a second later. */
export const twoOrders: World = {
  ...quietOutbox,
  workload: [500_000, 1_000_000, 2_500_000, 4_500_000, 6_500_000].map((at) => ({
    at,
    node: 'customers',
    op: { f: 'buy', value: 'lamp' },
  })),
};

export const design = (tells: string, recognises: boolean): World => ({ knobs: { tells, recognises } });
