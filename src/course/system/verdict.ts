/** Sums up a run in a colour and a few words. */

import { max, mean, sum } from 'd3-array';
import { formatList } from '#/engine/text';
import { formatSeconds } from './format';
import { getDamageShare } from './run/damage';
import type { Measures } from './run/measure';
import type { Shares } from './run/shares';
import type { System } from './system';

export type Tone = 'fine' | 'warning' | 'harm' | 'unknown';

export interface Verdict {
  readonly tone: Tone;
  /** Such as "most fail" or "Check out: all slow". */
  readonly label: string;
  /** For sorting: higher is worse. Each tone has a range of its own. */
  readonly severity: number;
}

/** From these shares on, a kind of request counts as failing, as failing now and then, or as slow. */
export const FAILING_SHARE = 0.05;
export const FEW_FAILING_SHARE = 0.01;
export const SLOW_SHARE = 0.05;

export const isWorking = ({ failed, slow }: Shares): boolean =>
  failed < FEW_FAILING_SHARE && failed + slow < SLOW_SHARE;

export const NOT_SIMULATED: Verdict = { tone: 'unknown', label: 'not simulated', severity: 10 };

function describeAmount(share: number): string {
  if (share >= 0.995) return 'all';
  if (share > 0.5) return 'most';
  return share >= FAILING_SHARE ? 'some' : 'a few';
}

/** Says how many requests fail or are slow, and names their kinds unless it is all of them. Null if none is selected. */
function describeKinds(
  system: System,
  shares: readonly Shares[],
  status: 'failed' | 'slow',
  isSelected: (shares: Shares) => boolean,
): string | null {
  const kinds = system.kinds.map((kind, index) => ({ kind, shares: shares[index] as Shares }));
  const selected = kinds.filter((entry) => isSelected(entry.shares));
  if (selected.length === 0) return null;
  const total = sum(selected, (entry) => entry.shares.count);
  const share = sum(selected, (entry) => entry.shares[status] * entry.shares.count) / total;
  const isAll = selected.every((entry) => describeAmount(entry.shares[status]) === 'all');
  const text = `${describeAmount(isAll ? 1 : Math.min(share, 0.99))} ${status === 'failed' ? 'fail' : 'slow'}`;
  return selected.length === kinds.length
    ? text
    : `${formatList(selected.map(({ kind }) => kind.name))}: ${text}`;
}

/** Whether users were still harmed when the run ended, and nothing was improving. */
export const isStuck = ({ recovery, laterHarmS }: Measures): boolean =>
  recovery?.type === 'stuck' && laterHarmS > recovery.seconds / 2;

/** Returns the worst that can be said of a run. */
function findWorst(system: System, measures: Measures): readonly [Tone, string] {
  const { shares, onset, trend, damage, recovery } = measures;
  if (isStuck(measures)) return ['harm', 'outage goes on'];
  const addTrend = (label: string) =>
    trend && shares.some(({ failed }) => failed < 0.995) ? `${label}, and getting worse` : label;
  const failing = describeKinds(system, shares, 'failed', ({ failed }) => failed >= FAILING_SHARE);
  if (failing) return ['harm', addTrend(failing)];
  const twiceShare = getDamageShare(damage, 'done twice');
  if (twiceShare >= FEW_FAILING_SHARE) return ['harm', `${describeAmount(twiceShare)} done twice`];
  const early =
    onset && describeKinds(system, onset.shares, 'failed', ({ failed }) => failed >= FAILING_SHARE);
  if (early && onset.seconds >= 5) return ['harm', `${early} for ${formatSeconds(onset.seconds)}`];
  const slow = describeKinds(system, shares, 'slow', (s) => !isWorking(s) && s.slow > s.failed);
  if (slow) return ['warning', addTrend(slow)];
  const few = describeKinds(system, shares, 'failed', (s) => !isWorking(s));
  if (few) return ['warning', addTrend(few)];
  if (trend) return ['warning', 'still getting worse'];
  if (measures.saturatedPart) return ['warning', 'at its limit'];
  if (getDamageShare(damage, 'lost') >= FEW_FAILING_SHARE) return ['warning', 'changes are lost'];
  if (measures.laterHarmS > 2) return ['warning', 'harm after the repair'];
  if (measures.backlogs.length > 0) return ['warning', 'a backlog'];
  if (onset) {
    const spell =
      early ?? describeKinds(system, onset.shares, 'slow', ({ slow }) => slow > 0) ?? 'a few fail';
    return ['warning', `${spell} for ${formatSeconds(onset.seconds)}`];
  }
  if (getDamageShare(damage, 'failed but done') >= FEW_FAILING_SHARE) return ['warning', 'a few fail'];
  if (twiceShare > 0) return ['warning', 'a few done twice'];
  if (recovery?.type === 'stuck') return ['warning', 'never fully back'];
  if (recovery?.type === 'unknown' || shares.some(({ count }) => count === 0))
    return ['unknown', 'partly simulated'];
  if (shares.some(({ incomplete }) => incomplete >= FAILING_SHARE)) return ['fine', 'served without it'];
  return ['fine', shares.every(({ served }) => served === 1) ? 'all served' : 'nearly all served'];
}

const BASE_SEVERITY: Readonly<Record<Tone, number>> = { fine: 0, unknown: 10, warning: 20, harm: 30 };

export function judge(system: System, measures: Measures): Verdict {
  const [tone, label] = findWorst(system, measures);
  const { shares, onset, damage } = measures;
  const weigh = (all: readonly Shares[]) => mean(all, ({ failed, slow }) => failed + slow / 3) ?? 0;
  const harm = [
    weigh(shares),
    onset ? (weigh(onset.shares) * onset.seconds) / measures.faultS : 0,
    getDamageShare(damage, 'done twice'),
  ];
  const later = isStuck(measures) ? 2 : Math.min(measures.laterHarmS, 100) / 2000;
  return { tone, label, severity: BASE_SEVERITY[tone] + (max(harm) ?? 0) + later };
}
