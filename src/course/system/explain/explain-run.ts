/** Chooses which periods of a run need an explanation, and what in them. */

import { second } from '#/engine/units';
import { getFailedPart } from '../fault';
import { FAULT_START_S } from '../protocol';
import type { Measures } from '../run/measure';
import { type FaultRun, getKnownUs } from '../run/run-fault';
import { groupRequests, isHarmed, measureRates, type Shares } from '../run/shares';
import { createPeriod, isAnswered, listAttempts, type Period, type Span, sliceSent } from '../run/spans';
import { type Call, getCall, getPart, listCallsFrom } from '../system';
import { isStuck, isWorking } from '../verdict';
import { createExplainer, deduplicateFacts, type Fact } from './facts';

export interface Reason {
  /** `onset` is the fault's first seconds, and `afterwards` follows the repair. */
  readonly phase: 'onset' | 'settled' | 'afterwards';
  /** Where its numbers are from. */
  readonly period: Period;
  readonly facts: readonly Fact[];
}

/** That a queue takes this long to drain after an outage needs no explanation. */
const SHORT_DRAIN_S = 8;

/** Explains the state in which the system settled. */
function explainSettled(faultRun: FaultRun, measures: Measures): Fact[] {
  const { run, counted, trend } = faultRun;
  const { system, fault } = run;
  const explainer = createExplainer(faultRun, counted);
  const harm = explainer.explainRequests(isHarmed, (kind) => !isWorking(measures.shares[kind] as Shares));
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
    return [...counts].flatMap(([call, count]) => (count >= requests.length / 20 ? call : []));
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
  return deduplicateFacts(facts.length === 0 && failedPart ? explainer.describePart(failedPart) : facts);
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
  if (isStuck(measures)) {
    const toS = Math.floor(getKnownUs(run) / second);
    reasons.push(explainSpell('afterwards', createPeriod(toS - 20, toS)));
  } else if (laterHarmS > (measures.shares.every(isWorking) ? 2 : SHORT_DRAIN_S))
    reasons.push(explainSpell('afterwards', createPeriod(repairS, repairS + laterHarmS)));
  return reasons.filter(({ facts }) => facts.length > 0);
}
