/** Compares an order's timeout with what became of its messages. */

import { describeLoss, type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { EntryOf, Micros } from '#/engine/sim';
import { formatDuration } from '#/engine/text';

export interface Order {
  readonly invoked: EntryOf<'invoked'>;
  readonly app: string;
  timeoutUs: Micros;
  request?: LoggedMessage;
  /** Sam sends it when he bakes the pizza. */
  answer?: LoggedMessage;
  /** When Sam crashed while he paused over this order. */
  crashUs?: Micros;
  hasTimedOut: boolean;
  /** The answer that made this order's timeout much longer, although it was quicker than the average. */
  quickAnswer?: { readonly tookUs: Micros; readonly previousTimeoutUs: Micros };
}

/** Returns how long the answer took, or null if none has come. */
export const getRoundTripUs = ({ invoked, answer }: Order): Micros | null =>
  answer?.end?.type === 'delivered' ? answer.end.at - invoked.at : null;

/** Like `formatDuration`, but exact enough to compare an answer with its timeout. */
export const formatWait = (us: Micros): string => `${Math.round(us / 1000)} ms`;

function describeFailure({ request, answer, crashUs }: Order): string {
  if (crashUs !== undefined) return 'Sam crashed during his pause';
  const loss = describeLoss(answer ?? request);
  return loss ? `${answer ? 'His “OK”' : 'The order'} ${loss}` : 'The order found Sam down';
}

function describeOrder(order: Order): string {
  const { app, timeoutUs, request, answer, hasTimedOut, quickAnswer } = order;
  const timeout = formatWait(timeoutUs);
  if (!answer)
    return `${describeFailure(order)}, so no pizza was baked. The ${app} gave up after ${timeout}.`;
  const alarm = `The ${app} gave up after ${timeout}, but Sam baked the pizza.`;
  const roundTripUs = getRoundTripUs(order);
  if (roundTripUs === null) return `${alarm} ${describeFailure(order)}.`;
  const pauseUs = answer.sent.at - Number(request?.end?.at);
  const took = `took ${formatWait(roundTripUs)}${pauseUs > 0 ? `, with a pause of ${formatDuration(pauseUs)}` : ''}`;
  if (hasTimedOut) return `${alarm} His “OK” ${took}.`;
  const success = `Sam’s “OK” ${took}. This order’s timeout was ${timeout}.`;
  if (!quickAnswer) return success;
  return `${success} An answer of only ${formatWait(quickAnswer.tookUs)} had just raised it from ${formatWait(quickAnswer.previousTimeoutUs)}.`;
}

/** Explains an order whose messages have all ended. */
export function explainOrder(order: Order): Explanation {
  const { invoked, app, timeoutUs, request, answer, crashUs, hasTimedOut } = order;
  const deadline = { node: app, at: invoked.at + timeoutUs };
  const marks: Explanation['marks'][number][] = [
    hasTimedOut
      ? { ...deadline, label: '“Order failed”', tone: answer ? 'harm' : 'waiting' }
      : { ...deadline, label: 'timeout', tone: 'plain' },
  ];
  if (answer) marks.push({ node: 'kitchen', at: answer.sent.at, label: 'bakes', tone: 'stored' });
  if (crashUs !== undefined) marks.push({ node: 'kitchen', at: crashUs, label: 'crash', tone: 'fault' });
  return { text: describeOrder(order), entries: listEntries([request, answer]), marks };
}
