/** Nora pays for a pizza. The service crashes between the charge and its key, and charges her retry too. */

import { crash, lose, message, ms, type ScriptItem, type Variant } from '#/course/author';

export { default } from '#/protocols/orders/scenarios/idempotency-keys';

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

export const atomicWrite = withScript('with the work', crashAndRestart(1));
export const receiptLost = withScript('with the work', loseReceipt);
export const requestLost = withScript('with the work', loseRequest);

export const keyFirst = withScript('before the work');
export const keyFirstCrash = withScript('before the work', crashAndRestart(0));
export const keyFirstLaterCrash = withScript('before the work', crashAndRestart(1));
export const keyFirstRequestLost = withScript('before the work', loseRequest);
