/** The specs of the service scenarios. Counts and shares leave out the calls that are still waiting. */

import { findFault } from '#/engine/contracts/find-fault';
import { describeFault, formatCauses, rankCauses } from '#/engine/contracts/rank-causes';
import { getNodeState, getRoleNodes, getRoleStates, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, type RunSnapshot, type Spec } from '#/engine/contracts/spec';
import { selectCompartment } from '#/engine/policies/bulkhead';
import type { RequestRecord, View } from '#/engine/sim';
import { capitalize, formatCount, formatDuration, formatNumber } from '#/engine/text';
import { second } from '#/engine/units';
import { BURST_ATTEMPT_EFFECT, type ClientState } from './client';
import type { ServiceParams } from './params';
import { getJobs, getPoolPolicy, type ServerState } from './server';
import {
  countMissedCalls,
  defineTrafficSpec,
  describeAbsence,
  findOverload,
  getLatestFailures,
  getMaxCallDurationUs,
  measureActiveFaults,
  type ServiceFailure,
  toPercent,
} from './traffic-spec';

/** Each call of a `reconnect` operation is recorded as a request. */
const ignoredOps = ['reconnect'];

const defineRequests = (noun: Spec['requests']['noun']): Spec['requests'] => ({
  noun,
  ignoredOps,
  getDeadlineUs(values) {
    const params = values as unknown as ServiceParams;
    return getMaxCallDurationUs(params.timeoutUs, params.retries, params);
  },
});

const findServiceOverload = (run: RunSnapshot) =>
  findOverload(
    run,
    getRoleNodes(run.view, 'service').flatMap((node) =>
      Object.values(getNodeState<ServerState>(node)?.pools ?? {}).map(({ queue }) => ({ node, jobs: queue })),
    ),
  );

/** Uses only the general sentences. */
export const callsSpec = defineTrafficSpec({
  requests: defineRequests(['call', 'calls']),
  measure: (run) => ({ text: null, serviceFailure: findServiceOverload(run) }),
});

/** An error that comes this soon is not noticed as a wait. */
const IMMEDIATE_US = 40_000;

/** Counts the customers who saw an error, by whether they had to wait for it, and adds up their waits. */
export function countErrors(requests: readonly RequestRecord[]) {
  // The shop shows an error after a timeout too, but not if it crashes.
  const errors = requests.filter(({ observation }) => ['error', 'timeout'].includes(observation?.as ?? ''));
  const atOnce = errors.filter(
    ({ startedAt, endedAt }) => Number(endedAt) - startedAt <= IMMEDIATE_US,
  ).length;
  const waitedUs = errors.reduce((sum, { startedAt, endedAt }) => sum + Number(endedAt) - startedAt, 0);
  return { atOnce, afterWait: errors.length - atOnce, waitedUs };
}

/** Counts the customers who came while the shop was down, or whose payment its crash interrupted. */
export function countUnserved({ shortfall, unstarted }: RunSnapshot): number {
  const { atOnce, afterWait } = countErrors(shortfall);
  return unstarted + shortfall.length - atOnce - afterWait;
}

/** Returns the most calls in a row that were sent, and timed out. */
function countTimeoutsInARow(requests: readonly RequestRecord[]): number {
  let [most, current] = [0, 0];
  for (const { observation } of requests) {
    current = observation?.as === 'timeout' ? current + 1 : 0;
    most = Math.max(most, current);
  }
  return most;
}

function describePayments(answered: number, ended: number, atOnce: number, afterWait: number): string {
  if (ended === 0) return 'Nobody has a receipt yet.';
  if (answered === ended)
    return `${ended === 1 ? '1 customer' : `All ${formatNumber(ended)} customers`} got a receipt.`;
  const share = answered === 0 ? 'Nobody got a receipt.' : `${toPercent(answered, ended)} % got a receipt.`;
  const errors = atOnce + afterWait;
  const unserved = ended - answered - errors;
  if (errors > 0 && unserved > 0)
    return `${share} ${formatNumber(errors)} saw an error, ${formatNumber(unserved)} got no answer.`;
  if (atOnce > 0 && afterWait > 0)
    return `${share} ${formatCount(atOnce, 'error')} at once, ${formatNumber(afterWait)} after a wait.`;
  if (atOnce > 0) return `${share} ${formatCount(atOnce, 'customer')} saw an error at once.`;
  if (afterWait > 0) return `${share} ${formatCount(afterWait, 'customer')} waited for an error.`;
  return `${share} ${formatCount(unserved, 'customer')} got no answer.`;
}

const BREAKER_TEXTS = {
  closed: 'The breaker is closed: calls go to payments.',
  open: 'The breaker is open: calls fail at once, without a wait.',
  'half-open': 'The breaker is half-open: one probe tests payments.',
} as const;

/** Enough calls that the sentence about them stays the same on a lossy link. */
const RECENT_CALLS = 10;

/** Says what is happening now. It has no counts, so that it stays long enough to be read. */
function describeCurrentPayments({ view, requests }: RunSnapshot): string | null {
  const [shop] = getRoleStates<ClientState>(view, 'client');
  if (getRoleNodes(view, 'client').some(({ status }) => status !== 'running'))
    return 'The shop isn’t running, so nobody can pay.';
  if (shop && getRunParams<ServiceParams>(view).breaker) return BREAKER_TEXTS[shop.breaker.mode];
  const recent = requests
    .filter(({ endedAt }) => endedAt !== null)
    .sort((a, b) => Number(a.endedAt) - Number(b.endedAt))
    .slice(-RECENT_CALLS);
  if (recent.length === 0) return null;
  if (recent.every(({ outcome }) => outcome === 'ok')) return 'The latest customers could all pay.';
  return recent.every(({ observation }) => observation?.as === 'timeout')
    ? 'No reply comes in time, so customers wait for an error.'
    : 'Some of the latest payments have failed.';
}

function findTimeoutCause(run: RunSnapshot, call: RequestRecord): string {
  const fault = findFault(run, ['shop', 'payments'], call);
  if (fault && fault.kind !== 'delay') return describeFault(run, fault);
  const hasLateReplies = getRoleStates<ClientState>(run.view, 'client')[0]?.lateReplies !== 0;
  if (
    !fault &&
    !hasLateReplies &&
    run.commands.some(({ verb }) => verb === 'drop') &&
    run.view.links.every(({ rules }) => rules.loss === 0)
  )
    return 'a message was dropped';
  const isTooSlow = fault && 2 * fault.delayUs >= getRunParams<ServiceParams>(run.view).timeoutUs;
  return !isTooSlow && run.view.links.some(({ rules }) => rules.loss > 0)
    ? 'the link Shop–Payments loses messages'
    : 'replies came after the timeout';
}

function explainPayments(run: RunSnapshot): string | null {
  const { view, shortfall } = run;
  const timeouts = shortfall.filter(({ observation }) => observation?.as === 'timeout');
  const [cause, otherCause] = rankCauses(timeouts.map((call) => findTimeoutCause(run, call)));
  const shopFault = findFault(run, ['shop']);
  if (shopFault && countUnserved(run) > 0) {
    const outage = describeFault(run, shopFault);
    return cause ? formatCauses(cause, outage) : `${outage}, and every payment goes through it.`;
  }
  if (cause && otherCause) return formatCauses(cause, otherCause);
  // A call that the breaker stops ends when it starts.
  const stopped = shortfall.filter(
    ({ outcome, startedAt, endedAt }) => outcome === 'failed' && endedAt === startedAt,
  );
  const restartedAt = run.outages.findLast(({ node }) => node === 'payments')?.to ?? Infinity;
  const late = stopped.filter(({ startedAt }) => startedAt > restartedAt).length;
  if (cause && late > 0)
    return `${capitalize(cause)}. The breaker stopped ${formatCount(stopped.length, 'call')}, ${late} after the restart.`;
  if (stopped.length > 0)
    return `${capitalize(cause ?? 'too many calls failed')}, so the breaker stopped ${formatCount(stopped.length, 'call')}.`;
  if (!cause) return null;
  const { breaker } = getRunParams<ServiceParams>(view);
  return `${capitalize(cause)}, and ${breaker ? 'the breaker stopped no call' : 'the shop kept calling'}.`;
}

/** Reports how many customers got a receipt, and whether the others had to wait for their error. */
export const paymentsSpec = defineTrafficSpec({
  // The caller is the shop, whose crash keeps customers from paying.
  requests: {
    ...defineRequests(['payment', 'payments']),
    serverRoles: ['client'],
    countUnstarted: countMissedCalls,
  },
  coversRequests: true,
  measure(run) {
    const { total, answered, inProgress } = run.counts;
    const { atOnce, afterWait, waitedUs } = countErrors(run.requests);
    const ended = total - inProgress + run.unstarted;
    const current = run.hasEnded ? null : describeCurrentPayments(run);
    return {
      ...measureActiveFaults(run.view),
      'timeouts in a row': countTimeoutsInARow(run.requests),
      'failed at once': atOnce,
      'failed after a wait': afterWait,
      'mean ms to an error': Math.round(waitedUs / 1000 / Math.max(1, atOnce + afterWait)),
      share: toPercent(answered, ended),
      why: run.hasEnded ? explainPayments(run) : null,
      text: current ?? describePayments(answered, ended, atOnce, afterWait),
      serviceFailure: findServiceOverload(run),
    };
  },
});

/** Three round trips and their waits. A crowd that comes in waves needs more. */
const RECONNECT_TARGET_US = 6_500_000;

/** Counts the calls that got no reply, and are neither in the network nor at the service. */
function countLostCalls(view: View, { attempts, rejections, answered, lateReplies }: ClientState): number {
  const { queued, running } = getJobs(getRoleStates<ServerState>(view, 'service')[0] ?? null);
  return (
    attempts - rejections - answered - lateReplies - view.messages.length - queued.length - running.length
  );
}

/**
 * @param attemptTimes When each call of the burst was sent.
 * @param endedAt When the last phone was back, or null if some aren't.
 */
function explainReconnect(
  run: RunSnapshot,
  attemptTimes: readonly number[],
  endedAt: number | null,
): string | null {
  const { view } = run;
  const { backoff, queueCapacity, workers, timeoutUs } = getRunParams<ServiceParams>(view);
  const burst = { startedAt: attemptTimes[0] ?? 0, endedAt };
  const [phones] = getRoleStates<ClientState>(view, 'client');
  const faults = run.faults.filter(({ nodes }) => nodes.some((node) => node === 'service'));
  const path = ['phones', 'service'];
  const standing =
    endedAt === null &&
    findFault({ faults }, path, { startedAt: view.at, endedAt }, Number.POSITIVE_INFINITY);
  if (!phones && standing) return formatCauses('the phones are offline', describeFault(run, standing));
  if (!phones && endedAt === null) return 'The phones are offline, so they send nothing.';
  const fault = standing || findFault({ faults }, path, burst, Number.POSITIVE_INFINITY);
  // A later crash has reset the phones' counters.
  const hasForgotten = run.outages.some(({ node, from }) => node === 'phones' && from > (endedAt ?? view.at));
  const hasLostCalls = !phones || hasForgotten || countLostCalls(view, phones) > 0;
  if (fault && hasLostCalls && !standing && endedAt === null && backoff !== 'fixed')
    return `${capitalize(describeFault(run, fault))}, and each failed call made the waits longer.`;
  if (fault && hasLostCalls)
    return `${capitalize(describeFault(run, fault))}. Unanswered calls time out after ${formatDuration(timeoutUs)}.`;
  if (findFault(run, ['phones'], { startedAt: burst.startedAt + 1, endedAt })?.kind === 'crash')
    return 'The phones were offline, and then those that were left all called at once.';
  const sizes = new Map<number, number>();
  for (const at of attemptTimes) sizes.set(at, (sizes.get(at) ?? 0) + 1);
  const hasWaves = sizes.size > 1 && [...sizes.values()].every((size) => size > 1);
  const isLate = endedAt === null || endedAt - burst.startedAt > RECONNECT_TARGET_US;
  if (isLate && findFault({ faults: faults.filter(({ kind }) => kind === 'delay') }, path, burst))
    return hasWaves
      ? `Equal waits kept them in ${sizes.size} waves, and the slow link added to the wait.`
      : 'On the slow link, calls and replies took longer.';
  if (sizes.size > 1 && backoff === 'full jitter') return 'Random waits spread the retries over time.';
  if (!hasWaves) return null;
  const firstEndAt = Math.min(...run.requests.map(({ endedAt }) => endedAt ?? Number.POSITIVE_INFINITY));
  return firstEndAt > Number([...sizes.keys()][1])
    ? `No call of the first wave got in, and equal waits kept them in ${sizes.size} waves.`
    : `Equal waits kept them in ${sizes.size} waves, and at most ${queueCapacity + workers} got in each time.`;
}

/** Reports how many requests and how much time a burst of reconnecting phones needed. */
export const reconnectSpec = defineSpec({
  requests: { noun: ['phone', 'phones'], ignoredOps },
  measure(run) {
    const { requests, counts, view } = run;
    const hasStarted = counts.total > 0;
    const phones = hasStarted ? counts.total : getRunParams<ServiceParams>(view).users;
    const back = counts.answered;
    const attemptTimes = getEffects(run, BURST_ATTEMPT_EFFECT).map(({ at }) => at);
    const calls = attemptTimes.length;
    const arePhonesRunning = getRoleNodes(view, 'client').every(({ status }) => status === 'running');
    // A restart resumes the calls that the crash interrupted.
    const abandoned = new Set(arePhonesRunning ? [] : run.abandoned);
    const remaining = requests.filter((request) => !abandoned.has(request));
    const waiting = remaining.filter(({ outcome }) => outcome !== 'ok');
    const startAt = requests[0]?.startedAt ?? view.at;
    const getEndAt = ({ outcome, endedAt }: RequestRecord) => (outcome === 'ok' ? Number(endedAt) : view.at);
    const durationUs = Math.max(startAt, ...remaining.map(getEndAt)) - startAt;
    const [phoneCount, callCount] = [formatCount(phones, 'phone'), formatCount(calls, 'call')];
    const rest =
      run.hasEnded && arePhonesRunning && hasStarted
        ? `. ${formatCount(phones - back, 'is', 'are')} still retrying`
        : `, after ${callCount}`;
    return {
      phones,
      back,
      calls,
      seconds: Math.round(durationUs / 100_000) / 10,
      hasStarted,
      why: run.hasEnded
        ? explainReconnect(run, attemptTimes, back < phones ? null : startAt + durationUs)
        : null,
      waiting,
      late: remaining.filter((request) => getEndAt(request) - startAt > RECONNECT_TARGET_US),
      text:
        back < phones
          ? `${back} of ${phoneCount} reconnected${rest}.`
          : `${phoneCount} made ${callCount}. The last was back after ${formatDuration(durationUs)}.`,
      arePhonesRunning,
    };
  },
  safety: {},
  liveness: {
    'every phone reconnects': {
      isExercised: ({ calls }) => calls > 0,
      findViolation: ({ waiting, text }) => (waiting.length > 0 ? { text, involved: waiting } : null),
    },
    'the phones reconnect within 6.5 s': {
      findViolation: ({ late, text }) => (late.length > 0 ? { text, involved: late } : null),
    },
  },
  describeProgress({ hasStarted, arePhonesRunning, phones, text }) {
    if (hasStarted) return text;
    return arePhonesRunning
      ? `${formatCount(phones, 'phone is', 'phones are')} about to call.`
      : 'No phone has called.';
  },
  describeSuccess: ({ text }) => text,
  explain: ({ why }) => why,
});

/** Counts the workers that wait without a timeout for a lookup that is neither in the network nor at the dependency. */
function countLostLookups(view: View): number {
  if (getRunParams<ServiceParams>(view).lookupTimeoutUs > 0) return 0;
  const pending = [
    ...view.messages.filter(({ kind }) => kind === 'lookup' || kind === 'found'),
    ...getRoleNodes(view, 'dependency').flatMap(({ timers }) => timers),
  ];
  const hasDependency = getRoleNodes(view, 'dependency').length > 0;
  return hasDependency ? Math.max(0, getRunningReviews(view).length - pending.length) : 0;
}

const getRunningReviews = (view: View) =>
  getRoleStates<ServerState>(view, 'service').flatMap((state) =>
    getJobs(state).running.filter(({ heavy }) => heavy),
  );

/** Returns a failure if lost lookups leave the pool too few workers for its load, even with a healthy dependency. */
function findWorkerLeak(run: RunSnapshot, blocked: number): ServiceFailure | null {
  const { view } = run;
  const params = getRunParams<ServiceParams>(view);
  const isSplit = params.layout === 'split';
  const { workers } = getPoolPolicy(params, selectCompartment(params, true));
  const callers = isSplit ? 1 : getRoleNodes(view, 'client').length;
  const neededWorkers = (callers * params.callsPerSecond * params.workUs) / second;
  if (blocked === 0 || workers - blocked > neededWorkers) return null;
  const runningCalls = new Set<unknown>(getRunningReviews(view).map(({ call }) => call));
  const isReview = ({ node }: RequestRecord) => node === params.heavyClient;
  const calls = new Set([
    ...run.requests.filter((request) => isReview(request) && runningCalls.has(request.id)),
    ...getLatestFailures(run).filter((request) => !isSplit || isReview(request)),
  ]);
  const failedOrders = run.shortfall.filter((request) => !isReview(request)).length;
  return {
    calls: [...calls],
    permanentText:
      isSplit && failedOrders > 0
        ? `${formatCount(failedOrders, 'order')} went unconfirmed, and reviews won’t recover.`
        : `${isSplit ? 'Reviews' : 'Orders and reviews'} won’t recover: ${formatCount(blocked, 'worker is', 'workers are')} blocked.`,
    mayRecover: false,
  };
}

/** Counts the calls of some clients that were answered, have failed or are overdue. */
function countEnded({ requests, shortfall }: RunSnapshot, isIncluded: (request: RequestRecord) => boolean) {
  const failed = shortfall.filter(isIncluded).length;
  const answered = requests.filter((request) => request.outcome === 'ok' && isIncluded(request)).length;
  const rejected = shortfall.filter((request) => request.outcome === 'failed' && isIncluded(request)).length;
  return { ended: answered + failed, failed, rejected };
}

function describeOrders(
  { ended, failed, rejected }: ReturnType<typeof countEnded>,
  wasOffline: boolean,
): string {
  if (ended === 0) return 'No order was confirmed.';
  if (failed === 0 && wasOffline) return `Only ${formatCount(ended, 'order')} came in.`;
  if (failed === 0) return 'No order failed.';
  // The shop may have taken an order that timed out.
  if (rejected > 0 && rejected < failed) return `${formatCount(failed, 'order')} went unconfirmed.`;
  return `${formatNumber(failed)} of ${formatCount(ended, 'order')} ${rejected > 0 ? 'failed' : 'timed out'}.`;
}

function describeReviews({ ended, failed }: ReturnType<typeof countEnded>, wasOffline: boolean): string {
  if (ended === 0) return 'No visitor saw reviews.';
  if (failed === 0 && wasOffline) return `Only ${formatCount(ended, 'visitor')} came.`;
  return failed > 0 ? `${formatCount(failed, 'visitor')} saw no reviews.` : 'All visitors saw reviews.';
}

const describeLeak = (blocked: number): string =>
  `Without a timeout, ${formatCount(blocked, 'worker waits', 'workers wait')} forever for a lost review.`;

/** Says what slow or lost reviews have done to the workers. */
function explainHeldWorkers({ view }: RunSnapshot, blocked: number, failedOrders: number): string {
  const params = getRunParams<ServiceParams>(view);
  const { workers } = getPoolPolicy(params, selectCompartment(params, true));
  if (2 * blocked >= workers) return describeLeak(blocked);
  if (params.layout === 'split')
    return `Reviews could take only their own ${formatCount(workers, 'worker')}.`;
  if (failedOrders === 0) return 'Reviews took so long that visitors were rejected or gave up.';
  return getRunningReviews(view).length >= workers
    ? `Reviews hold all ${workers} workers, and orders wait in the same queue.`
    : 'Slow reviews tied up the workers, and orders waited in the same queue.';
}

/** A delay makes a request fail by itself from this share of the timeout, because it applies both ways. */
const FATAL_DELAY_SHARE = 0.4;

function explainBulkhead(
  run: RunSnapshot,
  blocked: number,
  failedOrders: number,
  isStuck: boolean,
): string | null {
  const { layout, heavyClient, heavyFactor, timeoutUs } = getRunParams<ServiceParams>(run.view);
  const isSplit = layout === 'split';
  if (isSplit && failedOrders > 0 && run.faults.length === 0)
    return 'Orders have too few workers, and can’t use the others.';
  const reviewFaults = run.faults.filter(({ nodes }) => nodes.some((node) => node === 'reviews'));
  const failures = run.shortfall.map((request) => {
    const isReview = request.node === heavyClient;
    const areReviewsSlow =
      heavyFactor > 1 || reviewFaults.some(({ from }) => from <= request.startedAt + timeoutUs);
    const isHeldUp = areReviewsSlow && (isReview || !isSplit);
    const minDelayUs = isHeldUp ? FATAL_DELAY_SHARE * timeoutUs : 0;
    // A rejection has come through.
    const fault = request.outcome !== 'failed' && findFault(run, [request.node, 'shop'], request, minDelayUs);
    if (fault) return { isReview, isHeldUp: false, cause: describeFault(run, fault) };
    if (isHeldUp)
      return { isReview, isHeldUp, cause: `reviews tied up ${isSplit ? 'their own' : 'the'} workers` };
    return {
      isReview,
      isHeldUp,
      cause: request.outcome === 'failed' ? 'too many requests came at once' : null,
    };
  });
  const rank = (areReviews: boolean) =>
    rankCauses(failures.filter(({ isReview }) => isReview === areReviews).map(({ cause }) => cause));
  const [orderCauses, reviewCauses] = [rank(false), rank(true)];
  if (isStuck && !isSplit) return describeLeak(blocked);
  if (isStuck && orderCauses[0]) return formatCauses('lost reviews never time out', orderCauses[0]);
  if (isStuck)
    return describeAbsence(run)
      ? describeLeak(blocked)
      : 'Orders go on, because lost reviews block only their own workers.';
  const [cause, otherCause] = new Set([...orderCauses.slice(0, 1), ...reviewCauses, ...orderCauses]);
  if (!cause) return blocked > 0 ? describeLeak(blocked) : null;
  if (!otherCause && 2 * failures.filter(({ isHeldUp }) => isHeldUp).length > failures.length)
    return explainHeldWorkers(run, blocked, failedOrders);
  return formatCauses(cause, otherCause);
}

/** Reports failures separately for orders, which are quick, and for reviews, which need the slow dependency. */
export const bulkheadSpec = defineTrafficSpec({
  serviceLabel: 'lost lookups don’t use up the workers',
  requests: defineRequests(['request', 'requests']),
  coversRequests: true,
  measure(run) {
    const { view } = run;
    const blocked = countLostLookups(view);
    const leak = findWorkerLeak(run, blocked);
    const { heavyClient, workers } = getRunParams<ServiceParams>(view);
    const orders = countEnded(run, ({ node }) => node !== heavyClient);
    const reviews = countEnded(run, ({ node }) => node === heavyClient);
    return {
      ...measureActiveFaults(view),
      'blocked workers': blocked,
      orders: orders.ended,
      'failed orders': orders.failed,
      'visitors without reviews': reviews.failed,
      workers,
      text:
        orders.ended + reviews.ended > 0
          ? `${describeOrders(orders, findFault(run, ['customers']) !== null)} ${describeReviews(reviews, findFault(run, ['readers']) !== null)}`
          : null,
      why: run.hasEnded ? explainBulkhead(run, blocked, orders.failed, leak !== null) : null,
      serviceFailure: leak,
    };
  },
});
