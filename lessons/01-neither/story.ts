/** The run of the story: the reply is lost, and nobody is told. */

import { compare, step, story } from '#/author';
import { firstReceiptLost, receiptLost, retryAfterLostReceipt, slowReply } from './worlds';

export default story(receiptLost, [
  step('The browser asks', { type: 'sent', kind: 'charge' }).says(
    'It starts a timer of 200 ms, the yellow ring. Until then it can only wait.',
  ),
  step('The service charges the card', { type: 'persisted', key: 'ledger' }).says(
    'The charge is written. That can’t be undone by anything that happens to the receipt.',
  ),
  step('The receipt is lost', { type: 'dropped', kind: 'receipt' }).says(
    'The service thinks it has answered. The browser is still waiting. Nobody gets an error message.',
  ),
  step('The browser gives up', { type: 'completed', seen: 'timeout' }).says(
    'In 200 ms the browser has learned nothing. The card was charged, and the browser doesn’t know.',
  ),
]);

export const twins = {
  retry: compare('No retry', firstReceiptLost, 'One retry', retryAfterLostReceipt).differs(
    'in the second run, the browser asks once more after its timeout',
  ),
};

export const figures = { slowReply };
