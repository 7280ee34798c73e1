/** Decides what is worth saying about one run, and its colour. `verdict.ts` puts that into words. */

import { groups, max, min } from 'd3-array';
import { type Fault, getFailedPart } from './fault';
import { getDamageShare } from './run/damage';
import type { Backlog, Measures } from './run/measure';
import type { Shares } from './run/shares';
import { getPart, type System } from './system';

export type Tone = 'fine' | 'warning' | 'harm' | 'unknown';

type Amount = 'all' | 'most' | 'some' | 'a few';

/** The start of the fault, the rest of it, and the time after the repair. */
export type Phase = 'onset' | 'settled' | 'afterwards';

export interface HarmedRequests {
  readonly type: 'requests';
  readonly phase: Phase;
  readonly status: 'failed' | 'slow';
  readonly amount: Amount;
  /** Indexes into the system's kinds. */
  readonly kinds: readonly number[];
}

/** Holds no time or count, because those vary a little with every seed. So runs that ended alike have equal symptoms. */
export type Symptom =
  | HarmedRequests
  | { readonly type: 'repeats'; readonly amount: Amount }
  | { readonly type: 'worsening' | 'lastingFailures'; readonly phase: 'settled' }
  | {
      readonly type:
        | 'stuck'
        | 'losses'
        | 'rareLosses'
        | 'rareRepeats'
        | 'trend'
        | 'laterHarm'
        | 'backlog'
        | 'fillingBacklog'
        | 'permanentBacklog'
        | 'saturated'
        | 'partialRecovery'
        | 'partlySimulated'
        | 'optionalFailures'
        | 'servedWithoutPart'
        | 'incomplete'
        | 'incompleteOnset'
        | 'rareSlowness'
        | 'served';
    };

export interface Assessment {
  readonly tone: Tone;
  /** At least one, in the order in which they are told. */
  readonly symptoms: readonly Symptom[];
}

/** From these shares on, a kind of request counts as failing, as failing now and then, or as slow. */
export const FAILING_SHARE = 0.05;
export const FEW_FAILING_SHARE = 0.01;
const SLOW_SHARE = 0.05;
const MANY_INCOMPLETE_SHARE = 0.1;

/** Failures that end sooner than this are only a warning. */
const MIN_HARM_S = 5;
/** An outage can easily last this long, so a verdict names a queue that would be full sooner. */
const SOON_FULL_S = 3600;

export const isWorking = ({ failed, slow }: Shares): boolean =>
  failed < FEW_FAILING_SHARE && failed + slow < SLOW_SHARE;

const isFailing = ({ failed }: Shares) => failed >= FAILING_SHARE;
const isFewFailing = ({ failed }: Shares) => failed >= FEW_FAILING_SHARE;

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

/** Infinity if no backlog would fill its queue. */
export const getSecondsUntilAnyIsFull = (system: System, { backlogs }: Measures): number =>
  min(backlogs, (backlog) => getSecondsUntilFull(system, backlog)) ?? Infinity;

function getAmount(share: number): Amount {
  if (share >= 0.995) return 'all';
  if (share > 0.5) return 'most';
  return share >= FAILING_SHARE ? 'some' : 'a few';
}

/** Groups the selected kinds of request by how many of them fail or are slow, the worse group first. */
function findRequests(
  shares: readonly Shares[],
  phase: Phase,
  status: HarmedRequests['status'],
  isSelected: (shares: Shares, kind: number) => boolean,
): HarmedRequests[] {
  const selected = shares
    .flatMap((entry, kind) => (isSelected(entry, kind) ? { kind, share: entry[status] } : []))
    .sort((a, b) => Number(b.share > 0.5) - Number(a.share > 0.5));
  // A rare kind that mostly fails must not vanish in a frequent one that mostly works.
  return groups(selected, ({ share }) => share > 0.5).map(([isMost, group]) => {
    const groupShares = group.map(({ share }) => share);
    const amount = getAmount((isMost ? min(groupShares) : max(groupShares)) as number);
    return { type: 'requests', phase, status, amount, kinds: group.map(({ kind }) => kind) };
  });
}

/** Finds failures at the start or after the repair, where they are clearly worse than in the steady state. */
const findSpell = ({ shares }: Measures, spell: readonly Shares[], phase: Phase) =>
  findRequests(spell, phase, 'failed', (entry, kind) => {
    const settled = shares[kind] as Shares;
    return isFailing(entry) && (!isFailing(settled) || (settled.failed <= 0.5 && entry.failed > 0.5));
  });

/** For failures that are too few to tell which kinds they hit. */
const createRareFailures = ({ kinds }: System, phase: Phase): HarmedRequests => ({
  type: 'requests',
  phase,
  status: 'failed',
  amount: 'a few',
  kinds: [...kinds.keys()],
});

const findWorsening = ({ trend, shares }: Measures): Symptom[] =>
  trend && shares.some(({ failed }) => failed < 0.995) ? [{ type: 'worsening', phase: 'settled' }] : [];

function findHarm(measures: Measures): Symptom[] {
  const { shares, onset, laterShares, laterHarmS } = measures;
  if (isStuck(measures)) return [{ type: 'stuck' }];
  const symptoms: Symptom[] =
    onset && onset.seconds >= MIN_HARM_S ? findSpell(measures, onset.shares, 'onset') : [];
  if (shares.some(isFailing))
    symptoms.push(
      ...findRequests(shares, 'settled', 'failed', isFailing),
      ...findRequests(shares, 'settled', 'slow', (entry) => !isFailing(entry) && entry.slow > 0.5),
      ...findWorsening(measures),
    );
  // A spell's length alone would say that the failures end with it.
  else if (symptoms.length > 0 && shares.some(isFewFailing))
    symptoms.push({ type: 'lastingFailures', phase: 'settled' });
  if (laterHarmS >= MIN_HARM_S) symptoms.push(...findSpell(measures, laterShares, 'afterwards'));
  return symptoms;
}

function findWarning(system: System, measures: Measures): Symptom[] {
  const { shares, onset, backlogs } = measures;
  const isSlow = (entry: Shares) => !isWorking(entry) && (entry.slow >= SLOW_SHARE || !isFewFailing(entry));
  const requests = [
    ...findRequests(shares, 'settled', 'slow', isSlow),
    ...findRequests(shares, 'settled', 'failed', isFewFailing),
  ];
  if (requests.length > 0) return [...requests, ...findWorsening(measures)];
  const lostShare = getDamageShare(measures.damage, 'lost');
  if (lostShare >= FAILING_SHARE) return [{ type: 'losses' }];
  if (measures.trend) return [{ type: 'trend' }];
  if (lostShare > 0) return [{ type: 'rareLosses' }];
  if (measures.laterHarmS > 2) return [{ type: 'laterHarm' }];
  if (backlogs.some(isPermanent)) return [{ type: 'permanentBacklog' }];
  if (getSecondsUntilAnyIsFull(system, measures) < SOON_FULL_S) return [{ type: 'fillingBacklog' }];
  if (backlogs.length > 0) return [{ type: 'backlog' }];
  if (measures.saturatedPart) return [{ type: 'saturated' }];
  if (onset) {
    const failing = findSpell(measures, onset.shares, 'onset');
    if (failing.length > 0) return failing;
    const slowed = findRequests(onset.shares, 'onset', 'slow', ({ slow, failed }) => slow > failed);
    return slowed.length > 0 ? slowed : [createRareFailures(system, 'onset')];
  }
  if (measures.tally.failedCount > 0) return [createRareFailures(system, 'settled')];
  return measures.recovery?.type === 'stuck' ? [{ type: 'partialRecovery' }] : [];
}

/** Returns the worst that can be said of a run, apart from repeated changes. */
function findWorst(system: System, fault: Fault | null, measures: Measures): Assessment {
  const { shares, recovery } = measures;
  const harm = findHarm(measures);
  if (harm.length > 0) return { tone: 'harm', symptoms: harm };
  const warning = findWarning(system, measures);
  if (warning.length > 0) return { tone: 'warning', symptoms: warning };
  if (recovery?.type === 'unknown' || shares.some(({ count }) => count === 0))
    return { tone: 'unknown', symptoms: [{ type: 'partlySimulated' }] };
  const incompleteShare = Math.max(
    measures.incompleteMessages,
    ...shares.map(({ incomplete }) => incomplete),
  );
  // Where no part fails, a few calls are always slower than a short timeout.
  if (incompleteShare >= MANY_INCOMPLETE_SHARE && (!fault || fault.type === 'traffic'))
    return { tone: 'warning', symptoms: [{ type: 'optionalFailures' }] };
  if (incompleteShare >= FAILING_SHARE) {
    const isOptional = system.calls.some((call) => call.isOptional && call.to === getFailedPart(fault));
    return { tone: 'fine', symptoms: [{ type: isOptional ? 'servedWithoutPart' : 'incomplete' }] };
  }
  if (measures.incompleteOnset) return { tone: 'fine', symptoms: [{ type: 'incompleteOnset' }] };
  return { tone: 'fine', symptoms: [{ type: measures.isAllServed ? 'served' : 'rareSlowness' }] };
}

/** Lost and repeated changes neither hide other harm, nor hide behind it if they are frequent. */
export function assessRun(system: System, fault: Fault | null, measures: Measures): Assessment {
  const { damage } = measures;
  const { tone, symptoms: worst } = findWorst(system, fault, measures);
  const hasLosses = getDamageShare(damage, 'lost') >= FAILING_SHARE && worst[0]?.type !== 'losses';
  const symptoms: readonly Symptom[] = hasLosses ? [...worst, { type: 'losses' }] : worst;
  const share = getDamageShare(damage, 'done twice');
  if (share >= FEW_FAILING_SHARE) {
    const others = tone === 'harm' || tone === 'warning' ? symptoms : [];
    return { tone: 'harm', symptoms: [...others, { type: 'repeats', amount: getAmount(share) }] };
  }
  return tone === 'fine' && damage.some(({ type, count }) => type === 'done twice' && count > 0)
    ? { tone: 'warning', symptoms: [...symptoms, { type: 'rareRepeats' }] }
    : { tone, symptoms };
}
