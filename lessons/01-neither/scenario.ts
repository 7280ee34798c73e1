/** A browser, a payment service with a ledger, one link, one call at a time. */

import { oneCharge } from '#/catalogue/rpc/systems/one-charge';
import {
  adapt,
  crash,
  duplicate,
  lose,
  message,
  ms,
  onItsWay,
  type ScriptItem,
  type World,
} from '#/course/author';

export default adapt(oneCharge, {
  name: 'neither',
  title: 'One charge, one link',
  summary:
    'A browser asks a payment service to charge 10, and waits 200 ms for a reply. The service writes each charge first, then sends a receipt. Each message takes 50 ms.',
  front: ['requests-lost', 'replies-lost', 'latency', 'timeout'],
  until: { type: 'completed' },
  opening: { atUs: 30 * ms },
  results: {
    asked: 'The browser has asked for a charge of {amount}.',
    'charged, answer on its way': 'The card is charged. A reply is on its way.',
    'charged, silence': 'The card is charged. The browser doesn’t know.',
    'charged and known': 'Charged once, and the browser has the receipt.',
    'not charged, unknown': 'Nothing was charged. The browser doesn’t know.',
    'charged, unknown': 'The card was charged. The browser doesn’t know.',
    'charged more than known': 'Charged {charges|time|times}. The browser thinks it was once.',
    declined: 'Declined. Nothing was charged, and the browser knows.',
  },
  explore: {
    maxLost: 2,
    maxDuplicated: 1,
    maxCrashes: 1,
    mayCrash: ['payment'],
    depth: 40,
    states: 200_000,
    params: { account: 'either', receipts: 'either' },
  },
});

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
