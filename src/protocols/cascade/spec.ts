/**
 * The specs of the cascade scenarios. The status covers the whole run, and the sentence also describes its last
 * seconds, to show whether the system has recovered.
 */

import { findFault } from '#/engine/contracts/find-fault';
import { describeFault, formatCauses, rankCauses } from '#/engine/contracts/rank-causes';
import { getNodeState, getRoleNodes, getRoleStates, getRunParams } from '#/engine/contracts/selectors';
import type { RunSnapshot, Spec } from '#/engine/contracts/spec';
import type { RequestRecord, View } from '#/engine/sim';
import { capitalize, formatCount, formatDuration } from '#/engine/text';
import { second } from '#/engine/units';
import {
  defineTrafficSpec,
  describeAbsence,
  findOverload,
  GOODPUT_WINDOW_US,
  getAddedDelayUs,
  getMaxCallDurationUs,
  measureActiveFaults,
  type ServiceFailure,
  toPercent,
} from '../service/traffic-spec';
import { isGenerating } from '../service/workload';
import { isRetry } from './calls';
import { getCapacity, isAwaited } from './observe';
import { SLOWDOWN_EFFECT, type TierState } from './tier';
import type { CascadeParams } from './types';

/** Traffic is stalled if this many calls wait, and none has been answered for this long. */
export const STALL = { calls: 10, durationUs: second / 2 };

const requests: Spec['requests'] = {
  noun: ['call', 'calls'],
  getDeadlineUs(values) {
    const params = values as unknown as CascadeParams;
    return getMaxCallDurationUs(params.userTimeoutUs, params.userRetries, params);
  },
};

/** Counts the calls that ended in the last seconds. `stalled` is 0 unless traffic is stalled. */
function countRecentCalls({ requests, view }: RunSnapshot) {
  const ended = requests.filter(
    ({ endedAt, observation }) =>
      endedAt !== null && endedAt > view.at - GOODPUT_WINDOW_US && observation?.as !== 'crash',
  );
  const answers = ended.filter(({ outcome }) => outcome === 'ok');
  const open = requests.filter(({ outcome }) => outcome === 'open');
  const stallStart = view.at - STALL.durationUs;
  const isStalled =
    open.length >= STALL.calls &&
    open.some(({ startedAt }) => startedAt <= stallStart) &&
    !answers.some(({ endedAt }) => Number(endedAt) > stallStart);
  return {
    answered: answers.length,
    failed: ended.length - answers.length,
    hasErrors: ended.some(({ observation }) => observation?.as === 'error'),
    stalled: isStalled ? open.length : 0,
  };
}

type RecentCalls = ReturnType<typeof countRecentCalls>;

const getServedPercent = ({ answered, failed }: RecentCalls): number =>
  toPercent(answered, answered + failed);

/** Describes a run without generated traffic, in which only single calls are made. */
function describeSingleCalls({ counts, outages, view, isSettled }: RunSnapshot): string | null {
  // The last caller's counter doesn't survive a crash.
  const caller = getRoleStates<TierState>(view, 'tier').find(({ tiersBelowNext }) => tiersBelowNext === 0);
  if (!caller || outages.length > 0) return null;
  const [calls, sent] = [formatCount(counts.total, 'call'), formatCount(caller.attempts, 'request')];
  return `${calls}${isSettled ? '' : ' so far'}, and ${sent} to the database.`;
}

function describeTraffic(
  run: RunSnapshot,
  describe: (run: RunSnapshot, recent: RecentCalls) => string,
): { text: string | null; isStalled?: boolean } {
  if (run.counts.total === 0) return { text: 'Nobody has called yet.' };
  if (!isGenerating(getRunParams<CascadeParams>(run.view))) return { text: describeSingleCalls(run) };
  // Without users, the last seconds say nothing about the present.
  if (getRoleNodes(run.view, 'client').some(({ status }) => status !== 'running')) return { text: null };
  const recent = countRecentCalls(run);
  const { answered, failed, stalled } = recent;
  return { text: answered + failed + stalled > 0 ? describe(run, recent) : null, isStalled: stalled > 0 };
}

/** Names the first place in the chain that calls can't pass now, as a clause. */
function describeBreak({ view, getName }: RunSnapshot): string | null {
  const tiers = getRoleNodes(view, 'tier');
  for (const [i, { id, status }] of tiers.entries()) {
    const caller = (tiers[i - 1] ?? getRoleNodes(view, 'client')[0])?.id;
    const ends = [caller, id];
    if (view.links.some(({ from, to, cut }) => cut && ends.includes(from) && ends.includes(to)))
      return `${capitalize(getName(id))} is cut off`;
    if (status !== 'running')
      return `${capitalize(getName(id))} is ${status === 'crashed' ? 'down' : 'frozen'}`;
  }
  return null;
}

function findTierOverload(run: RunSnapshot): ServiceFailure | null {
  const overload = findOverload(
    run,
    getRoleNodes(run.view, 'tier').map((node) => ({
      node,
      jobs: getNodeState<TierState>(node)?.pool.queue ?? [],
    })),
  );
  const fault = describeBreak(run);
  return overload && fault
    ? { ...overload, lastingText: `${fault}. Even after a repair, calls will fail.` }
    : overload;
}

/** Names a link on which a round trip takes longer than its caller, or the user, waits. */
function findSlowLink({ view, getName }: RunSnapshot): string | null {
  const { timeoutUs, timeoutStepUs, userTimeoutUs } = getRunParams<CascadeParams>(view);
  const slow = view.nodes.slice(1).find(({ id }, i, tiers) => {
    const waitUs =
      i === 0 ? userTimeoutUs : Math.min(userTimeoutUs, timeoutUs + (tiers.length - 1 - i) * timeoutStepUs);
    return getAddedDelayUs(view, view.nodes[i]?.id ?? '', id) >= waitUs;
  });
  return slow ? capitalize(getName(slow.id)) : null;
}

/** Says why calls have failed in the last seconds, from the present state of the chain. */
function explainFailures(run: RunSnapshot): string | null {
  const { view, counts } = run;
  const params = getRunParams<CascadeParams>(view);
  const database = getRoleNodes(view, 'tier').at(-1);
  if (!database) return null;
  if (getRoleNodes(view, 'client').some(({ status }) => status !== 'running')) return describeAbsence(run);
  const [fault, slowLink] = [describeBreak(run), findSlowLink(run)];
  if (fault) return `${fault}, and every call needs it.`;
  if (countRecentCalls(run).failed === 0) {
    const earlier = counts.failed + counts.unanswered;
    return run.hasEnded && earlier > 0 ? `${formatCount(earlier, 'call')} failed earlier.` : null;
  }
  if (params.rejectsAll) return 'The first service rejects every call.';
  if (slowLink) return `On the slow link, answers from ${slowLink} come after the caller gave up.`;
  return explainQueue(view) ?? explainLatestFailure(run);
}

/** Blames a fault that has ended, or a delay that only some calls can't afford, or else a queue further up. */
function explainLatestFailure(run: RunSnapshot): string | null {
  const call = run.shortfall.at(-1);
  const fault = call && findChainFault(run, call);
  if (fault) return `${capitalize(describeFault(run, fault))}, so calls ran out of time.`;
  return getRoleStates<TierState>(run.view, 'tier').some(({ pool }) => pool.queue.length > 0)
    ? 'The services are still working through their queues.'
    : null;
}

const findChainFault = (run: RunSnapshot, call: RequestRecord, minDelayUs = 0) =>
  findFault(
    run,
    run.view.nodes.map(({ id }) => id),
    call,
    minDelayUs,
  );

/** Says how the database's queue makes calls fail now, or returns null if it doesn't. */
function explainQueue(view: View): string | null {
  const params = getRunParams<CascadeParams>(view);
  const database = getRoleNodes(view, 'tier').at(-1);
  if (!database) return null;
  const {
    queue = [],
    running = {},
    rejectedFull = 0,
    rejectedLate = 0,
  } = getNodeState<TierState>(database)?.pool ?? {};
  const capacity = getCapacity(database, params);
  const isOverloaded = params.callsPerSecond > capacity;
  const isWasted = queue.length > 0 && Object.values(running).some((job) => !isAwaited(view, job));
  const isRetrying = params.retries > 0 && queue.filter(isRetry).length > queue.length / 4;
  if (isWasted && isRetrying && queue.length > params.queueCapacity / 2)
    return `Retries ${isOverloaded ? 'add to a long queue' : 'keep the queue full'}, so answers come after the caller gave up.`;
  if (params.propagatesDeadline && isOverloaded && rejectedLate > 0)
    return 'The database skips requests that have too little time left.';
  if (isWasted && queue[0] && !isAwaited(view, queue[0]))
    return 'Requests wait so long in the queue that answers come after the caller gave up.';
  if (isOverloaded && rejectedFull > 0)
    return 'The database gets more than it can do, and rejects what its queue can’t hold.';
  return null;
}

/** Says why calls have failed over a whole run without retries, in which the database stays slow. */
function explainAllFailures(run: RunSnapshot): string | null {
  const { view, shortfall, effects } = run;
  const params = getRunParams<CascadeParams>(view);
  const isOverloaded =
    params.callsPerSecond * params.databaseWorkUs * params.slowdown > params.databaseWorkers * second;
  const slowFrom = effects.find(({ name }) => name === SLOWDOWN_EFFECT)?.at ?? Number.POSITIVE_INFINITY;
  const fullQueueUs =
    ((params.queueCapacity + 1) * params.databaseWorkUs * params.slowdown) / params.databaseWorkers;
  const isQueueInTime = params.propagatesDeadline || fullQueueUs < params.userTimeoutUs;
  const faults = shortfall.map((call) => {
    const isQueued = isOverloaded && call.startedAt >= slowFrom;
    // A deadline or a short queue keeps the wait just short enough, so that a delay makes the answer late.
    const isDelayFatal = !isQueued || (isQueueInTime && call.outcome !== 'failed');
    return findChainFault(run, call, isDelayFatal ? 0 : params.userTimeoutUs / 2);
  });
  const backlog = params.slowdown > 1 ? 'the slow database couldn’t keep up' : null;
  const [cause, otherCause] = rankCauses(
    faults.map((fault) => (fault ? describeFault(run, fault) : backlog)),
  );
  if (!cause) return null;
  if (otherCause) return formatCauses(cause, otherCause);
  const isFlowing = view.nodes.every(({ status }) => status === 'running');
  if (2 * faults.filter(Boolean).length < faults.length)
    return (isFlowing ? explainQueue(view) : null) ?? formatCauses(cause);
  if (backlog && isOverloaded && slowFrom < view.at) return formatCauses(cause, backlog);
  return `${capitalize(cause)}, so calls ran out of time.`;
}

/** While there is another fault, the database's speed would be a misleading explanation. */
const hasOtherFault = ({ nodes, links }: View): boolean =>
  nodes.some(({ status, slowdown }) => status !== 'running' || slowdown > 1) ||
  links.some(({ cut, rules }) => cut || rules.loss > 0 || rules.delayUs > 0);

function describeDatabase({ view, effects, outages }: RunSnapshot): string {
  if (hasOtherFault(view)) return '';
  if (getRunParams<CascadeParams>(view).slowdown > 1) return 'The database is slow. ';
  const slowJob = effects.findLast(({ name }) => name === SLOWDOWN_EFFECT);
  // A later crash is the more likely cause of what happens now.
  return slowJob && outages.every(({ from }) => from <= slowJob.at) ? 'The database is fast again. ' : '';
}

function describeGoodput(run: RunSnapshot, { answered, failed, hasErrors, stalled }: RecentCalls): string {
  const database = describeDatabase(run);
  if (answered === 0) return `${database}${hasErrors ? 'Every call now fails' : 'Nobody gets an answer'}.`;
  if (failed > 0)
    return `${database}Last ${formatDuration(GOODPUT_WINDOW_US)}: ${toPercent(failed, answered + failed)} % of calls failed.`;
  if (stalled > 0) return `${database}${formatCount(stalled, 'call is', 'calls are')} waiting.`;
  const hasRecovered =
    database === '' && !hasOtherFault(run.view) && run.counts.failed + run.counts.unanswered > 0;
  return `${database}Everybody gets an answer${hasRecovered ? ' again' : ''}.`;
}

/** Reports whether users get answers now, and whether the database is slow. */
export const goodputSpec = defineTrafficSpec({
  requests,
  explainsProgress: true,
  measure: (run) => ({
    retries: getRunParams<CascadeParams>(run.view).retries,
    'per cent served now': getServedPercent(countRecentCalls(run)),
    hasActiveFault: hasOtherFault(run.view),
    serviceFailure: findTierOverload(run),
    why: explainFailures(run),
    ...describeTraffic(run, describeGoodput),
  }),
});

function describeUtilization(
  { load, view, shortfall, hasEnded }: RunSnapshot,
  { answered, failed, stalled }: RecentCalls,
): string {
  if (answered > 0 && failed === 0 && stalled > 0)
    return `${formatCount(stalled, 'user is', 'users are')} waiting for an answer.`;
  const database = getRoleNodes(view, 'tier').at(-1);
  const busy =
    load && database?.status === 'running'
      ? load.measure('saturation', Math.max(0, load.untilUs - GOODPUT_WINDOW_US), load.untilUs, database.id)
      : null;
  const utilization = busy === null ? '' : `database ${Math.min(100, Math.round(100 * busy))} % busy, `;
  if (hasEnded && shortfall.length > 0)
    return `${formatCount(shortfall.length, 'call')} failed. Now: ${utilization}${toPercent(answered, answered + failed)} % served.`;
  const users =
    answered > 0 && failed > 0
      ? `${toPercent(answered, answered + failed)} % of users got answers`
      : `${answered > 0 ? 'every' : 'no'} user got an answer`;
  return `Last ${formatDuration(GOODPUT_WINDOW_US)}: ${utilization}${users}.`;
}

/** Returns how long the database needs for one request, and for all that it holds. */
function measureDatabase(view: View) {
  const { databaseWorkUs, slowdown } = getRunParams<CascadeParams>(view);
  const { queue = [], busy = 0 } = getNodeState<TierState>(view.nodes.at(-1))?.pool ?? {};
  const workMs = Math.round((databaseWorkUs * slowdown) / 1000);
  return { workMs, backlogMs: workMs * (queue.length + busy) };
}

/** Contrasts the database's utilization with the share of users who get an answer. */
export const utilizationSpec = defineTrafficSpec({
  requests,
  measure: (run) => ({
    ...measureActiveFaults(run.view),
    ...measureDatabase(run.view),
    'seconds that users wait': getRunParams<CascadeParams>(run.view).userTimeoutUs / second,
    serviceFailure: findTierOverload(run),
    'per cent served now': getServedPercent(countRecentCalls(run)),
    why: run.hasEnded ? explainAllFailures(run) : null,
    ...describeTraffic(run, describeUtilization),
  }),
});
