/** Measures the work of one part, or the attempts of one call, in a period. */

import { mean, quantile } from 'd3-array';
import type { NodeId } from '#/engine/sim';
import { LATENCY_US } from '../protocol';
import { type Call, getPart } from '../system';
import {
  getSeconds,
  isAnswered,
  listAttempts,
  listSegments,
  NEVER,
  type Period,
  type Run,
  type Span,
  sliceSent,
} from './spans';

export const getOverlapUs = (fromUs: number, toUs: number, period: Period): number =>
  Math.max(0, Math.min(toUs, period.toUs) - Math.max(fromUs, period.fromUs));

/** Returns when a job's own work ended. */
export function getWorkEndUs({ children, doneUs }: Span): number {
  const [first] = children;
  return first && !first.isDelivery ? first.sentUs : doneUs;
}

export interface Usage {
  /** Of the replicas that did any work. */
  readonly workers: number;
  /** The mean number of those that were busy. */
  readonly busy: number;
  /** Whether any user waited for this part, through required calls. */
  readonly isNeeded: boolean;
}

export function measureUsage(run: Run, partId: string, period: Period): Usage {
  const { type, workers } = getPart(run.system, partId);
  const nodes = new Set<NodeId | null>();
  let busyUs = 0;
  let isNeeded = false;
  for (const job of listAttempts(run, partId)) {
    const heldUs = getOverlapUs(job.startedUs, type === 'loop' ? getWorkEndUs(job) : job.doneUs, period);
    if (heldUs === 0) continue;
    busyUs += heldUs;
    nodes.add(job.node);
    isNeeded ||= job.isNeeded;
  }
  return {
    workers: workers * Math.max(1, nodes.size),
    busy: busyUs / (period.toUs - period.fromUs),
    isNeeded,
  };
}

export interface Load extends Usage {
  /** The attempts that arrived. */
  readonly arrivals: readonly Span[];
  readonly perSecond: number;
  /** Of the jobs that did all their own work in the period. Null if none did. */
  readonly work: { readonly meanUs: number; readonly p95Us: number } | null;
  /** The mean time for which a job held its worker, of those that did so within the period. */
  readonly holdUs: number | null;
  /** The mean time in the queue, of the jobs that started in the period. */
  readonly queuedUs: number | null;
  /** The mean number of workers that each call held. Null stands for their own work. */
  readonly held: ReadonlyMap<Call | null, number>;
}

export function measureLoad(run: Run, partId: string, period: Period): Load {
  const isLoop = getPart(run.system, partId).type === 'loop';
  const attempts = listAttempts(run, partId);
  const held = new Map<Call | null, number>();
  const workTimes: number[] = [];
  const holdTimes: number[] = [];
  const queueTimes: number[] = [];
  for (const job of attempts) {
    if (job.startedUs >= period.toUs || job.doneUs <= period.fromUs) continue;
    for (const { call, fromUs, toUs } of listSegments(job)) {
      const workers = getOverlapUs(fromUs, toUs, period) / (period.toUs - period.fromUs);
      if (call === null || !isLoop) held.set(call, (held.get(call) ?? 0) + workers);
    }
    if (job.startedUs < period.fromUs || job.reply === 'crash') continue;
    queueTimes.push(job.startedUs - job.sentUs - LATENCY_US);
    if (getWorkEndUs(job) <= period.toUs) workTimes.push(getWorkEndUs(job) - job.startedUs);
    const releasedUs = isLoop ? getWorkEndUs(job) : job.doneUs;
    if (releasedUs <= period.toUs) holdTimes.push(releasedUs - job.startedUs);
  }
  const arrivals = sliceSent(attempts, period).filter(({ node }) => node !== null);
  const meanUs = mean(workTimes);
  return {
    ...measureUsage(run, partId, period),
    arrivals,
    perSecond: arrivals.length / getSeconds(period),
    work: meanUs === undefined ? null : { meanUs, p95Us: quantile(workTimes, 0.95) as number },
    holdUs: mean(holdTimes) ?? null,
    queuedUs: mean(queueTimes) ?? null,
    held,
  };
}

/** One call that a job made, with all its attempts. */
export interface CallRecord {
  readonly attempts: readonly Span[];
  readonly last: Span;
  readonly waitUs: number;
  readonly isAnswered: boolean;
}

/** Lists the calls that began and ended in a period. Each of a queue's deliveries counts as a call. */
export function listCallRecords(run: Run, call: Call, period: Period): CallRecord[] {
  const records: CallRecord[] = [];
  for (const span of sliceSent(listAttempts(run, call.to), period)) {
    if (span.call !== call) continue;
    const parent = span.parent as Span;
    const attempts = span.isDelivery ? [span] : parent.children.filter((child) => child.call === call);
    const last = attempts.at(-1) as Span;
    const isPausing = !span.isDelivery && parent.doneUs === NEVER && parent.children.at(-1) === last;
    if (attempts[0] !== span || last.endedUs > period.toUs || last.ending === 'crash' || isPausing) continue;
    records.push({ attempts, last, waitUs: last.endedUs - span.sentUs, isAnswered: isAnswered(last) });
  }
  return records;
}
