/** A run as a tree of spans for each user's request, as distributed tracing would show it. Times are in microseconds. */

import type { NodeId } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import type { Fault } from '../fault';
import type { Ending, Reply } from '../protocol/types';
import { type Call, listFallbacks, type System } from '../system';

/** The time of what hasn't happened. It is after the end of any run, and unlike Infinity needs no boxing. */
export const NEVER = 1_000_000_000;

/** One attempt of a call, and the job that it started. */
export interface Span {
  readonly request: UserRequest;
  /** The attempt whose job made this one. Null for a user's try. */
  readonly parent: Span | null;
  /** Null for a user's try. */
  readonly call: Call | null;
  /** The id of the part that was called. */
  readonly part: string;
  /** Whether it, or an attempt that led to it, repeats an earlier one. */
  readonly isRetry: boolean;
  /** Whether a queue sent it, so that its parent didn't wait for it. */
  readonly isDelivery: boolean;
  /** Whether a user waits for it, through required calls only. */
  readonly isNeeded: boolean;
  /** The attempts that its job made are a linked list, because an array for each span would double a run's objects. */
  firstChild: Span | null;
  /** The next attempt of the same job, or the user's next try. */
  next: Span | null;
  /** The replica at which it arrived, if it did. */
  readonly node: NodeId | null;
  readonly sentUs: number;
  startedUs: number;
  /** When the job ended, with `reply`. It goes on even if its caller has stopped waiting. */
  doneUs: number;
  reply: Reply | 'crash' | null;
  /** When the caller stopped waiting, with `ending`. */
  endedUs: number;
  ending: Ending | 'crash' | null;
}

export interface UserRequest {
  /** An index into the system's kinds. */
  readonly kind: number;
  readonly sentUs: number;
  /** Null only until the recorder has made it. */
  firstTry: Span | null;
  /** When the user got an answer, or gave up for good. */
  endedUs: number;
  isAnswered: boolean;
  /** Whether any attempt that was made for it failed, was repeated or skipped a change. Most requests have none, and need no closer look. */
  hasTrouble: boolean;
  /** Whether any of those attempts was of a call that changes data, or leads to one. */
  hasChangingCall: boolean;
  /** The optional calls that its answer went without. */
  missing: readonly Call[];
}

export interface Run {
  readonly system: System;
  readonly fault: Fault | null;
  readonly seed: number;
  /** In the order in which they were sent. */
  readonly requests: readonly UserRequest[];
  /** By part id: the attempts to call it, in the order in which they were made. */
  readonly attempts: ReadonlyMap<string, readonly Span[]>;
  /** By part id and whole second: the requests that wait for a worker, or a queue's unconfirmed messages that aren't being worked on. */
  readonly queueLengths: ReadonlyMap<string, readonly number[]>;
  /** How far it has been simulated. */
  readonly nowS: number;
}

/** A period from `fromUs` up to, but without, `toUs`. */
export interface Period {
  readonly fromUs: number;
  readonly toUs: number;
}

export const createPeriod = (fromS: number, toS: number): Period => ({
  fromUs: fromS * second,
  toUs: toS * second,
});
export const getSeconds = ({ fromUs, toUs }: Period): number => (toUs - fromUs) / second;

/** Selects what was sent in a period, from a list in the order of sending. */
export function sliceSent<T extends { readonly sentUs: number }>(items: readonly T[], period: Period): T[] {
  const findFirst = (us: number) => {
    let low = 0;
    let high = items.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((items[middle] as T).sentUs < us) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  return items.slice(findFirst(period.fromUs), findFirst(period.toUs));
}

/** Lists a span and those that follow it: a job's attempts from its `firstChild`, or a user's from the `firstTry`. */
export function listFrom(first: Span | null): Span[] {
  const spans: Span[] = [];
  for (let span = first; span; span = span.next) spans.push(span);
  return spans;
}

export function getLast(first: Span): Span {
  let last = first;
  while (last.next) last = last.next;
  return last;
}

export const listAttempts = (run: Run, part: string): readonly Span[] => run.attempts.get(part) ?? [];

export const isAnswered = ({ ending }: Span): boolean => ending === 'answer' || ending === 'miss';

export type RequestStatus = 'served' | 'slow' | 'failed';

/** A request without an answer counts as failed, so ask only about one that has ended. */
export function getStatus({ users }: System, request: UserRequest): RequestStatus {
  if (!request.isAnswered) return 'failed';
  return request.endedUs - request.sentUs > users.slowMs * ms ? 'slow' : 'served';
}

/** A part of a job's time: its own work, or all attempts of one call with the pauses between them. */
export interface Segment {
  /** Null for its own work. */
  readonly call: Call | null;
  readonly fromUs: number;
  toUs: number;
  readonly attempts: Span[];
}

/** Lists the segments of a span's job in order. Empty if the job never started. */
export function listSegments(job: Span): Segment[] {
  if (job.startedUs === NEVER) return [];
  let last: Segment = { call: null, fromUs: job.startedUs, toUs: job.doneUs, attempts: [] };
  const segments = [last];
  for (let child = job.firstChild; child && !child.isDelivery; child = child.next) {
    if (child.call !== last.call) {
      last.toUs = child.sentUs;
      last = { call: child.call, fromUs: child.sentUs, toUs: job.doneUs, attempts: [] };
      segments.push(last);
    }
    last.attempts.push(child);
  }
  return segments;
}

/**
 * Adds the optional calls that an answered attempt went without. Going round a cache loses nothing.
 * @param hasDeliveries Whether to include what the consumers of its messages went without.
 */
export function collectMissing(system: System, span: Span, missing: Call[], hasDeliveries = false): void {
  for (let child = span.firstChild; child; child = child.next) {
    if (child.isDelivery ? !hasDeliveries : child.next?.call === child.call) continue;
    if (isAnswered(child)) collectMissing(system, child, missing, hasDeliveries);
    else if (!child.isDelivery && listFallbacks(system, child.part).length === 0)
      missing.push(child.call as Call);
  }
}
