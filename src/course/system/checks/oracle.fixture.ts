/** Checks a row of the table against its run's raw trace: the shares, the damage, each fact, its sentence, and the blame. */

import { greatest, group, mean, quantile, rollup, sum } from 'd3-array';
import { second } from '#/engine/units';
import type { Reason } from '../explain/explain-run';
import type { Fact } from '../explain/facts';
import { describeFact } from '../explain/sentences';
import { describeFault, isSameFault } from '../fault';
import { FAULT_START_S, SHOCK } from '../protocol/timing';
import { type Call, getCall, getPart, listFallbacks, type System } from '../system';
import { computeHealthy, computeRow, type FaultRow } from '../table';
import { createPicker, createRandomSystem, pickFault } from './random-system.fixture';
import {
  getStartUs,
  getWorkEndUs,
  isSuccess,
  type MadeCall,
  type Message,
  type TracedRequest,
  type TracedRun,
  traceRun,
} from './trace-reader.fixture';

type Period = Reason['period'];
type Measures = NonNullable<FaultRow['measures']>;

const FAULT_START_US = FAULT_START_S * second;

const getShare = <T>(items: readonly T[], test: (item: T) => boolean) =>
  items.filter(test).length / (items.length || 1);
const isIn = ({ fromUs, toUs }: Period, atUs: number) => atUs >= fromUs && atUs < toUs;
const getOverlap = (period: Period, fromUs: number, toUs: number) =>
  Math.max(0, Math.min(toUs, period.toUs) - Math.max(fromUs, period.fromUs));

/** Lists the fields of `expected` in which `actual` differs. Numbers may differ by a hundredth. */
function listDifferences(actual: object, expected: object): string[] {
  return Object.entries(expected).flatMap(([key, value]) => {
    const found = (actual as Record<string, unknown>)[key];
    const isClose =
      typeof value === 'number' &&
      typeof found === 'number' &&
      Math.abs(found - value) <= Math.abs(value) / 100 + 1e-9;
    return isClose || found === value ? [] : `${key} is ${found}, but the trace has ${value}`;
  });
}

/** Returns what the fields of a fact must be. `isTrue` stands for what its type claims. */
function rebuildFact(run: TracedRun, { fault }: FaultRow, { period, phase }: Reason, fact: Fact): object {
  const { system } = run;
  const lengthUs = period.toUs - period.fromUs;
  const isCounted = (fromUs: number, toUs: number) =>
    toUs < Infinity && isIn(period, phase === 'onset' ? fromUs : toUs);
  const listCalls = (test: (made: MadeCall) => boolean) =>
    run.calls.filter(
      (c) => test(c) && c.job.reply !== 'crash' && c.ending !== 'crash' && isCounted(c.fromUs, c.toUs),
    );
  if ('call' in fact && 'caller' in fact) {
    const calls = listCalls(({ call, job }) => call.id === fact.call && job.part === fact.caller);
    if (fact.type === 'lag') {
      const { skips } = getCall(system, fact.call);
      const stored = run.messages.filter(
        ({ part, reply, body }) =>
          part === fact.caller && reply === 'answer' && !skips.includes(system.kinds[body.kind]?.id ?? ''),
      );
      const countOpen = (atUs: number) =>
        calls.filter(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs).length;
      return {
        perSecond: (stored.filter(({ doneUs }) => isIn(period, doneUs)).length * second) / lengthUs,
        confirmedPerSecond: (calls.filter(isSuccess).length * second) / lengthUs,
        isTrue: calls.every(({ fromUs }) => countOpen(fromUs) <= fact.limit),
      };
    }
    if (fact.type !== 'wait')
      return { share: getShare(calls, (c) => c.ending === fact.type && c.attempts.length === 0) };
    const meanUs = mean(calls, ({ fromUs, toUs }) => toUs - fromUs) ?? null;
    return {
      meanUs,
      failedShare: getShare(calls, (made) => !isSuccess(made)),
      varies: getShare(calls, (c) => Math.abs((c.toUs - c.fromUs) / (meanUs ?? 1) - 1) > 0.2) > 0.2,
      hasRetries: getShare(calls, (c) => c.attempts.length + Number(c.ending === 'breaker') > 1) > 0.5,
    };
  }

  const part = getPart(system, fact.part);
  const jobs = run.messages.filter((message) => message.part === part.id);
  const sent = jobs.filter(({ sentUs }) => isIn(period, sentUs));
  const arrived = sent.filter(({ arrivedUs }) => arrivedUs < Infinity);
  const listTimes = (getFromUs: (job: Message) => number, getToUs: (job: Message) => number) =>
    jobs
      .filter(
        (job) => job.timers.length > 0 && job.reply !== 'crash' && isCounted(getFromUs(job), getToUs(job)),
      )
      .map((job) => getToUs(job) - getFromUs(job));
  const holdUs = mean(
    listTimes(getStartUs, (job) => (part.type === 'loop' ? getWorkEndUs(job) : job.doneUs)),
  );
  const perSecond = (arrived.length * second) / lengthUs;
  const isOneDown = fault?.type === 'replica' && fault.part === part.id && phase !== 'afterwards';
  const workers = part.workers * (part.type === 'database' ? 1 : part.replicas - Number(isOneDown));
  switch (fact.type) {
    case 'silent':
      return { share: sent.length > 0 ? 1 - arrived.length / sent.length : 1, isTrue: fact.share > 0 };
    case 'cut': {
      const isThere = ({ caller }: Message) => caller === fact.caller;
      return { isTrue: jobs.some(isThere) && !arrived.some(isThere) };
    }
    case 'refusal':
      return { isTrue: arrived.length > 0 && arrived.every(({ reply }) => reply === 'refusal') };
    case 'throttle':
      return { share: getShare(arrived, ({ reply }) => reply === 'throttle'), isTrue: part.capacity > 0 };
    case 'unused':
      return { isTrue: sent.length === 0 };
    case 'work': {
      const times = listTimes(getStartUs, getWorkEndUs);
      return { meanUs: mean(times), p95Us: times.length < 20 ? null : quantile(times, 0.95) };
    }
    case 'load':
      return {
        perSecond,
        capacity: (workers * second) / (holdUs as number),
        retryShare: getShare(arrived, ({ isRetry }) => isRetry),
      };
    case 'hits':
      return {
        share: mean(
          listCalls(({ call }) => call.to === part.id),
          ({ ending }) => Number(ending === 'answer'),
        ),
      };
    case 'held': {
      const calls = jobs.flatMap((job) => job.calls);
      const held = rollup(
        calls,
        (same) => sum(same, (c) => getOverlap(period, c.fromUs, c.toUs)),
        (c) => c.call.id,
      );
      const [call, heldUs] = greatest(held, ([, us]) => us) ?? [];
      const needed = holdUs === undefined ? null : (perSecond * holdUs) / second;
      return { call, held: (heldUs ?? 0) / lengthUs, workers, needed, isTrue: part.type === 'threads' };
    }
    case 'queue': {
      const waitUs = mean(listTimes(({ arrivedUs }) => arrivedUs, getStartUs)) ?? 0;
      const rejectedShare = getShare(arrived, ({ reply }) => reply === 'rejection');
      return { waitUs: waitUs >= 50_000 ? waitUs : null, rejectedShare };
    }
    case 'shared': {
      const own = run.messages.filter(({ body }) => system.kinds[body.kind]?.id === fact.kind);
      const calls = (id: string) => own.some((message) => message.part === id);
      return { isTrue: calls(part.id) && !calls(fact.avoided) && part.type !== 'queue' };
    }
  }
}

const UNITS: Readonly<Record<string, readonly [field: RegExp, scale: number]>> = {
  '%': [/[sS]hare$/, 0.01],
  ms: [/Us$/, 1000],
  s: [/Us$/, second],
  '': [/^(perSecond|confirmedPerSecond|limit|capacity|held|workers|needed)$/, 1],
};

/** The numbers of a sentence must be the fact's, rounded and in their order, and so must its names. */
function checkSentence(system: System, fact: Fact): string[] {
  const sentence = describeFact(system, fact);
  const fields = Object.entries(fact);
  const numbers = sentence
    .replace(/1 in 20|(under|less than) 1( %)?/g, '')
    .matchAll(/(\d[\d,.]*\d|\d)\s?(%|m?s\b)?/g);
  const problems = [...numbers].flatMap(([text, digits = '', unit = '']) => {
    const [pattern, scale] = UNITS[unit] as (typeof UNITS)[string];
    const printed = Number(digits.replaceAll(',', ''));
    const margin = printed * 0.05 + (unit === '%' || fact.type === 'held' ? 1 : 0);
    const index = fields.findIndex(
      ([key, value]) => pattern.test(key) && Math.abs(Number(value) / scale - printed) <= margin,
    );
    fields.splice(0, index + 1);
    return index < 0 ? `${text} is not the fact’s` : [];
  });
  const callee = 'call' in fact ? getCall(system, fact.call).to : null;
  const required = Object.entries(fact).flatMap(([key, id]) =>
    /^(part|caller|kind|avoided)$/.test(key) ? id : [],
  );
  const allowed = [
    ...required,
    ...(callee ? [callee, ...listFallbacks(system, callee).map(({ to }) => to)] : []),
  ];
  for (const { id, name } of [...system.parts, ...system.kinds])
    if (sentence.includes(name) ? !allowed.includes(id) : required.includes(id))
      problems.push(`${name} is misplaced`);
  return problems.map((problem) => `${problem} in “${sentence}”`);
}

/** Adds up, by part, where an attempt spent its time. A refusal that failed it outweighs any time. */
function addLosses(attempt: Message, untilUs: number, losses: Map<string, number>, isFatal: boolean): void {
  const add = (part: string, us: number) => losses.set(part, (losses.get(part) ?? 0) + us);
  const waited = { fromUs: attempt.sentUs, toUs: Math.min(attempt.endedUs, untilUs) };
  if (isFatal && /refusal|rejection|throttle/.test(attempt.ending)) add(attempt.part, Infinity);
  const calls =
    attempt.reply === 'crash'
      ? []
      : attempt.calls.filter(({ fromUs }) => fromUs < attempt.doneUs || attempt.reply === 'failure');
  add(attempt.part, getOverlap(waited, attempt.sentUs, calls[0]?.fromUs ?? Infinity));
  for (const made of calls) {
    const isCause = isFatal && attempt.ending === 'failure' && made === calls.at(-1);
    if (isCause) add(made.call.to, /breaker|bulkhead/.test(made.ending) ? Infinity : 0);
    if (isCause) for (const part of losses.keys()) if (losses.get(part) !== Infinity) losses.delete(part);
    // The pauses before retries are lost to the part that failed.
    const attemptsUs = sum(made.attempts, (child) => getOverlap(waited, child.sentUs, child.endedUs));
    add(made.call.to, getOverlap(waited, made.fromUs, made.toUs) - attemptsUs);
    for (const child of made.attempts) {
      // All the time of an attempt that had to be repeated was lost to what made it fail.
      const isWasted = !isCause && child.ending === 'failure' && made.attempts.length > 1;
      if (isWasted) add(findPlace(child), getOverlap(waited, child.sentUs, child.endedUs));
      else addLosses(child, waited.toUs, losses, isCause);
    }
  }
}

function findPlace(attempt: Message): string {
  const losses = new Map<string, number>();
  addLosses(attempt, Infinity, losses, true);
  return greatest(losses, ([, us]) => us)?.[0] as string;
}

/** Of the tries of the most harmed kind, a fair share must have been refused, or lost most time, at a blamed part. */
function checkBlame({ system, requests }: TracedRun, { period, facts }: Reason): string[] {
  const blamed = facts.flatMap((fact) =>
    'call' in fact && fact.type !== 'held' ? getCall(system, fact.call).to : fact.part,
  );
  const kinds = [
    ...group(
      requests.filter(({ sentUs }) => isIn(period, sentUs)),
      ({ kind }) => kind,
    ).values(),
  ];
  const isHarmed = ({ status }: TracedRequest) => status !== 'served';
  const harmed = greatest(kinds, (all) => getShare(all, isHarmed)) ?? [];
  if (getShare(harmed, isHarmed) < 0.05) return [];
  // The answer that follows a failed try is not what harmed the request.
  const tries = harmed
    .filter(isHarmed)
    .flatMap((r) => r.tries.filter((t, index) => index === 0 || !isSuccess(t)));
  const places = tries.map(findPlace);
  const isBlamed = (part: string) => blamed.includes(part);
  return getShare(places, isBlamed) >= 0.25
    ? []
    : [`it blames ${blamed}, but requests suffered at ${[...new Set(places)]}`];
}

/** Lists the optional calls that failed for an answered attempt, other than those to a cache with a source. */
function listSkipped(system: System, { calls, part }: Message, hasDeliveries: boolean): Call[] {
  const isQueue = getPart(system, part).type === 'queue';
  if (isQueue && !hasDeliveries) return [];
  return calls.flatMap((made) => {
    if (isSuccess(made)) return listSkipped(system, made.attempts.at(-1) as Message, hasDeliveries);
    return isQueue || listFallbacks(system, made.call.to).length > 0 ? [] : made.call;
  });
}

/** Lists the calls behind the caches that had an entry for an answered attempt. */
const listBypassed = (system: System, { calls }: Message): Call[] =>
  calls.filter(isSuccess).flatMap(({ call, ending, attempts }) => {
    const isHit = ending === 'answer' && getPart(system, call.to).type === 'cache';
    return isHit ? listFallbacks(system, call.to) : listBypassed(system, attempts.at(-1) as Message);
  });

function checkShares({ system, requests }: TracedRun, period: Period, shares: Measures['shares']): string[] {
  return shares.flatMap((actual, index) => {
    const own = requests.filter((r) => r.kind === index && isIn(period, r.sentUs) && r.endedUs < Infinity);
    const getStatusShare = (wanted: string) => getShare(own, ({ status }) => status === wanted);
    return listDifferences(actual, {
      count: own.length,
      served: getStatusShare('served'),
      slow: getStatusShare('slow'),
      failed: getStatusShare('failed'),
      incomplete: getShare(
        own,
        (r) => r.status !== 'failed' && listSkipped(system, r.tries.at(-1) as Message, false).length > 0,
      ),
    });
  });
}

/** Replays a request's jobs in the order of their starts, as receivers that remember idempotency keys would. */
function findDamageTypes(system: System, { tries, status, kind }: TracedRequest): string[] {
  const listJobs = (job: Message, path: readonly Message[]): { job: Message; path: readonly Message[] }[] =>
    job.children.flatMap((child) => [{ job: child, path }, ...listJobs(child, [...path, child])]);
  const all = tries.flatMap((attempt) => listJobs(attempt, []));
  const accepted = new Map<Message, string>();
  for (const { job, path } of all
    .filter((e) => e.job.timers.length > 0)
    .sort((a, b) => getStartUs(a.job) - getStartUs(b.job))) {
    const route = [...path, job].map(({ call }) => call?.id).join();
    const isKnown = [...accepted].some(
      ([other, otherRoute]) =>
        otherRoute === route && (other.reply === 'answer' || other.doneUs > getStartUs(job)),
    );
    if (path.every((outer) => accepted.has(outer)) && !(job.call?.effect === 'keyed' && isKnown))
      accepted.set(job, route);
  }
  const done = [...accepted].filter(([job]) => job.reply === 'answer' && job.call?.effect !== 'reads');
  const lacksChange = (call: Call): boolean => {
    if (call.skips.includes(system.kinds[kind]?.id ?? '')) return false;
    if (call.effect !== 'reads') return !done.some(([job]) => job.call === call);
    return system.calls.some((next) => next.from === call.to && lacksChange(next));
  };
  const isTakenOn = ({ arrivedUs, reply }: Message) =>
    arrivedUs < Infinity && [null, 'answer'].includes(reply);
  const isLost = (call: Call) =>
    lacksChange(call) && !all.some(({ job }) => job.call === call && isTakenOn(job));
  const last = tries.at(-1) as Message;
  const found = {
    'done twice': new Set(done.map(([, route]) => route)).size < done.length,
    'failed but done': status === 'failed' && done.length > 0,
    lost:
      status !== 'failed' && [...listSkipped(system, last, true), ...listBypassed(system, last)].some(isLost),
  };
  return Object.entries(found).flatMap(([type, isFound]) => (isFound ? type : []));
}

function checkDamage({ system, requests }: TracedRun, { damage }: Measures, recoveredUs: number): string[] {
  const ended = requests.filter(
    (r) => r.sentUs < recoveredUs && r.endedUs >= FAULT_START_US && r.endedUs < Infinity,
  );
  const found = ended.flatMap((request) =>
    findDamageTypes(system, request).map((type) => `${request.kind} ${type}`),
  );
  const expected = [...group(found, (key) => key)].map(
    ([key, { length }]) =>
      `${key}: ${length} of ${ended.filter(({ kind }) => key.startsWith(`${kind}`)).length}`,
  );
  const actual = damage.map(({ kind, type, count, total }) => `${kind} ${type}: ${count} of ${total}`);
  return `${actual.sort()}` === `${expected.sort()}`
    ? []
    : [`damage is ${actual}, but the trace has ${expected}`];
}

/** A green verdict must hold for the whole fault, and a part that is down must not leave messages waiting unseen. */
function checkGreen(
  { requests, calls }: TracedRun,
  { label }: FaultRow['verdict'],
  { damage }: Measures,
  counted: Period,
): string[] {
  const during = requests.filter(({ sentUs }) => sentUs >= FAULT_START_US && sentUs < counted.toUs);
  const deliveries = calls.filter(
    ({ job, fromUs }) => fromUs >= job.doneUs && job.children.length > 0 && isIn(counted, fromUs),
  );
  const problems = {
    'requests were harmed': label === 'all served' && during.some(({ status }) => status !== 'served'),
    'a request failed': requests.some((r) => hasEnded(r) && r.status === 'failed'),
    'data is wrong': damage.length > 0,
    'a consumer confirms nothing': [
      ...group(
        deliveries.filter(({ attempts }) => attempts.length > 0),
        ({ call }) => call,
      ).values(),
    ].some((same) => !same.some(isSuccess)),
  };
  return Object.entries(problems).flatMap(([text, isFound]) => (isFound ? `it is green, but ${text}` : []));
}

const hasEnded = ({ endedUs }: TracedRequest) => endedUs >= FAULT_START_US && endedUs < Infinity;

/** The counts must be those of all the row's runs, and enough if it is green. */
function checkTally(
  system: System,
  { fault, runs, tally, verdict }: FaultRow,
  worst: { seed: number; run: TracedRun },
): string[] {
  const traces = runs.flatMap((run) => {
    if ('shockS' in run || !isSameFault(run.fault, fault)) return [];
    const { seed, faultS, runS } = run;
    return seed === worst.seed
      ? worst.run
      : traceRun(system, fault, seed, { repairS: FAULT_START_S + faultS, endS: runS });
  });
  const ended = traces.flatMap(({ requests }) => requests.filter(hasEnded));
  const failedCount = ended.filter(({ status }) => status === 'failed').length;
  const isShort = system.kinds.some((_, index) => ended.filter(({ kind }) => kind === index).length < 300);
  return [
    ...(tally?.endedCount === ended.length && tally.failedCount === failedCount
      ? []
      : [`its counts are not ${failedCount} of ${ended.length}`]),
    ...(verdict.tone === 'fine' && (isShort || failedCount > 0)
      ? ['it is green, but too few were served']
      : []),
  ];
}

/** After a shock, a system must be as well as before if the row says so. */
function checkShock({ requests }: TracedRun, { shock, measures }: FaultRow, shockS: number): string[] {
  if (shock?.type !== 'recovered') return [];
  const later = requests.filter(
    (r) => r.sentUs >= (shockS + SHOCK.seconds + shock.seconds) * second && hasEnded(r),
  );
  const usual = Math.max(...(measures?.shares ?? []).map(({ failed }) => failed));
  const failed = later.filter(({ status }) => status === 'failed');
  return failed.length > 2 + later.length * (2 * usual + 0.05)
    ? [`it is stable, but then ${failed.length} of ${later.length} requests fail`]
    : [];
}

function checkRecovery({ requests }: TracedRun, { recovery }: Measures, repairS: number): string[] {
  if (recovery?.type !== 'recovered') return [];
  const fromS = repairS + recovery.seconds;
  const later = requests.filter(({ sentUs, endedUs }) => sentUs >= fromS * second && endedUs < Infinity);
  const failed = later.filter(({ status }) => status === 'failed');
  return failed.length > 2 + later.length / 20
    ? [`it has recovered, but then ${failed.length} of ${later.length} requests fail`]
    : [];
}

/**
 * Returns all that is false in a row.
 * @param isHealthy Whether the system serves its users when nothing fails.
 */
export function checkRow(system: System, row: FaultRow, isHealthy: boolean): string[] {
  const { fault, seed, measures, verdict, reasons } = row;
  if (!measures) return verdict.tone === 'fine' ? ['it is green without a run'] : [];
  const repairS = FAULT_START_S + measures.faultS;
  const run = traceRun(system, fault, seed, { repairS, endS: measures.runS });
  const [shocked] = row.runs.flatMap((other) =>
    'shockS' in other && isSameFault(other.fault, fault)
      ? {
          shockS: other.shockS,
          run: traceRun(system, fault, seed, { shockS: other.shockS, endS: other.runS }),
        }
      : [],
  );
  const getRun = ({ phase }: Reason) => (phase === 'shock' ? (shocked?.run as TracedRun) : run);
  const { patienceMs, retries } = system.users;
  const toUs = (repairS - Math.ceil((patienceMs * (retries + 1)) / 1000 + retries)) * second;
  const counted = { fromUs: toUs - 30 * second, toUs };
  const { onset } = measures;
  const early = { fromUs: FAULT_START_US, toUs: FAULT_START_US + (onset?.seconds ?? 0) * second };
  const later = { fromUs: repairS * second, toUs: (repairS + measures.laterHarmS) * second };
  const checkFact = (reason: Reason, fact: Fact, previous: Fact | undefined) => [
    ...listDifferences({ ...fact, isTrue: true }, rebuildFact(getRun(reason), row, reason, fact)),
    ...checkSentence(system, fact),
    ...(fact.type === 'held'
      ? listDifferences(previous ?? {}, { type: 'wait', call: fact.call, caller: fact.part })
      : []),
  ];
  const hasReason = reasons.some(({ phase }) => phase === 'settled');
  return [
    ...checkShares(run, counted, measures.shares),
    ...checkShares(run, early, onset?.shares ?? []),
    ...checkShares(run, later, measures.laterShares),
    ...checkDamage(
      run,
      measures,
      (repairS + Math.max(measures.laterHarmS, measures.recovery?.seconds ?? 0)) * second,
    ),
    ...(verdict.tone === 'fine' ? checkGreen(run, verdict, measures, counted) : []),
    ...(verdict.tone === 'fine' && row.shock?.type !== 'recovered' ? ['it is green without a shock'] : []),
    ...(shocked ? checkShock(shocked.run, row, shocked.shockS) : []),
    ...checkTally(system, row, { seed, run }),
    ...(isHealthy ? checkRecovery(run, measures, repairS) : []),
    ...(fault && !hasReason ? ['it has no reason'] : []),
    ...reasons.flatMap((reason) => [
      ...checkBlame(getRun(reason), reason).map((problem) => `${reason.phase}: ${problem}`),
      ...reason.facts.flatMap((fact, index) => {
        const problems = checkFact(reason, fact, reason.facts[index - 1]);
        return problems.length > 0 ? `${reason.phase}, fact ${fact.type}: ${problems.join('; ')}` : [];
      }),
    ]),
  ];
}

/** Returns all that is false in four rows of a random system. */
export function checkRandomSystem(seed: number): string[] {
  const system = createRandomSystem(seed);
  const pick = createPicker(-seed);
  const { row: healthy, baseline } = computeHealthy(system);
  const rows = [healthy, ...[1, 2, 3].map(() => computeRow(system, pickFault(pick, system), baseline))];
  return rows.flatMap((row) =>
    checkRow(system, row, healthy.verdict.tone === 'fine').map(
      (problem) => `${describeFault(system, row.fault)}: ${problem}`,
    ),
  );
}
