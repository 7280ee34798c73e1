/** A row's run in the form that the page plays: small enough to send from a worker, whatever the load. */

import { range } from 'd3-array';
import { second } from '#/engine/units';
import { FAULT_START_S } from './protocol/timing';
import { getOverlapUs, getWorkEndUs } from './run/load';
import { Recorder } from './run/recorder';
import { createPeriod, getStatus, isAnswered, type RequestStatus, type Span } from './run/spans';
import { getKnownUs } from './run/watch-recovery';
import { type System, USERS } from './system';
import type { FaultRow } from './table';

/** Means over one second. */
interface PartFrame {
  /** Workers that do their own work, and workers that wait for a call. */
  readonly working: number;
  readonly blocked: number;
  /** Requests that wait for a worker, or a queue's messages. */
  readonly queued: number;
}

/** The attempts that were sent along one arrow in one second. */
export interface Traffic {
  readonly count: number;
  readonly retries: number;
  readonly failures: number;
}

export interface FaultReplay {
  /** Each list has one entry for each of these seconds. */
  readonly seconds: number;
  /** When the fault begins and ends. Null without one. */
  readonly faultSpan: readonly [fromS: number, toS: number] | null;
  /** For each kind, the requests that were sent in each second, by how they ended. */
  readonly requests: readonly (readonly Readonly<Record<RequestStatus, number>>[])[];
  /** By part id. */
  readonly parts: Readonly<Record<string, readonly PartFrame[]>>;
  /** By call id, or by `getEntryId` for the users' own. */
  readonly traffic: Readonly<Record<string, readonly Traffic[]>>;
}

/** Names the arrow from the users to a service. */
export const getEntryId = (part: string): string => `${USERS} ${part}`;

/** Simulates a row's run again, and sums it up by the second. Null if the row wasn't simulated. */
export function createReplay(system: System, { fault, seed, measures }: FaultRow): FaultReplay | null {
  if (!measures) return null;
  const repairS = FAULT_START_S + measures.faultS;
  const run = new Recorder(system, fault, seed).advance(repairS).repair().advance(measures.runS);
  const seconds = Math.floor(getKnownUs(run) / second);
  const createFrames = <Frame>(create: (s: number) => Frame) => range(seconds).map(create);
  const getSecond = (us: number) => Math.floor(us / second);

  // A request that is still open is known to be slow, but not to fail. Running on decides it.
  const { patienceMs, retries } = system.users;
  run.advance(measures.runS + Math.ceil((patienceMs / 1000 + 1) * (retries + 1)));
  const requests = system.kinds.map(() => createFrames(() => ({ served: 0, slow: 0, failed: 0 })));
  for (const request of run.requests) {
    const counts = requests[request.kind]?.[getSecond(request.sentUs)];
    if (counts) counts[getStatus(system, request)]++;
  }

  const traffic: Record<string, { count: number; retries: number; failures: number }[]> = {};
  function countAttempt(span: Span): void {
    if (span.ending === 'breaker' || span.ending === 'bulkhead') return;
    const id = span.call?.id ?? getEntryId(span.part);
    traffic[id] ??= createFrames(() => ({ count: 0, retries: 0, failures: 0 }));
    const frame = traffic[id][getSecond(span.sentUs)];
    if (!frame) return;
    frame.count++;
    if (span.isRetry) frame.retries++;
    if (span.ending !== null && !isAnswered(span)) frame.failures++;
  }

  const parts = system.parts.map(({ id, type }) => {
    const frames = createFrames((s) => ({
      working: 0,
      blocked: 0,
      queued: run.queueLengths.get(id)?.[s + 1] ?? 0,
    }));
    const addHold = (field: 'working' | 'blocked', fromUs: number, toUs: number) => {
      for (let s = getSecond(fromUs); s < seconds && s * second < toUs; s++)
        (frames[s] as (typeof frames)[number])[field] +=
          getOverlapUs(fromUs, toUs, createPeriod(s, s + 1)) / second;
    };
    for (const span of run.attempts.get(id) ?? []) {
      countAttempt(span);
      addHold('working', span.startedUs, getWorkEndUs(span));
      if (type === 'threads') addHold('blocked', getWorkEndUs(span), span.doneUs);
    }
    return [id, frames] as const;
  });
  return {
    seconds,
    faultSpan: fault && [FAULT_START_S, repairS],
    requests,
    parts: Object.fromEntries(parts),
    traffic,
  };
}
