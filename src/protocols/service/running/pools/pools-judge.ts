/** Judges a shop whose workers take orders and show reviews: how each visit ends, and what held the workers. */

import { range } from 'd3-array';
import { asMessage } from '#/engine/contracts/selectors';
import { Ledger, type LoggedMessage } from '#/engine/running/ledger';
import type { Outcome, RunningJudge, Status } from '#/engine/running/running-system';
import type { Entry, EntryOf, Params } from '#/engine/sim';
import { second } from '#/engine/units';
import type { ServiceMessages } from '../../types';
import { explainPoolVisit } from './explain-pool-visit';
import { findLoss, type PoolEnding, type PoolVisit, selectPool, WORKERS } from './pool-visit';

/**
 * A full pool is `leaked` if each of its workers waited for a call that the link had lost, and `beside idle` if another
 * pool had an idle worker.
 */
export type PoolsTag = Status | PoolEnding | 'leaked' | 'beside idle';

export interface PoolsFacts {
  /** What each worker holds. A `lost` review will get no reply. */
  readonly workers: readonly ('idle' | 'order' | 'review' | 'lost')[];
  /** How the latest visit of each crowd ended. It is `silence` as soon as a request finds the shop down. */
  readonly endings: Readonly<Record<string, PoolEnding>>;
}

/** A visit and all its messages have ended by then. */
const KEPT_US = 6 * second;

const STATUSES: Readonly<Record<PoolEnding, Status>> = {
  answer: 'right',
  full: 'error',
  late: 'error',
  silence: 'unknown',
};

function listCauses(visit: PoolVisit, ending: PoolEnding, isSplit: boolean): PoolsTag[] {
  const rejectionId = Number(visit.messages.rejection?.sent.id);
  if (ending !== 'full' || !visit.workers) return [];
  const pool = selectPool(visit.workers, isSplit, visit.isReview);
  return [
    ...(pool.every((held) => held && findLoss(held, rejectionId) === 'lost') ? (['leaked'] as const) : []),
    ...(visit.workers.includes(null) ? (['beside idle'] as const) : []),
  ];
}

function describeWorker(visit: PoolVisit | null): PoolsFacts['workers'][number] {
  if (!visit) return 'idle';
  if (!visit.isReview) return 'order';
  return findLoss(visit, Infinity) ? 'lost' : 'review';
}

/** Creates a judge that keeps a visit only while it is recent, or holds a worker. */
export function createPoolsJudge(
  params: Params,
  report: (outcome: Outcome<PoolsTag>) => void,
): RunningJudge<PoolsFacts> {
  const isSplit = params.layout === 'split';
  const ledger = new Ledger(() => null);
  const open = new Set<PoolVisit>();
  const recent = new Map<string, PoolVisit>();
  let workers: readonly (PoolVisit | null)[] = range(WORKERS).map(() => null);
  let endings: PoolsFacts['endings'] = {};
  let arrived: PoolVisit | undefined;

  const findVisit = (id: string) => recent.get(id) ?? workers.find((visit) => visit?.id === id);

  function takeWorker(visit: PoolVisit): void {
    const index = selectPool(range(WORKERS), isSplit, visit.isReview).find((other) => !workers[other]);
    workers = workers.with(Number(index), visit);
  }

  function endVisit(visit: PoolVisit, ending: PoolEnding, end: Entry): void {
    const { id, node, startUs } = visit;
    const status = STATUSES[ending];
    const tags = [status, ending, ...listCauses(visit, ending, isSplit)];
    const ended = { ...visit };
    const explain = () => explainPoolVisit(ended, ending, end, isSplit, Number(params.lookupTimeoutUs));
    open.delete(visit);
    // Otherwise each visit would keep all earlier ones alive.
    visit.workers = null;
    if (ending !== 'silence') endings = { ...endings, [node]: ending };
    report({ id, node, startUs, endUs: end.at, status, listTags: () => tags, explain });
  }

  function onMessage(message: LoggedMessage): void {
    const entry = message.end ?? message.sent;
    const { kind, body } = asMessage<ServiceMessages>(message.sent);
    const visit = kind === 'score' ? null : findVisit(body.call);
    if (!visit) return;
    visit.messages[kind] = message;
    if (entry.type === 'sent') {
      if (kind === 'lookup') takeWorker(visit);
      else if (entry.from === 'shop') workers = workers.map((held) => (held === visit ? null : held));
    } else if (entry.type === 'dropped') {
      if (kind === 'request') endings = { ...endings, [visit.node]: 'silence' };
    } else if (kind === 'request') {
      visit.workers = workers;
      arrived = visit;
    } else if (kind === 'answer') endVisit(visit, kind, entry);
    else if (kind === 'rejection') endVisit(visit, body.reason === 'late' ? 'late' : 'full', entry);
  }

  function onInvoked({ op: id, node, value, at: startUs }: EntryOf<'invoked'>): void {
    for (const visit of recent.values()) if (visit.startUs < startUs - KEPT_US) recent.delete(visit.id);
    const isReview = value === 'heavy';
    const visit = {
      id,
      node: node ?? '',
      isReview,
      startUs,
      messages: {},
      workers: null,
      reviewsCrash: null,
      shopCrash: null,
    };
    recent.set(id, visit);
    open.add(visit);
  }

  function onCrashed(entry: Entry): void {
    for (const visit of workers) {
      if (!visit) continue;
      const { lookup, found } = visit.messages;
      if (entry.node === 'shop') visit.shopCrash = entry;
      else if (lookup?.end?.type === 'delivered' && !found) visit.reviewsCrash ??= entry;
    }
    if (entry.node === 'shop') workers = workers.map(() => null);
  }

  return {
    onEntry(entry) {
      const message = ledger.read(entry);
      if (message) onMessage(message);
      else if (entry.type === 'crashed') onCrashed(entry);
      else if (entry.type === 'timer set' && entry.name.startsWith('job') && arrived) takeWorker(arrived);
      else if (entry.type === 'invoked') onInvoked(entry);
      else if (entry.type === 'timer fired') {
        // A crowd's only timers are its visitors' timeouts, which end in the order in which they began.
        const visit = [...open].find(({ node }) => node === entry.node);
        if (visit) endVisit(visit, 'silence', entry);
      }
    },
    getFacts: () => ({ workers: workers.map(describeWorker), endings }),
  };
}
