/** The timed worlds the lesson speaks of, each the scenario and one thing more. */

import { crash, duplicate, lose, message, ms, onItsWay } from '#/author';
import type { ScriptItem, World } from '#/scenarios';

const halfway = 25 * ms;
const request = (nth = 1) => message('browser', 'payment', 'charge', nth);
const loseRequest = (nth = 1): ScriptItem => lose(request(nth), halfway);
const loseReceipt = (nth = 1): ScriptItem => lose(message('payment', 'browser', 'receipt', nth), halfway);
const copyRequest: ScriptItem = onItsWay(duplicate(request()), halfway);
const crashes = (afterEffect: number): ScriptItem => ({
  at: 5 * ms,
  command: crash('payment', { afterEffect, on: 'charge' }),
});

export const calm: World = {};
export const requestLost: World = { script: [loseRequest()] };
/** As the sliders do it. */
export const receiptLost: World = { knobs: { 'replies-lost': 100 } };
/** The first one only: a second gets through. */
export const firstReceiptLost: World = { script: [loseReceipt()] };
export const requestCopied: World = { script: [copyRequest] };
export const copiedAndUnheard: World = { script: [copyRequest, loseReceipt(1), loseReceipt(2)] };
export const declined: World = { knobs: { account: 'empty' } };
export const printerFails: World = { knobs: { receipts: 'fail' } };
export const copiedAndPrinterFails: World = { knobs: { receipts: 'fail' }, script: [copyRequest] };
export const crashBeforeWrite: World = { script: [crashes(0)] };
export const crashAfterWrite: World = { script: [crashes(1)] };
export const slowReply: World = { knobs: { latency: 150 } };
export const patientButLost: World = { knobs: { timeout: 1000 }, script: [loseReceipt()] };

export const retryAfterLostRequest: World = { knobs: { retries: 1 }, script: [loseRequest()] };
export const retryAfterLostReceipt: World = { knobs: { retries: 1 }, script: [loseReceipt()] };
export const bothRequestsLost: World = { knobs: { retries: 1 }, script: [loseRequest(1), loseRequest(2)] };
