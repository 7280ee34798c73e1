/** Chooses which periods of a run need an explanation, and what in them. */

import { second } from '#/engine/units';
import { getFailedPart } from '../fault';
import { FAULT_START_S } from '../protocol';
import type { Measures } from '../run/measure';
import { type FaultRun, getKnownUs } from '../run/run-fault';
import { groupRequests, isHarmed, measureRates, type Shares } from '../run/shares';
import { createPeriod, type Period } from '../run/spans';
import { type Call, getCall, listCallsFrom } from '../system';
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
const SHORT_DRAIN_S = 15;

/** Explains the state in which the system settled. */
function explainSettled({ run, counted, trend }: FaultRun, measures: Measures): Fact[] {
  const { system, fault } = run;
  const explainer = createExplainer(run, counted);
  const harm = explainer
    .explainRequests(isHarmed, (kind) => !isWorking(measures.shares[kind] as Shares))
    .flat();
  const backlogCalls = measures.backlogs.flatMap(({ part }) => listCallsFrom(system, part));
  const missingCalls = groupRequests(run, counted).flatMap((requests) => {
    const counts = new Map<Call, number>();
    for (const call of requests.flatMap(({ missing }) => missing))
      counts.set(call, (counts.get(call) ?? 0) + 1);
    return [...counts].flatMap(([call, count]) => (count >= requests.length / 20 ? call : []));
  });
  const failedPart = getFailedPart(fault);
  const faultCalls =
    fault?.type === 'cut' ? [getCall(system, fault.call)] : system.calls.filter((c) => c.to === failedPart);
  const isStillRunning = fault?.type === 'slow' || fault?.type === 'replica';
  const busyPart = trend?.type === 'queue' ? trend.part : measures.saturatedPart;
  const explainHarmless = () => [
    ...(isStillRunning ? explainer.describePart(fault.part) : faultCalls.flatMap(explainer.explainCall)),
    ...(busyPart ? explainer.explainQueue(busyPart) : []),
  ];
  const facts = [
    ...(harm.length > 0 ? harm : explainHarmless()),
    ...[...new Set([...missingCalls, ...backlogCalls])].flatMap(explainer.explainCall),
  ];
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
      facts: createExplainer(run, period).explainRequests(isHarmed, isSelected).flat(),
    };
  };
  const reasons: Reason[] = [];
  if (measures.onset && measures.shares.every(({ failed }) => failed < 0.5))
    reasons.push(explainSpell('onset', createPeriod(FAULT_START_S, FAULT_START_S + measures.onset.seconds)));
  reasons.push({ phase: 'settled', period: counted, facts: explainSettled(faultRun, measures) });
  if (isStuck(measures)) {
    const toS = Math.floor(getKnownUs(run) / second);
    reasons.push(explainSpell('afterwards', createPeriod(toS - 20, toS)));
  } else if (laterHarmS > (measures.shares.every(isWorking) ? 2 : SHORT_DRAIN_S))
    reasons.push(explainSpell('afterwards', createPeriod(repairS, repairS + laterHarmS)));
  return reasons.filter(({ facts }) => facts.length > 0);
}
