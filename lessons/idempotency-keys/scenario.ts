/** Nora pays for a pizza. The service crashes between the charge and its key, and charges her retry too. */

import {
  bothWays,
  crash,
  invoke,
  latency,
  lose,
  message,
  ms,
  range,
  restart,
  type ScriptItem,
  slider,
  type Variant,
} from '#/course/author';
import scenario from '#/protocols/orders/scenarios/idempotency-keys';

export default scenario;

const travelTime = slider(
  'travel-time',
  'Link delay',
  latency(bothWays('phone', 'till')),
  range(50, 250, 25, 'ms'),
  { default: 50 },
);

/** For the opening. It has no scripted restart, so that a crash lasts. */
export const liveScenario = {
  ...scenario,
  script: (scenario.script ?? []).filter((item) => !('when' in item)),
  knobs: [...scenario.knobs, travelTime],
  playbackUsPerSecond: 66 * ms,
};

/** Replaces the scenario's own crash with this script. */
export const withScript = (keyTiming: string, script: readonly ScriptItem[] = []): Variant => ({
  knobs: { 'saves-key': keyTiming, crashes: false },
  script,
});

/** The service crashes after this many writes and messages of a handler, and is back before the retry. */
export const crashAndRestart = (afterEffect: number, on = 'bake 1'): ScriptItem[] => [
  { at: 5 * ms, command: crash('till', { afterEffect, on }) },
];

const request = message('phone', 'till', 'order');
const loseRequest = [lose(request, 25 * ms)];
const loseReceipt = [lose(message('till', 'phone', 'confirmation'), 25 * ms)];

export const crashBetween: Variant = {};

export const atomicWrite: Variant = { knobs: { 'saves-key': 'with the work' } };
export const receiptLost = withScript('with the work', loseReceipt);
export const requestLost = withScript('with the work', loseRequest);

export const keyFirstCrash = withScript('before the work', crashAndRestart(0));

export const noKeysNoReceipts: Variant = { knobs: { 'saves-key': 'never', 'no-receipts': 1 } };

/** When her phone gives up, Nora presses Pay once more, which makes a new key. */
export const pressAgain: ScriptItem = {
  when: { type: 'completed', observation: 'timeout' },
  afterUs: 30 * ms,
  command: invoke('phone', 'pay again', 10),
};

const PURCHASE_INTERVAL_US = 700 * ms;

/** No receipt arrives, so Nora's phone sends each payment twice. */
const buyPizzas = (count: number, script: readonly ScriptItem[] = []): Variant => ({
  knobs: { 'saves-key': 'with the work', crashes: false, retries: 1 },
  script: [
    ...Array.from({ length: 2 * count }, (_, i) =>
      lose(message('till', 'phone', 'confirmation', i + 1), 25 * ms),
    ),
    ...script,
  ],
  workload: Array.from({ length: count }, (_, i) => ({
    at: 10 * ms + i * PURCHASE_INTERVAL_US,
    node: 'phone',
    op: { f: 'pay', value: 10 },
  })),
});

/** The phone loses its counter, so its next purchase gets key 1. */
const reinstallAfter = (purchases: number): ScriptItem[] => [
  { at: purchases * PURCHASE_INTERVAL_US - 50 * ms, command: crash('phone', { disk: 'lost' }) },
  { at: purchases * PURCHASE_INTERVAL_US - 20 * ms, command: restart('phone') },
];

export const twoPurchases = buyPizzas(2);
export const reusesKey = buyPizzas(2, reinstallAfter(1));
export const reusesOlderKey = buyPizzas(3, reinstallAfter(2));
export const reusesUnsavedKey: Variant = {
  ...reusesKey,
  knobs: { ...reusesKey.knobs, 'saves-key': 'never' },
};

/** Nothing fails, and the phone retries once, after 250 ms. */
export const withChargeTime = (chargeMs: number): Variant => ({
  knobs: { crashes: false, retries: 1 },
  params: { timeoutUs: 250 * ms, workUs: chargeMs * ms },
});
