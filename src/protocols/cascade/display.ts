/** The cards of a chain of tiers. One display marks retries, and another marks work for users who have left. */

import {
  type Card,
  type Display,
  type DisplayRun,
  type Field,
  fields,
  type ItemStatus,
  meter,
  queue,
} from '#/engine/contracts/display';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { formatDuration, formatNumber } from '#/engine/text';
import {
  getEndedCalls,
  getTitle,
  hasFailed,
  showCount,
  showOutcomes,
  showQueue,
  showWorkers,
} from '../service/load-views';
import type { ClientState } from './client';
import type { Job, TierState } from './tier';
import type { CascadeParams } from './types';

const SECOND_US = 1_000_000;
const RECENT_CALLS = 20;

function readTier(node: NodeView, { view }: DisplayRun, isFlagged: (job: Job) => boolean) {
  const params = getRunParams<CascadeParams>(view);
  const tiers = getRoleNodes(view, 'tier');
  const isDatabase = tiers.at(-1)?.id === node.id;
  const pool = getNodeState<TierState>(node)?.pool;
  const getStatus = (job: Job): ItemStatus => (isFlagged(job) ? 'waiting' : 'plain');
  const waiting = (pool?.queue ?? []).map(getStatus);
  const working = Object.values(pool?.running ?? {}).map(getStatus);
  return {
    params,
    pool,
    isDatabase,
    waiting,
    working,
    flaggedCount: [...waiting, ...working].filter((status) => status === 'waiting').length,
    workerCount: isDatabase ? params.databaseWorkers : params.workers,
    icon: isDatabase ? 'database' : tiers[0]?.id === node.id ? 'globe' : 'server',
  } as const;
}

/** Returns the requests per second that the database can serve at its current speed. */
export const getCapacity = (
  node: NodeView,
  { databaseWorkers, databaseWorkUs, slowdown }: CascadeParams,
): number =>
  node.status === 'running'
    ? Math.round((databaseWorkers * SECOND_US) / (databaseWorkUs * slowdown * node.slowdown))
    : 0;

/** Returns the requests that arrived in the last measured second, or null while there are no metrics. */
function getArrivalRate(node: NodeView, { history: { load } }: DisplayRun): number | null {
  return load?.measure('rate', Math.max(0, load.untilUs - SECOND_US), load.untilUs, node.id) ?? null;
}

function createUsersCard(node: NodeView, run: DisplayRun, ...extras: Field[]): Card {
  const calls = getEndedCalls(run, node.id).slice(-RECENT_CALLS);
  const failed = calls.filter(hasFailed).length;
  return {
    icon: 'users',
    title: getTitle(node, run),
    width: 110,
    views: [
      showOutcomes(run, calls, { label: 'latest calls', capacity: RECENT_CALLS, rows: 5 }),
      fields([showCount('failed', failed, run.mark(calls, 'waiting'))]),
      ...extras.map((field) => fields([field], { isOptional: true })),
    ],
  };
}

const showWaitingUsers = (node: NodeView): Field =>
  showCount('waiting', Object.keys(getNodeState<ClientState>(node)?.calls ?? {}).length);

const getRows = (count: number): number => Math.min(5, Math.ceil(count / 10)) || 1;

/** @param rate The arrivals per second, null if they are not known yet, or undefined to leave them out. */
function createRetriesCard(node: NodeView, run: DisplayRun, rate?: number | null): Card {
  const tier = readTier(node, run, ({ attempt }) => attempt > 1);
  const { params, workerCount, isDatabase } = tier;
  const capacity = getCapacity(node, params);
  const waiting = showQueue(tier.waiting, params.queueCapacity, getRows(params.queueCapacity));
  const retries = showCount('retries', tier.flaggedCount, 'waiting');
  const arrivals: Field = {
    label: 'load',
    value: typeof rate === 'number' ? `${formatNumber(Math.round(rate))}/s` : '–',
    status: isDatabase && Number(rate) > capacity ? 'waiting' : undefined,
  };
  return {
    icon: tier.icon,
    title: getTitle(node, run),
    width: 122,
    narrowWidth: 116,
    views: [
      queue({
        waiting: { ...waiting, value: waiting.status ? 'full' : '' },
        workers: {
          ...showWorkers(tier.working, workerCount, getRows(workerCount), isDatabase ? 'worker' : 'workers'),
          value: '',
        },
      }),
      fields([rate === undefined ? retries : arrivals]),
      ...(isDatabase
        ? [
            fields([
              { label: 'limit', value: `${formatNumber(capacity)}/s` },
              ...(rate === undefined ? [] : [retries]),
            ]),
          ]
        : []),
    ],
  };
}

const isRefusal: NonNullable<Display['isRefusal']> = ({ kind }) => kind === 'rejection' || kind === 'failure';

/** Reads only node state until the end, for runs whose history is too long to read in every frame. */
export const totalsDisplay: Display = {
  cards: {
    client(node, run) {
      const { answered = 0, abandoned = 0 } = getNodeState<ClientState>(node) ?? {};
      const status = run.hasEnded ? run.mark(run.history.shortfall, 'waiting') : 'waiting';
      const counts = [showCount('failed', abandoned, status), showCount('served', answered, 'ok')];
      return {
        icon: 'users',
        title: getTitle(node, run),
        width: 122,
        narrowWidth: 116,
        views: [fields([...counts, showWaitingUsers(node)])],
      };
    },
    tier: (node, run) => createRetriesCard(node, run),
  },
  isRefusal,
};

export const retriesDisplay: Display = {
  cards: {
    client: (node, run) => createUsersCard(node, run),
    tier: (node, run) => createRetriesCard(node, run, getArrivalRate(node, run)),
  },
  isRefusal,
};

/** Returns whether every caller of a job, up to the user, is still waiting for it. */
function isAwaited(view: View, job: Job): boolean {
  const node = view.nodes.find(({ id }) => id === job.from);
  const callerJob = node?.role === 'tier' ? getNodeState<TierState>(node)?.pool.running[job.call] : undefined;
  const caller = node?.role === 'client' ? getNodeState<ClientState>(node)?.calls[job.call] : callerJob;
  if (!caller?.isAwaitingReply || caller.attempts !== job.attempt) return false;
  return callerJob === undefined || isAwaited(view, callerJob);
}

export const deadlinesDisplay: Display = {
  cards: {
    client(node, run) {
      const { userTimeoutUs } = getRunParams<CascadeParams>(run.view);
      return createUsersCard(node, run, { label: 'deadline', value: `${userTimeoutUs / SECOND_US} s` });
    },
    tier(node, run) {
      const tier = readTier(node, run, (job) => !isAwaited(run.view, job));
      const { params, icon, working, workerCount } = tier;
      const title = getTitle(node, run);
      const abandoned = fields([showCount('user has left', tier.flaggedCount, 'waiting')]);
      if (!tier.isDatabase) {
        // The workers outnumber the calls, so the queue stays empty.
        const workers = showWorkers(working, workerCount, 10);
        return { icon, title, width: 150, narrowWidth: 136, views: [queue({ workers }), abandoned] };
      }
      const waitedUs = node.monotonic - (tier.pool?.queue[0]?.arrivedUs ?? node.monotonic);
      const limit = params.userTimeoutUs;
      return {
        icon,
        title,
        role: params.slowdown > 1 ? `${params.slowdown}× slower` : '',
        width: 190,
        views: [
          queue({
            waiting: showQueue(tier.waiting, params.queueCapacity, 6),
            workers: showWorkers(working, workerCount),
          }),
          abandoned,
          meter({
            label: 'longest wait',
            text: formatDuration(waitedUs),
            value: waitedUs,
            max: Math.max(4 * SECOND_US, 1.25 * limit),
            limit,
            status: waitedUs > limit ? 'waiting' : 'plain',
          }),
        ],
      };
    },
  },
  isRefusal,
};
