/** Result sentences for the service scenarios. */

import type { View } from '#/sim';
import { getNodeState, getRoleNodes, getRoleStates, getRunParams, sumOverRole } from '../selectors';
import type { Summarizer } from '../summarizer';
import type { ClientState } from './client';
import type { ServiceParams } from './params';

/**
 * Counts the ended calls of all clients. A call that was rejected or blocked by a breaker fails without
 * waiting.
 */
function countEndedCalls(view: View) {
  const sum = (count: (client: ClientState) => number) => sumOverRole(view, 'client', count);
  const [answered, failed] = [sum((client) => client.answered), sum((client) => client.abandoned)];
  // Without retries, each rejection ends a call.
  const rejected = getRunParams<ServiceParams>(view).retries === 0 ? sum((client) => client.rejections) : 0;
  const failedFast = Math.min(failed, sum((client) => client.blockedByBreaker) + rejected);
  const endedCount = answered + failed;
  return {
    ...{ answered, failed },
    'failed at once': failedFast,
    'failed after a wait': failed - failedFast,
    share: endedCount === 0 ? 100 : Math.round((100 * answered) / endedCount),
  };
}

/** Reports how many calls were answered, and whether the others timed out or failed fast. */
export const servedSummarizer: Summarizer = {
  outcomes: {
    'nobody calls': { text: 'Nobody has called yet.', tone: 'plain' },
    'all served': { text: 'All {answered} calls were answered.', tone: 'good' },
    'down, wait': { text: 'The service is down. {failed after a wait} calls have timed out.', tone: 'bad' },
    'down, at once': { text: 'The service is down. {failed at once} calls failed at once.', tone: 'bad' },
    'some wait': { text: '{share} % of calls were answered. {failed after a wait} timed out.', tone: 'bad' },
    'some at once': {
      text: '{share} % answered. {failed at once} calls failed at once, {failed after a wait} timed out.',
      tone: 'bad',
    },
  },
  summarize({ view }) {
    const values = countEndedCalls(view);
    const isDown = getRoleNodes(view, 'service').some(({ status }) => status === 'crashed');
    const failureMode = values['failed at once'] > 0 ? 'at once' : 'wait';
    if (isDown) return { outcome: `down, ${failureMode}`, values };
    if (values.failed > 0) return { outcome: `some ${failureMode}`, values };
    return { outcome: values.answered > 0 ? 'all served' : 'nobody calls', values };
  },
};

const RECONNECTED_TEXT = '{phones} phones made {calls} calls. The last was back after {seconds} s.';

/** Reports how many requests and how much time a burst of reconnecting phones needed. */
export const reconnectSummarizer: Summarizer = {
  outcomes: {
    gathered: { text: '{phones} phones are about to call.', tone: 'waiting' },
    waiting: { text: '{back} of {phones} are connected again, after {calls} calls.', tone: 'waiting' },
    back: { text: RECONNECTED_TEXT, tone: 'good' },
    'back late': { text: RECONNECTED_TEXT, tone: 'bad' },
  },
  summarize({ view }) {
    const burst = getRoleStates<ClientState>(view, 'client').find((client) => client.burst)?.burst;
    if (burst === undefined)
      return { outcome: 'gathered', values: { phones: getRunParams<ServiceParams>(view).users } };
    const { size, pendingCalls, attempts, durationUs } = burst;
    const values = {
      phones: size,
      back: size - pendingCalls,
      calls: attempts,
      seconds: Math.round(durationUs / 100_000) / 10,
    };
    if (pendingCalls > 0) return { outcome: 'waiting', values };
    const { workUs, workers } = getRunParams<ServiceParams>(view);
    // The duration if no worker were ever idle.
    const minDurationUs = (size * workUs) / Math.max(1, workers);
    return { outcome: durationUs > 3 * minDurationUs ? 'back late' : 'back', values };
  },
};

/** Totals the calls of the heavy client, or of all other clients. */
function countCalls(view: View, isHeavy: boolean) {
  const states = view.nodes
    .filter(({ role, id }) => role === 'client' && (id === view.params.heavyClient) === isHeavy)
    .map(getNodeState<ClientState>);
  const sum = (count: (client: ClientState) => number) =>
    states.reduce((total, state) => total + (state ? count(state) : 0), 0);
  const [answered, failed] = [sum((client) => client.answered), sum((client) => client.abandoned)];
  return { called: sum((client) => client.callCount), failed, ended: answered + failed };
}

/**
 * Reports failed calls separately for orders, which are quick, and for reads of reviews, which need the slow
 * dependency.
 */
export const bulkheadSummarizer: Summarizer = {
  outcomes: {
    'nobody calls': { text: 'Nobody has ordered yet.', tone: 'plain' },
    'all served': { text: 'All {orders} orders and {reads} readers were served.', tone: 'good' },
    'readers fail': {
      text: 'All {orders} orders went through. {failedReads} readers failed.',
      tone: 'plain',
    },
    'orders fail': { text: '{failedOrders} of {orders} orders failed.', tone: 'bad' },
  },
  summarize({ view }) {
    const [orders, reads] = [countCalls(view, false), countCalls(view, true)];
    const values = {
      ...{
        orders: orders.called,
        failedOrders: orders.failed,
        reads: reads.called,
        failedReads: reads.failed,
      },
      workers: getRunParams<ServiceParams>(view).workers,
    };
    if (orders.ended + reads.ended === 0) return { outcome: 'nobody calls', values };
    if (orders.failed > 0) return { outcome: 'orders fail', values };
    return { outcome: reads.failed > 0 ? 'readers fail' : 'all served', values };
  },
};

/** Example: "288 calls, 301 requests: 280 answered, 4 given up; 3 answers too late". */
export function formatTotals(view: View): string {
  const sum = (count: (client: ClientState) => number) => sumOverRole(view, 'client', count);
  return `${sum((client) => client.callCount)} calls, ${sum((client) => client.attempts)} requests: ${sum((client) => client.answered)} answered, ${sum((client) => client.abandoned)} given up; ${sum((client) => client.lateReplies)} answers too late`;
}
