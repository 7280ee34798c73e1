/** A browser calls a payment service with a ledger over one link, one call at a time. */

import {
  crash,
  duplicate,
  inFlight,
  lose,
  message,
  ms,
  type ScriptItem,
  set,
  type Variant,
} from '#/course/author';
import scenario from '#/protocols/rpc/scenarios/neither';

export default scenario;

/** For the puzzles. */
export const compactScenario = {
  ...scenario,
  scene: 'compact-charge',
  playbackUsPerSecond: 45 * ms,
  faultDefaults: { atUs: 30 * ms, downtimeUs: 100 * ms, delayUs: 100 * ms },
};

const HALFWAY_US = 25 * ms;
const request = (nth = 1) => message('browser', 'payment', 'charge', nth);
const loseRequest = (nth = 1): ScriptItem => lose(request(nth), HALFWAY_US);
const receipt = (nth = 1) => message('payment', 'browser', 'receipt', nth);
const loseReceipt = (nth = 1): ScriptItem => lose(receipt(nth), HALFWAY_US);
const duplicateRequest: ScriptItem = inFlight(duplicate(request()), HALFWAY_US);
const crashPayment = (afterEffect: number): ScriptItem => ({
  at: 5 * ms,
  command: crash('payment', { afterEffect, on: 'charge' }),
});

/** Turns off the default loss of every reply. */
const withReplies = (knobs: Variant['knobs'], ...script: ScriptItem[]): Variant => ({
  knobs: { 'replies-lost': 0, ...knobs },
  ...(script.length > 0 && { script }),
});

/** The default: every reply is lost. */
export const receiptLost: Variant = {};
export const requestLost = withReplies({}, loseRequest());
/** Loses only the first receipt, halfway. */
export const firstReceiptLost = withReplies({}, loseReceipt());
export const duplicatedAndReceiptsLost: Variant = { script: [duplicateRequest] };
export const nothingArrives: Variant = { script: [loseRequest()] };
export const declined = withReplies({ account: 'empty' });
export const declinedAndReplyLost: Variant = { knobs: { account: 'empty' } };
export const crashBeforeWrite = withReplies({}, crashPayment(0));
export const crashAfterWrite = withReplies({}, crashPayment(1));
export const slowReply = withReplies({ latency: 150 });
export const slowReceiptLost = withReplies({ latency: 150 }, lose(receipt(), 75 * ms));

export const retryAfterLostRequest = withReplies({ retries: 1 }, loseRequest());
export const retryAfterLostReceipt = withReplies({ retries: 1 }, loseReceipt());
export const requestAndReceiptsLost = withReplies(
  { retries: 3 },
  loseRequest(),
  loseReceipt(1),
  loseReceipt(2),
);
export const bothRequestsLost = withReplies({ retries: 1 }, loseRequest(1), loseRequest(2));

/** The request takes longer than the browser's timeout. */
const withSlowRequest = (retries: number, ...script: ScriptItem[]) =>
  withReplies({ latency: 300, retries }, ...script);
export const slowRequest = withSlowRequest(0);
export const slowRequestRetried = withSlowRequest(1);
export const slowRequestRetriedTwice = withSlowRequest(2);
export const slowRequestLost = withSlowRequest(0, lose(request(), 250 * ms));

/** Three payments: the first gets a receipt, the second is declined, and the third gets no reply. */
export const threeEndings: Variant = {
  ...withReplies({}, { at: 150 * ms, command: set('account', 'empty') }, loseRequest(3)),
  workload: [10, 210, 410].map((at) => ({ at: at * ms, node: 'browser', op: { f: 'charge', value: 10 } })),
};

/** Nothing is lost. After 330 ms without a receipt, the browser asks once more. */
export const retryWithLatency = (latency: number) => withReplies({ latency, timeout: 330, retries: 1 });
