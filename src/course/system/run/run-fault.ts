/**
 * Decides how long to simulate. A fault goes on until the system has settled, so that no verdict is good only because
 * the fault was short. After the repair, the run goes on until the system has recovered, or is seen not to.
 */

import { max, mean, min, sum } from 'd3-array';
import { ms, second } from '#/engine/units';
import { type Fault, getFailedPart } from '../fault';
import { FAULT_START_S } from '../protocol';
import { USER_PAUSE_MS } from '../protocol/users';
import {
  getCall,
  getHealthyPerSecond,
  getPart,
  hasWorkers,
  isService,
  listCallsFrom,
  listFallbacks,
  type Part,
  type System,
} from '../system';
import { Recorder } from './recorder';
import { findSpellS, groupRequests, isHarmed, isImpaired, measureRates, type RequestTest } from './shares';
import type { SpanPool } from './span-pool';
import {
  createPeriod,
  isAnswered,
  listAttempts,
  listFrom,
  NEVER,
  type Period,
  type Run,
  sliceSent,
} from './spans';

export const MIN_FAULT_S = 60;
export const MAX_FAULT_S = 300;
/** The length of the period whose requests are counted. */
export const COUNTED_S = 30;
/** A fault is not prolonged beyond this share of the run's budget, which leaves room for the recovery. */
const FAULT_BUDGET = 0.5;
/** A system has recovered once it has been well for this long. */
const CALM_S = 10;
/** A shorter queue comes and goes by chance. */
const MIN_STANDING_LENGTH = 20;
/** An outage isn't said to go on before this long after the repair. */
const MIN_STUCK_S = 60;
const MAX_RECOVERY_S = 180;

/** What is normal for a system, from its run without a fault. */
export interface Baseline {
  /** For each kind, the share of requests that are slow or fail. */
  readonly harmed: readonly number[];
  /** The same, with those that lack an optional call. */
  readonly impaired: readonly number[];
  /** By id, the most unconfirmed messages that a queue held. */
  readonly backlogs: Readonly<Record<string, number>>;
  /** False if the system is overloaded even without a fault, so that there is nothing to recover to. */
  readonly isStable: boolean;
}

/**
 * What hadn't settled: a queue for workers grew, waits for calls hadn't reached their end, a message queue was about
 * to be full, or a cache ran empty.
 */
export interface Trend {
  readonly type: 'queue' | 'waits' | 'backlog' | 'cache';
  readonly part: string;
}

export type Recovery =
  | { readonly type: 'recovered'; readonly seconds: number }
  /** After `seconds` of watching, it was still improving, it was not, or the run was too large to go on. */
  | { readonly type: 'recovering' | 'stuck' | 'unknown'; readonly seconds: number };

export interface FaultRun {
  readonly run: Run;
  /** The second at which the fault ended. */
  readonly repairS: number;
  /** The last requests that had to end before the repair, so that it saved none of them. */
  readonly counted: Period;
  /** Set if the system hadn't settled when the fault had to end. */
  readonly trend: Trend | null;
  /** Null without a fault, or if the system is never well. */
  readonly recovery: Recovery | null;
  /** For how long after the repair users' requests were slow or failed. */
  readonly laterHarmS: number;
}

/** Returns the longest that a user can wait, with all retries, in whole seconds. */
const getLongestWaitS = ({ users }: System): number =>
  Math.ceil((users.patienceMs + users.retries * (USER_PAUSE_MS + users.patienceMs)) / 1000);

function getShortestFaultS(system: System, fault: Fault | null): number {
  const failoverS = fault?.type === 'replica' ? getPart(system, fault.part).failoverMs / 1000 : 0;
  const neededS = failoverS + 15 + COUNTED_S + getLongestWaitS(system);
  return Math.max(MIN_FAULT_S, Math.ceil(neededS / 10) * 10);
}

const sliceLengths = (run: Run, part: string, fromS: number, toS: number) =>
  (run.queueLengths.get(part) ?? []).slice(fromS + 1, toS + 1);

/** Whether a part's queue is longer in the last third of a period than in the first, and no longer runs empty. */
export function isQueueGrowing(run: Run, part: string, fromS: number, toS: number): boolean {
  const thirdS = Math.floor((toS - fromS) / 3);
  const first = mean(sliceLengths(run, part, fromS, fromS + thirdS)) ?? 0;
  const last = sliceLengths(run, part, toS - thirdS, toS);
  return (min(last) ?? 0) > 0 && (mean(last) ?? 0) > first * 1.02 + 3;
}

/**
 * Finds a trend that long waits for calls hide. Such waits pile up for as long as one lasts, and then end in waves, so
 * a queue can shrink for a minute while it grows from each wave to the next.
 */
function findSlowTrend(run: Run, part: string, counted: Period): Trend | null {
  const { nowS } = run;
  let longestUs = 0;
  for (const { firstChild, doneUs } of listAttempts(run, part))
    if (firstChild) longestUs = Math.max(longestUs, Math.min(doneUs, nowS * second) - firstChild.sentUs);
  if (2 * longestUs > counted.fromUs - FAULT_START_S * second) return { type: 'waits', part };
  const waveS = Math.ceil(longestUs / second);
  if (waveS < COUNTED_S / 2) return null;
  const getMeanLength = (toS: number) => mean(sliceLengths(run, part, toS - waveS, toS)) ?? 0;
  return getMeanLength(nowS) > getMeanLength(nowS - waveS) * 1.1 + 3 ? { type: 'queue', part } : null;
}

/** Whether entries still expire that were stored before the fault, while many misses are not filled. */
function isCacheEmptying(run: Run, part: string, counted: Period): boolean {
  const { system, fault } = run;
  const fallbacks = listFallbacks(system, part);
  const hasOldEntries = counted.fromUs < FAULT_START_S * second + getPart(system, part).ttlMs * ms;
  if (!hasOldEntries || fallbacks.length === 0 || getFailedPart(fault) === part) return false;
  const misses = sliceSent(listAttempts(run, part), counted).filter(({ ending }) => ending === 'miss');
  const unfilled = misses.filter(({ parent }) =>
    fallbacks.some((call) => {
      const last = listFrom(parent?.firstChild ?? null).findLast((child) => child.call === call);
      return last !== undefined && !isAnswered(last);
    }),
  );
  return unfilled.length > misses.length / 5;
}

/** Whether a message queue will be full within the longest fault, or hasn't been full for long enough to show the harm. */
function isFillingUp(run: Run, { id, queueLimit }: Part, counted: Period): boolean {
  const fromS = counted.fromUs / second;
  const lengths = sliceLengths(run, id, fromS - 5, run.nowS);
  const first = lengths[0] ?? 0;
  const last = lengths.at(-1) ?? 0;
  const leftS = FAULT_START_S + MAX_FAULT_S - run.nowS;
  return (
    isQueueGrowing(run, id, fromS - 5, run.nowS) &&
    first < queueLimit &&
    last + ((last - first) / lengths.length) * leftS >= queueLimit
  );
}

/** Whether the newest requests have already failed clearly more often than the counted ones. */
function isHarmRising(run: Run, counted: Period): boolean {
  const hasFailed: RequestTest = (_, { endedUs, isAnswered }) => endedUs !== NEVER && !isAnswered;
  const usualRates = measureRates(run, counted, hasFailed);
  return groupRequests(run, { fromUs: counted.toUs, toUs: NEVER }).some((requests, kind) => {
    const failed = requests.filter((request) => hasFailed(run.system, request)).length;
    const expected = (usualRates[kind] ?? 0) * requests.length;
    return failed > expected + requests.length / 10 + 3 * Math.sqrt(expected + 1);
  });
}

/** Whether a part's queue can no longer matter during the fault: all its calls are optional, and already fail. */
const isGivenUp = (run: Run, part: string, counted: Period): boolean =>
  sliceSent(listAttempts(run, part), counted).every((span) => span.call?.isOptional && !isAnswered(span));

/** Whether a long queue stands below its limit, where chance can hide a slow growth for a while. */
function hasStandingQueue(run: Run, part: Part, counted: Period): boolean {
  const lengths = sliceLengths(run, part.id, counted.fromUs / second, run.nowS);
  if (!hasWorkers(part) || (min(lengths) ?? 0) <= MIN_STANDING_LENGTH) return false;
  const isFull = sliceSent(listAttempts(run, part.id), counted).some(({ reply }) => reply === 'rejection');
  return (
    !isFull && isQueueGrowing(run, part.id, FAULT_START_S, run.nowS) && !isGivenUp(run, part.id, counted)
  );
}

function findTrend(run: Run, counted: Period): Trend | null {
  // The longer the fault, the slower the growth that can be told from chance.
  const fromS = Math.min(counted.fromUs / second, Math.round(run.nowS * 0.6));
  for (const part of run.system.parts) {
    const { id } = part;
    if (hasWorkers(part) && isQueueGrowing(run, id, fromS, run.nowS) && !isGivenUp(run, id, counted))
      return { type: 'queue', part: id };
    if (part.type === 'queue' && isFillingUp(run, part, counted)) return { type: 'backlog', part: id };
    const slowTrend =
      isService(part) && listCallsFrom(run.system, id).length > 0 && findSlowTrend(run, id, counted);
    if (slowTrend) return slowTrend;
  }
  const cache = run.system.parts.find(
    ({ id, type }) => type === 'cache' && isCacheEmptying(run, id, counted),
  );
  return cache ? { type: 'cache', part: cache.id } : null;
}

/** Whether the fault concerns a part that gets so few requests that none came in a period. */
export function isFaultUntested(run: Run, period: Period): boolean {
  const { system, fault } = run;
  const part = fault?.type === 'cut' ? getCall(system, fault.call).to : getFailedPart(fault);
  if (part === null || getHealthyPerSecond(system, part) === 0) return false;
  // A consumer that is down asks for no messages.
  const hasMessages = system.calls.some(
    ({ from, to }) =>
      to === part &&
      getPart(system, from).type === 'queue' &&
      sliceLengths(run, from, period.fromUs / second, period.toUs / second).every((length) => length > 0),
  );
  return !hasMessages && sliceSent(listAttempts(run, part), period).length === 0;
}

/** Returns the time before which every request has ended, or is at least known to be slow. */
export function getKnownUs(run: Run): number {
  const nowUs = run.nowS * second;
  const recent = sliceSent(run.requests, { fromUs: nowUs - run.system.users.slowMs * ms, toUs: nowUs });
  return recent.find(({ endedUs }) => endedUs === NEVER)?.sentUs ?? nowUs;
}

/** Whether fewer requests and messages wait, or fewer reads miss a cache, than in the period before. */
function isImproving(run: Run, periodS: number): boolean {
  const { system, nowS } = run;
  const countWaiting = (fromS: number) =>
    sum(system.parts, ({ id }) => mean(sliceLengths(run, id, fromS, fromS + periodS)));
  const getMissRate = (id: string, fromS: number) =>
    mean(sliceSent(listAttempts(run, id), createPeriod(fromS, fromS + periodS)), (s) =>
      Number(s.reply === 'miss'),
    ) ?? 0;
  const earlierS = nowS - 2 * periodS;
  const laterS = nowS - periodS;
  return (
    countWaiting(laterS) < countWaiting(earlierS) - 5 ||
    system.parts.some(
      ({ id, type }) => type === 'cache' && getMissRate(id, laterS) < getMissRate(id, earlierS) - 0.03,
    )
  );
}

/** Returns the length above which a queue's messages count as a backlog. */
export const getBacklogThreshold = (system: System, part: string, baseline: Baseline): number =>
  (baseline.backlogs[part] ?? 0) + Math.max(10, getHealthyPerSecond(system, part));

/** Whether a backlog is left that hasn't been watched for long enough to tell how it drains. */
function needsDrainTime(run: Run, repairS: number, baseline: Baseline): boolean {
  return run.system.parts.some(({ id, type }) => {
    const lengths = sliceLengths(run, id, repairS - 1, run.nowS);
    const left = lengths.at(-1) ?? 0;
    if (type !== 'queue' || left <= getBacklogThreshold(run.system, id, baseline)) return false;
    const isFalling = left < (lengths.at(-20) ?? 0) && left < (max(lengths) ?? 0) * 0.98;
    return run.nowS - repairS < (isFalling ? 40 : MAX_RECOVERY_S);
  });
}

function watchRecovery(recorder: Recorder, baseline: Baseline, wasImpaired: boolean): Recovery {
  const { system, nowS: repairS } = recorder;
  for (let watchedS = CALM_S + 2; ; watchedS += 4) {
    recorder.advance(repairS + watchedS);
    if (recorder.isTooLarge) return { type: 'unknown', seconds: recorder.nowS - repairS };
    const known = { fromUs: repairS * second, toUs: getKnownUs(recorder) };
    const spellS = findSpellS(recorder, known, isImpaired, baseline.impaired, wasImpaired);
    const calmS = known.toUs / second - repairS - spellS;
    const isLast = watchedS >= MAX_RECOVERY_S;
    if (calmS >= CALM_S) {
      const isSettled =
        !needsDrainTime(recorder, repairS, baseline) &&
        !system.parts.some(
          (p) => hasWorkers(p) && isQueueGrowing(recorder, p.id, recorder.nowS - 12, recorder.nowS),
        );
      if (isSettled || isLast) return { type: 'recovered', seconds: spellS };
    } else if (
      watchedS >= MIN_STUCK_S &&
      calmS < 2 &&
      // A slow drain shows only over a long time, and one that has just begun only over a short one.
      ![watchedS / 2, 30, 10].some((periodS) => isImproving(recorder, periodS))
    )
      return { type: 'stuck', seconds: watchedS };
    else if (isLast) return { type: 'recovering', seconds: watchedS };
  }
}

/**
 * Simulates one fault and the recovery from it.
 * @param baseline Null only for the run without a fault.
 * @param options `minFaultS` makes the fault last at least this long, and `pool` reuses the objects of an earlier run.
 * @returns Null if the run is too large to reach even the shortest fault's end.
 */
export function runFault(
  system: System,
  fault: Fault | null,
  seed: number,
  baseline: Baseline | null,
  { minFaultS = 0, pool }: { minFaultS?: number; pool?: SpanPool } = {},
): FaultRun | null {
  const recorder = new Recorder(system, fault, seed, pool);
  const getCounted = () => {
    const toS = recorder.nowS - getLongestWaitS(system);
    return createPeriod(toS - COUNTED_S, toS);
  };
  recorder.advance(FAULT_START_S + Math.max(minFaultS, getShortestFaultS(system, fault)));
  if (recorder.isTooLarge) return null;
  let trend = findTrend(recorder, getCounted());
  // Until slow work has had time to end, only its shortest jobs would be measured.
  const slowWorkUs = fault?.type === 'slow' ? getPart(system, fault.part).workMs * fault.factor * ms : 0;
  const isTooEarly = (counted: Period) =>
    counted.fromUs < FAULT_START_S * second + 4 * slowWorkUs ||
    isFaultUntested(recorder, counted) ||
    isHarmRising(recorder, counted) ||
    system.parts.some((part) => hasStandingQueue(recorder, part, counted));
  while (
    (trend || isTooEarly(getCounted())) &&
    !recorder.isTooLarge &&
    recorder.nowS < FAULT_START_S + MAX_FAULT_S &&
    recorder.usedBudget < FAULT_BUDGET
  ) {
    recorder.advance(recorder.nowS + 20);
    trend = findTrend(recorder, getCounted());
  }
  const repairS = recorder.nowS;
  const settled = { run: recorder, repairS, counted: getCounted(), trend };
  if (!fault || !baseline?.isStable) return { ...settled, recovery: null, laterHarmS: 0 };
  const isFrequent = (test: RequestTest) =>
    measureRates(recorder, settled.counted, test).some((rate) => rate > 0.2);
  const recovery = watchRecovery(recorder.repair(), baseline, isFrequent(isImpaired));
  const afterwards = { fromUs: repairS * second, toUs: getKnownUs(recorder) };
  const laterHarmS = findSpellS(recorder, afterwards, isHarmed, baseline.harmed, isFrequent(isHarmed));
  return { ...settled, recovery, laterHarmS };
}
