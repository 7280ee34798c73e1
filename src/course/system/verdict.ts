/** Sums up a run in a colour and a few words. */

import { groups, max, mean, min, sum } from 'd3-array';
import { formatList } from '#/engine/text';
import { type Fault, getFailedPart } from './fault';
import { formatSeconds } from './format';
import { isolateNames } from './isolate-names';
import { getDamageShare } from './run/damage';
import type { Backlog, Measures } from './run/measure';
import type { Shares } from './run/shares';
import { getHealthyPerSecond, getPart, type System } from './system';

export type Tone = 'fine' | 'warning' | 'harm' | 'unknown';

export interface Verdict {
  readonly tone: Tone;
  /** Such as "most fail" or "Check out: all slow". */
  readonly label: string;
  /** For sorting: higher is worse. Each tone has a range of its own. */
  readonly severity: number;
}

export interface RunVerdict extends Verdict {
  /** Equal for runs whose verdicts differ only in times and counts, which always vary a little. Never shown. */
  readonly key: string;
}

/** From these shares on, a kind of request counts as failing, as failing now and then, or as slow. */
export const FAILING_SHARE = 0.05;
export const FEW_FAILING_SHARE = 0.01;
const SLOW_SHARE = 0.05;
const MANY_INCOMPLETE_SHARE = 0.1;

/** Failures that end sooner than this are only a warning. */
const MIN_HARM_S = 5;
const CHANGES_LOST = 'changes are lost';
/** An outage can easily last this long, so a verdict names a queue that would be full sooner. */
const SOON_FULL_S = 3600;

export const isWorking = ({ failed, slow }: Shares): boolean =>
  failed < FEW_FAILING_SHARE && failed + slow < SLOW_SHARE;

const isFailing = ({ failed }: Shares) => failed >= FAILING_SHARE;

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
  isSelected: (shares: Shares, kind: number) => boolean,
  suffix = '',
): string | null {
  const selected = system.kinds
    .flatMap(({ name }, index) => {
      const entry = shares[index] as Shares;
      return isSelected(entry, index) ? { name, share: entry[status] } : [];
    })
    .sort((a, b) => Number(b.share > 0.5) - Number(a.share > 0.5));
  // A rare kind that mostly fails must not vanish in a frequent one that mostly works.
  const texts = groups(selected, ({ share }) => share > 0.5).map(([isMost, kinds]) => {
    const amount = describeAmount((isMost ? Math.min : Math.max)(...kinds.map(({ share }) => share)));
    const text = `${amount} ${status === 'failed' ? 'fail' : 'slow'}${suffix}`;
    return kinds.length === shares.length ? text : `${formatList(kinds.map(({ name }) => name))}: ${text}`;
  });
  return texts.join('; ') || null;
}

/** Whether users were still harmed when the run ended, and nothing was improving. */
export const isStuck = ({ recovery, laterHarmS }: Measures): boolean =>
  recovery?.type === 'stuck' && laterHarmS > recovery.seconds / 2;

/** Whether a backlog was watched after the repair, and didn't shrink. */
export const isPermanent = ({ drainS, isEstimate }: Backlog): boolean => isEstimate && drainS === null;

/** Returns the seconds from the fault's end until a backlog would fill its queue. Undefined if it is full, or not growing. */
export function getSecondsUntilFull(
  system: System,
  { part, length, growthPerSecond }: Backlog,
): number | undefined {
  const room = getPart(system, part).queueLimit - length;
  return growthPerSecond > 0 && room > 0 ? room / growthPerSecond : undefined;
}

/** Returns the worst that can be said of a run, apart from repeated changes. */
function findWorst(
  system: System,
  fault: Fault | null,
  measures: Measures,
  formatTime: (seconds: number) => string,
): readonly [Tone, string] {
  const { shares, onset, trend, damage, recovery } = measures;
  if (isStuck(measures)) return ['harm', 'outage goes on'];
  const worsening = trend && shares.some(({ failed }) => failed < 0.995) ? ', getting worse' : '';
  const failing = describeKinds(system, shares, 'failed', isFailing);
  const alsoSlow = describeKinds(system, shares, 'slow', (entry) => !isFailing(entry) && entry.slow > 0.5);
  // The start and the aftermath are told where they are clearly worse than the steady state.
  const describeSpell = (spell: readonly Shares[], suffix: string) =>
    describeKinds(
      system,
      spell,
      'failed',
      (entry, kind) => {
        const settled = shares[kind] as Shares;
        return isFailing(entry) && (!isFailing(settled) || (settled.failed <= 0.5 && entry.failed > 0.5));
      },
      suffix,
    );
  const spellLength = ` for ${formatTime(onset?.seconds ?? 0)}`;
  const early = onset && describeSpell(onset.shares, spellLength);
  const phases = [
    onset && onset.seconds >= MIN_HARM_S && early,
    failing && [failing, alsoSlow].filter(Boolean).join('; ') + worsening,
    measures.laterHarmS >= MIN_HARM_S && describeSpell(measures.laterShares, ' after the repair'),
  ].filter(Boolean);
  const isFewFailing = ({ failed }: Shares) => failed >= FEW_FAILING_SHARE;
  // A spell's length alone would say that the failures end with it.
  if (phases[0] === early && !failing && shares.some(isFewFailing)) phases.splice(1, 0, 'a few keep failing');
  if (phases.length > 0) return ['harm', phases.join(', then ')];
  const isSlow = (entry: Shares) => !isWorking(entry) && (entry.slow >= SLOW_SHARE || !isFewFailing(entry));
  const lesser = [
    describeKinds(system, shares, 'slow', isSlow),
    describeKinds(system, shares, 'failed', isFewFailing),
  ].filter(Boolean);
  if (lesser.length > 0) return ['warning', lesser.join('; ') + worsening];
  const lostShare = getDamageShare(damage, 'lost');
  if (lostShare >= FAILING_SHARE) return ['warning', CHANGES_LOST];
  if (trend) return ['warning', 'still getting worse'];
  if (lostShare > 0) return ['warning', 'a few changes are lost'];
  if (measures.laterHarmS > 2) return ['warning', 'harm after the repair'];
  if (measures.backlogs.some(isPermanent)) return ['warning', 'a backlog that stays'];
  if (measures.backlogs.length > 0) {
    const fullS = min(measures.backlogs, (backlog) => getSecondsUntilFull(system, backlog)) ?? Infinity;
    return ['warning', fullS < SOON_FULL_S ? `a backlog, full in ${formatTime(fullS)}` : 'a backlog'];
  }
  if (measures.saturatedPart) return ['warning', 'at its limit'];
  if (onset) {
    const spell = early ?? describeKinds(system, onset.shares, 'slow', (s) => s.slow > s.failed, spellLength);
    return ['warning', spell ?? `a few fail${spellLength}`];
  }
  if (measures.tally.failedCount > 0) return ['warning', 'a few fail'];
  if (recovery?.type === 'stuck') return ['warning', 'never fully back'];
  if (recovery?.type === 'unknown' || shares.some(({ count }) => count === 0))
    return ['unknown', 'partly simulated'];
  const incompleteShare = Math.max(
    measures.incompleteMessages,
    ...shares.map(({ incomplete }) => incomplete),
  );
  if (incompleteShare >= FAILING_SHARE) {
    // Where no part fails, a few calls are always slower than a short timeout.
    const isFrequent = incompleteShare >= MANY_INCOMPLETE_SHARE;
    if (isFrequent && (!fault || fault.type === 'traffic')) return ['warning', 'optional calls fail'];
    const isOptional = system.calls.some((call) => call.isOptional && call.to === getFailedPart(fault));
    return ['fine', isOptional ? 'served without it' : 'served, in part'];
  }
  if (measures.incompleteOnset)
    return ['fine', `served, in part for ${formatTime(measures.incompleteOnset.seconds)}`];
  return ['fine', measures.isAllServed ? 'all served' : 'served, a few slowly'];
}

/** Adds lost and repeated changes to a verdict. They neither hide other harm, nor hide behind it if they are frequent. */
function addDamage(
  [tone, worst]: readonly [Tone, string],
  { damage }: Measures,
  formatCount: (count: number) => string,
): readonly [Tone, string] {
  const hasLosses = getDamageShare(damage, 'lost') >= FAILING_SHARE && worst !== CHANGES_LOST;
  const label = hasLosses ? `${worst}; ${CHANGES_LOST}` : worst;
  const share = getDamageShare(damage, 'done twice');
  if (share >= FEW_FAILING_SHARE) {
    const repeats = `${describeAmount(share)} done twice`;
    return ['harm', tone === 'harm' || tone === 'warning' ? `${label}; ${repeats}` : repeats];
  }
  const count = sum(damage, (entry) => (entry.type === 'done twice' ? entry.count : 0));
  if (count === 0 || tone !== 'fine') return [tone, label];
  return ['warning', `${label}; ${formatCount(count)} done twice`];
}

export const BASE_SEVERITY: Readonly<Record<Tone, number>> = { fine: 0, unknown: 10, warning: 20, harm: 30 };

/** Judges one run. `qualify-verdict.ts` adds what no single run can show. */
export function judge(system: System, fault: Fault | null, measures: Measures): RunVerdict {
  const [tone, label] = addDamage(
    findWorst(isolateNames(system), fault, measures, formatSeconds),
    measures,
    String,
  );
  const omitNumber = () => '#';
  const [, key] = addDamage(findWorst(system, fault, measures, omitNumber), measures, omitNumber);
  const { shares, onset, damage } = measures;
  const weigh = (all: readonly Shares[]) => mean(all, ({ failed, slow }) => failed + slow / 3) ?? 0;
  const harm = [
    weigh(shares),
    onset ? (weigh(onset.shares) * onset.seconds) / measures.faultS : 0,
    getDamageShare(damage, 'done twice'),
    getDamageShare(damage, 'lost') / 2,
    ...measures.backlogs.map(
      ({ part, growthPerSecond }) => Math.min(1, growthPerSecond / getHealthyPerSecond(system, part)) / 2,
    ),
  ];
  const later = isStuck(measures) ? 2 : Math.min(measures.laterHarmS, 100) / 2000;
  return { tone, label, key, severity: BASE_SEVERITY[tone] + (max(harm) ?? 0) + later };
}
