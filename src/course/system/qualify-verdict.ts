/** What green needs beyond a good run: no part over its capacity, enough requests, and a return from a shock. */

import { greatest, min } from 'd3-array';
import { estimateRareHarm } from './estimate-rare-harm';
import { type Fault, getFailedPart } from './fault';
import { formatRate, formatSeconds } from './format';
import { getUnconsumedFullS, getUtilization, isOverloaded, type PartLoad } from './loads';
import { isEnough, type Tally } from './run/tally';
import type { Recovery } from './run/watch-recovery';
import type { Tone } from './symptoms';
import { findReachable, getPart, type System } from './system';
import { BASE_SEVERITY, type Verdict } from './verdict';

const createVerdict = (tone: Tone, label: string, extraSeverity = 0): Verdict => ({
  tone,
  label,
  severity: BASE_SEVERITY[tone] + extraSeverity,
});

/** Whether any user's request fails without a part. */
function isNeeded(system: System, partId: string): boolean {
  const calls = system.calls.filter(
    ({ from, to, isOptional }) =>
      getPart(system, from).type !== 'queue' && (!isOptional || getPart(system, to).type === 'cache'),
  );
  return system.kinds.some(({ id, entry }) => findReachable({ ...system, calls }, entry, id).has(partId));
}

/** Says what the loads alone show to be wrong. The label names no part, so that a table outlasts a renaming. */
function judgeLoads(system: System, loads: readonly PartLoad[]): Verdict | null {
  const overloaded = loads.filter(isOverloaded);
  const needed = overloaded.filter(
    ({ part }) => getPart(system, part).type !== 'cache' && isNeeded(system, part),
  );
  const worst = greatest(needed.length > 0 ? needed : overloaded, getUtilization);
  if (worst) {
    const label = `overloaded: ${formatRate(worst.perSecond)} of ${formatRate(worst.capacity ?? 0)} per second`;
    return createVerdict(needed.length > 0 ? 'harm' : 'warning', label);
  }
  const fullS = min(loads, (load) => getUnconsumedFullS(system, load)) ?? Infinity;
  return fullS < Infinity ? createVerdict('warning', `a queue is full after ${formatSeconds(fullS)}`) : null;
}

/** Judges a row that has only its arithmetic, which is never green. */
export const judgeUnsimulated = (system: System, loads: readonly PartLoad[]): Verdict =>
  judgeLoads(system, loads) ?? createVerdict('unknown', 'not simulated');

/**
 * Qualifies the verdict of a row's worst run.
 * @param tally Of all its runs.
 * @param failsAnyway Whether requests fail in the row without a fault, which the fault's runs can miss by luck.
 */
export function qualifyVerdict(
  system: System,
  fault: Fault | null,
  verdict: Verdict,
  { loads, tally, failsAnyway }: { loads: readonly PartLoad[]; tally: Tally; failsAnyway: boolean },
): Verdict {
  const byLoads = judgeLoads(system, loads);
  if (byLoads && verdict.tone === 'fine') return createVerdict('warning', `served, but ${byLoads.label}`);
  if (byLoads && verdict.tone === 'unknown') return byLoads;
  // Where no part fails, the loads are the cause.
  if (byLoads && getFailedPart(fault) === null)
    return { ...verdict, label: `${verdict.label}; ${byLoads.label}` };
  if (verdict.tone !== 'fine') return verdict;
  const rareHarm = estimateRareHarm(system, fault);
  if (rareHarm) return createVerdict('warning', `a few ${rareHarm.type}`);
  if (failsAnyway) return createVerdict('warning', 'no worse than with no fault');
  return isEnough(tally) ? verdict : createVerdict('unknown', 'too few requests');
}

/** Qualifies a verdict by how the system came back from a shock. */
export function addShock(verdict: Verdict, { type }: Recovery): Verdict {
  const addWarning = (label: string, extraSeverity: number) =>
    createVerdict(
      'warning',
      verdict.tone === 'warning' ? `${verdict.label}; ${label}` : label,
      extraSeverity,
    );
  switch (type) {
    case 'recovered':
      return verdict;
    case 'stuck':
      return addWarning('doesn’t recover from a burst', 1);
    case 'recovering':
      return addWarning('slow to recover from a burst', 0.5);
    case 'unknown':
      return verdict.tone === 'fine' ? createVerdict('unknown', 'partly simulated') : verdict;
  }
}
