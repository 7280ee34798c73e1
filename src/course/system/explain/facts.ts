/** Finds the facts that explain a period of a run, in the order of cause and effect. All numbers are from that period. */

import { greatest, group, mean, sum } from 'd3-array';
import { second } from '#/engine/units';
import { getFailedPart } from '../fault';
import { type CallRecord, type Load, listCallRecords, measureLoad } from '../run/load';
import { groupRequests, type RequestTest } from '../run/shares';
import { listAttempts, type Period, type Run, type Span, sliceSent } from '../run/spans';
import { type Call, findReachable, getPart, hasWorkers, listFallbacks, type RequestKind } from '../system';
import { blameAttempts, blameRequest, type Cause } from './blame';

/** `part`, `caller` and `call` are ids. Shares are from 0 to 1. */
export type Fact =
  /** `share` of the attempts that were sent to the part never arrived, or were lost in its crash. */
  | { readonly type: 'silent'; readonly part: string; readonly share: number }
  | { readonly type: 'cut'; readonly caller: string; readonly part: string }
  | { readonly type: 'refusal' | 'unused'; readonly part: string }
  | { readonly type: 'work'; readonly part: string; readonly meanUs: number; readonly p95Us: number }
  | {
      readonly type: 'load';
      readonly part: string;
      readonly perSecond: number;
      /** Its workers divided by the mean time for which a request holds one. */
      readonly capacity: number;
      readonly retryShare: number;
    }
  /** `share` of the reads got an entry from the cache. */
  | { readonly type: 'hits'; readonly part: string; readonly share: number }
  | {
      readonly type: 'wait';
      readonly call: string;
      readonly caller: string;
      /** Over all attempts of a call. Null if no call ended in the period. */
      readonly meanUs: number | null;
      /** Whether many waits are far from their mean. */
      readonly varies: boolean;
      readonly failedShare: number;
      readonly hasRetries: boolean;
      /** Whether the wait is why users are harmed. */
      readonly isHarmful: boolean;
    }
  | {
      readonly type: 'breaker' | 'bulkhead';
      readonly call: string;
      readonly caller: string;
      /** Of the calls. */
      readonly share: number;
    }
  | {
      readonly type: 'held';
      readonly part: string;
      readonly call: string;
      readonly held: number;
      readonly workers: number;
      /** Arrivals per second times the time for which each holds a worker (Little's law). */
      readonly needed: number | null;
    }
  | {
      readonly type: 'queue';
      readonly part: string;
      readonly waitUs: number | null;
      readonly rejectedShare: number;
    }
  /** The kind never calls `avoided`, but needs the workers of `part`. */
  | { readonly type: 'shared'; readonly kind: string; readonly part: string; readonly avoided: string };

/** Blaming every request would cost more than the run. */
const SAMPLE_SIZE = 100;
/** A cause is told if it is the most frequent, or has this share. */
const MIN_CAUSE_SHARE = 0.3;
/** Shorter waits in a queue aren't worth a sentence. */
const MIN_QUEUED_US = 50_000;

function sample<T>(items: readonly T[]): readonly T[] {
  const step = items.length / SAMPLE_SIZE;
  return step <= 1 ? items : Array.from({ length: SAMPLE_SIZE }, (_, i) => items[Math.floor(i * step)] as T);
}

const getCauseKey = ({ type, part, path }: Cause) => `${type} ${part} ${path.map(({ id }) => id)}`;
const getShare = <T>(items: readonly T[], test: (item: T) => boolean) =>
  mean(items, (i) => Number(test(i))) ?? 0;
const isBlocked = ({ ending }: Span) => ending === 'breaker' || ending === 'bulkhead';

function memoize<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const values = new Map<Key, Value>();
  return (key) => {
    if (!values.has(key)) values.set(key, compute(key));
    return values.get(key) as Value;
  };
}

/** Drops each fact that was already told. */
export const deduplicateFacts = (facts: readonly Fact[], told = new Set<string>()): Fact[] =>
  facts.filter((fact) => {
    const key = JSON.stringify({ ...fact, isHarmful: undefined });
    return !told.has(key) && told.add(key);
  });

export function createExplainer(run: Run, period: Period) {
  const { system, fault } = run;
  const nowUs = run.nowS * second;
  const getLoad = memoize((part: string): Load => measureLoad(run, part, period));
  const getRecords = memoize((call: Call): CallRecord[] => listCallRecords(run, call, period));
  const listSent = (call: Call) =>
    sliceSent(listAttempts(run, call.to), period).filter((s) => s.call === call);

  /** Returns the part that makes a call. For a call behind a cache, that is the cache's most frequent caller. */
  function findCaller(call: Call): string {
    if (getPart(system, call.from).type !== 'cache') return call.from;
    const callers = group(listSent(call), ({ parent }) => parent?.part);
    return greatest(callers, ([, spans]) => spans.length)?.[0] ?? call.from;
  }

  function describeSilence(part: string, call: Call | undefined): Fact {
    if (fault?.type === 'cut' && call) return { type: 'cut', caller: findCaller(call), part };
    const sent = sliceSent(listAttempts(run, part), period).filter((span) => !isBlocked(span));
    return {
      type: 'silent',
      part,
      share: getShare(sent, ({ node, reply }) => node === null || reply === 'crash'),
    };
  }

  function describeWork(part: string): Fact[] {
    const { work } = getLoad(part);
    return work ? [{ type: 'work', part, ...work }] : [];
  }

  function describeLoad(part: string): Fact[] {
    const { perSecond, workers, holdUs, arrivals } = getLoad(part);
    if (!holdUs || !hasWorkers(getPart(system, part))) return [];
    const capacity = (workers * second) / holdUs;
    return [{ type: 'load', part, perSecond, capacity, retryShare: getShare(arrivals, (s) => s.isRetry) }];
  }

  function describeQueue(part: string): Fact[] {
    const { queuedUs, arrivals } = getLoad(part);
    const rejectedShare = getShare(arrivals, ({ reply }) => reply === 'rejection');
    const waitUs = queuedUs !== null && queuedUs >= MIN_QUEUED_US ? queuedUs : null;
    return waitUs === null && rejectedShare === 0 ? [] : [{ type: 'queue', part, waitUs, rejectedShare }];
  }

  function describeHits(part: string): Extract<Fact, { type: 'hits' }> {
    const reads = system.calls.filter(({ to }) => to === part).flatMap(getRecords);
    return { type: 'hits', part, share: getShare(reads, ({ last }) => last.ending === 'answer') };
  }

  const isSlowed = (part: string) => (getLoad(part).work?.meanUs ?? 0) > getPart(system, part).workMs * 1500;

  function describeWait(call: Call, isHarmful: boolean): Fact {
    const records = getRecords(call);
    const meanUs = mean(records, ({ waitUs }) => waitUs) ?? null;
    return {
      type: 'wait',
      call: call.id,
      caller: findCaller(call),
      meanUs,
      varies: meanUs !== null && getShare(records, (r) => Math.abs(r.waitUs - meanUs) > meanUs / 5) > 0.2,
      failedShare: getShare(records, ({ isAnswered }) => !isAnswered),
      hasRetries: getShare(records, ({ attempts }) => attempts.length > 1) > 0.5,
      isHarmful,
    };
  }

  const describePolicies = (call: Call): Fact[] =>
    (['breaker', 'bulkhead'] as const).flatMap((type) => {
      const share = getShare(getRecords(call), ({ last }) => last.ending === type);
      return share > 0 ? { type, call: call.id, caller: findCaller(call), share } : [];
    });

  /** Finds where the attempts of a call that were sent lost most of their time, or why they failed. */
  function findCallCause(call: Call): Cause | undefined {
    const sent = listSent(call).filter((span) => !isBlocked(span));
    const blamed = sample(sent).map((span) => ({
      cause: blameAttempts([span], Math.min(nowUs, period.toUs)),
      // A refusal takes no time, but the retries after it do.
      weight: Math.min(span.endedUs, period.toUs) - span.sentUs + (span.ending === 'answer' ? 0 : 50_000),
    }));
    const groups = group(blamed, ({ cause }) => getCauseKey(cause)).values();
    return greatest(groups, (entries) => sum(entries, ({ weight }) => weight))?.[0]?.cause;
  }

  /** Says why a call fails or takes long, without the call itself. Work that takes its usual time needs no words. */
  function explainSlowCall(call: Call): Fact[] {
    const cause = findCallCause(call);
    if (!cause || (cause.type === 'work' && !isSlowed(cause.part))) return [];
    return explainCause({ ...cause, path: cause.path.slice(1) }, call);
  }

  /** Says why a part's queue is long: what held its workers, and why that took so long. */
  function explainQueue(part: string): Fact[] {
    const load = getLoad(part);
    if (!hasWorkers(getPart(system, part))) return describeQueue(part);
    const [call, held] = greatest(load.held, ([, workers]) => workers) ?? [null, 0];
    if (call === null) return [...explainDemand(part), ...describeLoad(part), ...describeQueue(part)];
    const needed = load.holdUs === null ? null : (load.perSecond * load.holdUs) / second;
    // With workers to spare for what arrives now, the queue is left from earlier, and the call is not to blame.
    if (load.busy > load.workers * 0.9 && needed !== null && needed < load.workers * 0.8)
      return [...describeLoad(part), ...describeQueue(part)];
    return [
      ...explainSlowCall(call),
      describeWait(call, true),
      { type: 'held', part, call: call.id, held, workers: load.workers, needed },
      ...describeQueue(part),
    ];
  }

  /** Says what has changed for a part that is overloaded by its own work. */
  function explainDemand(part: string): Fact[] {
    const { arrivals } = getLoad(part);
    const busiest = greatest(
      group(arrivals, ({ call }) => call),
      ([, spans]) => spans.length,
    )?.[0];
    const source = busiest && getPart(system, busiest.from);
    const facts = isSlowed(part) ? describeWork(part) : [];
    if (source?.type !== 'cache') return facts;
    const hits = describeHits(source.id);
    return 1 - hits.share > 1.5 * (1 - source.hitPercent / 100) ? [...facts, hits] : facts;
  }

  function explainRoot({ type, part }: Cause, call: Call | undefined): Fact[] {
    switch (type) {
      case 'silent':
        return [describeSilence(part, call)];
      case 'refusal':
        return [{ type, part }];
      case 'work':
        return describeWork(part);
      case 'queue':
        return explainQueue(part);
      case 'breaker':
      case 'bulkhead':
        return call ? explainSlowCall(call) : [];
    }
  }

  /**
   * Tells a cause, and then the calls on its path that matter, from the inside out.
   * @param outerCall The call before the path, which the caller of this function tells.
   */
  function explainCause(cause: Cause, outerCall?: Call): Fact[] {
    const calls = cause.path.toReversed();
    const facts = explainRoot(cause, calls[0] ?? outerCall);
    for (const [index, call] of calls.entries()) {
      if (getPart(system, call.from).type === 'cache') facts.push(describeHits(call.from));
      if (index === 0) facts.push(...describePolicies(call));
      if (index === 0 || call.isOptional) facts.push(describeWait(call, true));
    }
    return facts;
  }

  /** Adds that a kind suffers for a part that it never calls. */
  function describeSharing(kind: RequestKind, cause: Cause, facts: readonly Fact[]): Fact[] {
    const avoided = getFailedPart(fault);
    const isBlamed = facts.some((fact) => 'part' in fact && fact.part === avoided);
    if (cause.type !== 'queue' || avoided === null || !isBlamed) return [];
    if (findReachable(system, kind.entry, kind.id).has(avoided)) return [];
    return [{ type: 'shared', kind: kind.id, part: cause.part, avoided }];
  }

  return {
    /**
     * Explains the requests that meet a test, for each kind that is selected by its index.
     * @returns One list of facts for each main cause. A fact is told only once.
     */
    explainRequests(test: RequestTest, isSelected: (kind: number) => boolean): Fact[][] {
      const stories = groupRequests(run, period).flatMap((requests, index) => {
        if (!isSelected(index)) return [];
        const causes = sample(requests.filter((r) => test(system, r))).map((r) => blameRequest(r, nowUs));
        const groups = [...group(causes, getCauseKey).values()].sort((a, b) => b.length - a.length);
        return groups
          .filter(({ length }, rank) => rank === 0 || length >= causes.length * MIN_CAUSE_SHARE)
          .map(([cause]) => {
            const facts = explainCause(cause as Cause);
            return [...facts, ...describeSharing(system.kinds[index] as RequestKind, cause as Cause, facts)];
          });
      });
      const told = new Set<string>();
      return stories.map((facts) => deduplicateFacts(facts, told)).filter(({ length }) => length > 0);
    },

    /** Says what becomes of a call that does users no harm. */
    explainCall(call: Call): Fact[] {
      if (listSent(call).length === 0) return [];
      const fallbacks = listFallbacks(system, call.to);
      return [
        ...explainSlowCall(call),
        ...describePolicies(call),
        describeWait(call, false),
        ...(getFailedPart(fault) === call.to ? fallbacks.flatMap(({ to }) => describeLoad(to)) : []),
      ];
    },

    explainQueue,

    /** Says how busy a part is. */
    describePart(part: string): Fact[] {
      if (sliceSent(listAttempts(run, part), period).length === 0) return [{ type: 'unused', part }];
      return [...(isSlowed(part) ? describeWork(part) : []), ...describeLoad(part), ...describeQueue(part)];
    },
  };
}
