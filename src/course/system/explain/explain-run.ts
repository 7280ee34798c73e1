/** Chooses which periods of a run need an explanation, and what in them. */

import { greatest } from 'd3-array';
import { second } from '#/engine/units';
import { getFailedPart } from '../fault';
import { computeLoads, getUtilization } from '../loads';
import { FAULT_START_S } from '../protocol/timing';
import type { Measures } from '../run/measure';
import type { FaultRun } from '../run/run-fault';
import { groupRequests, isHarmed, measureRates, type RequestTest, type Shares } from '../run/shares';
import {
  createPeriod,
  isAnswered,
  listAttempts,
  type Period,
  type Run,
  type Span,
  sliceSent,
} from '../run/spans';
import { getKnownUs } from '../run/watch-recovery';
import { FAILING_SHARE, isStuck, isWorking, type Phase } from '../symptoms';
import { type Call, getCall, getPart, listCallsFrom } from '../system';
import { createExplainer, deduplicateFacts, type Fact } from './facts';

export interface Reason {
  /** `onset` is the fault's first seconds, `afterwards` follows the repair, and `shock` ends the run with a shock. */
  readonly phase: Phase | 'shock';
  /** Where its numbers are from. */
  readonly period: Period;
  readonly facts: readonly Fact[];
}

const hasFailed: RequestTest = (_, { isAnswered }) => !isAnswered;

/** That a queue takes this long to drain after an outage needs no explanation. */
const SHORT_DRAIN_S = 8;

/** Explains the state in which the system settled. */
function explainSettled(faultRun: FaultRun, measures: Measures): Fact[] {
  const { run, counted, trend } = faultRun;
  const { system, fault } = run;
  const explainer = createExplainer(faultRun, counted);
  const harm = explainer.explainRequests(measures.shares.every(isWorking) ? hasFailed : isHarmed, (kind) => {
    const shares = measures.shares[kind] as Shares;
    return !isWorking(shares) || shares.failed > 0;
  });
  const isBehind = (call: Call) => {
    const deliveries = sliceSent(listAttempts(run, call.to), counted).filter((span) => span.call === call);
    const isLate = ({ endedUs, parent }: Span) => endedUs - (parent as Span).doneUs > second;
    return deliveries.length === 0 || deliveries.some((span) => isLate(span) || !isAnswered(span));
  };
  const backlogCalls = measures.backlogs.flatMap(({ part }) => listCallsFrom(system, part)).filter(isBehind);
  const missingCalls = groupRequests(run, counted).flatMap((requests) => {
    const counts = new Map<Call, number>();
    for (const call of requests.flatMap(({ missing }) => missing))
      counts.set(call, (counts.get(call) ?? 0) + 1);
    return [...counts].flatMap(([call, count]) =>
      count >= requests.length / (fault ? 20 : 100) ? call : [],
    );
  });
  const lostParts = measures.damage.flatMap(({ type, parts }) =>
    type === 'lost' ? parts.map(({ id }) => id) : [],
  );
  const lostCalls = system.calls.filter(
    (c) => c.isOptional && c.effect !== 'reads' && lostParts.includes(c.to),
  );
  const failedPart = getFailedPart(fault);
  const faultCalls =
    fault?.type === 'cut' ? [getCall(system, fault.call)] : system.calls.filter((c) => c.to === failedPart);
  const isStillRunning = fault?.type === 'slow' || fault?.type === 'replica';
  const busyPart = trend?.type === 'queue' ? trend.part : measures.saturatedPart;
  const explainFault = () =>
    isStillRunning ? explainer.describePart(fault.part) : faultCalls.flatMap(explainer.explainCall);
  // Requests may lose most of their time as they always do, and the fault only adds the rest.
  const isFaultTold = harm.some(
    (fact) => fact.type === 'cut' || ('part' in fact && fact.part === failedPart),
  );
  // A queue gives its consumer no more than that can handle, so the consumer's load would hide the overload.
  const isThrottled = (fact: Fact) =>
    (fact.type === 'load' || fact.type === 'unused') && backlogCalls.some(({ to }) => to === fact.part);
  const facts = [
    ...harm,
    ...(isFaultTold ? [] : explainFault()),
    ...(busyPart && harm.length === 0 ? explainer.explainQueue(busyPart) : []),
    ...[...new Set([...missingCalls, ...lostCalls, ...backlogCalls])].flatMap(explainer.explainCall),
    ...backlogCalls.flatMap(explainer.describeLag),
  ].filter((fact) => !isThrottled(fact));
  const mainPart =
    fault?.type === 'traffic' ? greatest(computeLoads(system, fault), getUtilization)?.part : failedPart;
  return deduplicateFacts(facts.length === 0 && mainPart ? explainer.describePart(mainPart) : facts);
}

function getLastPeriod(run: Run): Period {
  const toS = Math.floor(getKnownUs(run) / second);
  return createPeriod(toS - 20, toS);
}

/** Explains why a run hadn't returned from its shock when it ended. */
export function explainShock(run: Run): Reason[] {
  const period = getLastPeriod(run);
  const rates = measureRates(run, period, isHarmed);
  const explainer = createExplainer({ run, repairS: run.nowS }, period);
  const worstRate = Math.max(...rates);
  // Otherwise only optional calls or a backlog are left, for which no request of a user can be blamed.
  if (worstRate < FAILING_SHARE) return [];
  const facts = explainer.explainRequests(isHarmed, (kind) => (rates[kind] ?? 0) >= worstRate / 2);
  return facts.length > 0 ? [{ phase: 'shock', period, facts }] : [];
}

export function explainRun(faultRun: FaultRun, measures: Measures): Reason[] {
  const { run, counted, repairS, laterHarmS } = faultRun;
  const explainSpell = (phase: Reason['phase'], period: Period): Reason => {
    const rates = measureRates(run, period, isHarmed);
    const isSelected = (kind: number) => (rates[kind] ?? 0) >= Math.max(...rates) / 2;
    return {
      phase,
      period,
      facts: createExplainer(faultRun, period).explainRequests(isHarmed, isSelected),
    };
  };
  const reasons: Reason[] = [];
  if (measures.onset && measures.shares.every(({ failed }) => failed < 0.5)) {
    // The time after a failover would blur the numbers.
    const failoverS =
      run.fault?.type === 'replica' ? getPart(run.system, run.fault.part).failoverMs / 1000 : Infinity;
    const seconds = Math.min(measures.onset.seconds, Math.ceil(failoverS));
    reasons.push(explainSpell('onset', createPeriod(FAULT_START_S, FAULT_START_S + seconds)));
  }
  reasons.push({ phase: 'settled', period: counted, facts: explainSettled(faultRun, measures) });
  if (isStuck(measures)) reasons.push(explainSpell('afterwards', getLastPeriod(run)));
  else if (laterHarmS > (measures.shares.every(isWorking) ? 2 : SHORT_DRAIN_S))
    reasons.push(explainSpell('afterwards', createPeriod(repairS, repairS + laterHarmS)));
  return reasons.filter(({ facts }) => facts.length > 0);
}
