/** The words for a row of the table, which the page, its Markdown and the command line share. */

import { capitalize, formatList, formatNumber } from '#/engine/text';
import { ms } from '#/engine/units';
import {
  describeOverloads,
  describeRareHarm,
  describeShock,
  describeSlowdowns,
  describeTally,
  describeUnsimulated,
  describeUtilization,
} from './describe-checks';
import type { Reason } from './explain/explain-run';
import { describeFact } from './explain/sentences';
import { describeFault, getFailedPart, isSameFault } from './fault';
import { formatRounded, formatSeconds, formatShare, formatWait } from './format';
import { isolateNames } from './isolate-names';
import { isOverloaded } from './loads';
import type { Damage } from './run/damage';
import type { Backlog, Measures } from './run/measure';
import type { Trend } from './run/run-fault';
import type { Shares } from './run/shares';
import { getSeconds } from './run/spans';
import { getSecondsUntilFull, isPermanent, isStuck, isWorking } from './symptoms';
import { findReachable, getPart, listFallbacks, type System } from './system';
import type { FaultRow } from './table';

/** Says what became of one kind of request, as in "80 % failed, 20 % slow". */
export function describeShares({ count, served, slow, failed, incomplete }: Shares): string {
  if (count === 0) return 'no requests';
  const parts = [
    [failed, 'failed'],
    [slow, 'slow'],
    [served, 'served'],
  ] as const;
  const text = parts
    .flatMap(([share, word]) => (share > 0 ? `${formatShare(share)} ${word}` : []))
    .join(', ');
  return incomplete >= 0.01 ? `${text} (${formatShare(incomplete)} had to skip an optional call)` : text;
}

/** Says what happens after the repair, as in "recovers after about 7 s". */
function describeRecovery(measures: Measures): string {
  const { recovery, laterHarmS } = measures;
  if (!recovery) return 'recovery isn’t judged, because the system doesn’t cope even with no fault';
  const time = formatSeconds(recovery.seconds);
  switch (recovery.type) {
    case 'recovered':
      if (measures.backlogs.some(isPermanent)) return 'users are served, but the backlog stays';
      if (recovery.seconds <= 1 && measures.onset && measures.shares.every(isWorking))
        return 'the repair causes no further harm';
      if (recovery.seconds <= 1)
        return measures.backlogs.length > 0 ? 'only the backlog is left' : 'recovers at once';
      return laterHarmS <= 1
        ? `optional calls work again after about ${time}`
        : `recovers after about ${time}`;
    case 'recovering':
      return `still recovering after ${time}`;
    case 'stuck':
      return isStuck(measures)
        ? `the outage goes on, and isn’t shrinking after ${time}`
        : `optional calls still fail after ${time}`;
    case 'unknown':
      return 'too large to simulate until it recovers';
  }
}

/** Tells how the kinds fared that were worse off at the fault's start than later. */
function describeOnset({ kinds }: System, measures: Measures): string | null {
  const onset = measures.onset ?? measures.incompleteOnset;
  const texts = (onset?.shares ?? []).flatMap((early, index) => {
    const settled = measures.shares[index] as Shares;
    const isWorse =
      early.failed > settled.failed ||
      early.served < settled.served ||
      (early.served === 1 && early.incomplete > settled.incomplete);
    return early.count > 0 && isWorse ? `${kinds[index]?.name}: ${describeShares(early)}` : [];
  });
  return onset && texts.length > 0
    ? `In the first ${formatSeconds(onset.seconds)}, ${texts.join('; ')}.`
    : null;
}

function describeDamage(system: System, { type, kind, count, total, parts, laterCount }: Damage): string {
  const isUneven = parts.some((part) => part.count < count);
  const names = formatList(
    parts.map((part) => getPart(system, part.id).name + (isUneven ? ` (${formatNumber(part.count)})` : '')),
  );
  const subject = `${formatNumber(count)} of ${formatNumber(total)} ${system.kinds[kind]?.name} requests`;
  const were = count === 1 ? 'was' : 'were';
  const later = laterCount === count ? '' : ` ${formatNumber(laterCount)} of them`;
  const when = laterCount > 0 ? `,${later} after the repair` : '';
  switch (type) {
    case 'done twice':
      return `${subject} ${were} done more than once by ${names}${when}. A call was repeated, and had no idempotency key.`;
    case 'failed but done':
      return `${subject} failed, but ${were} done by ${names}${when}.`;
    case 'lost':
      return `${subject} ${were} answered, but never done by ${names}.`;
  }
}

function describeBacklog(system: System, row: FaultRow, backlog: Backlog): string {
  const { length, peak, drainS, isEstimate } = backlog;
  const fullS = getSecondsUntilFull(system, backlog);
  const { name } = getPart(system, backlog.part);
  const sentences = [
    `About ${formatRounded(length)} messages wait in ${name} after ${formatSeconds(row.measures?.faultS ?? 0)}.`,
  ];
  if (peak > length * 1.5 + 10) sentences.push(`They peak at ${formatRounded(peak)} later.`);
  if (drainS !== null)
    sentences.push(
      `After the repair, they drain in about ${formatSeconds(drainS)}${isEstimate ? ' (extrapolated)' : ''}.`,
    );
  else if (isEstimate) sentences.push('The backlog doesn’t shrink after the repair.');
  if (fullS !== undefined)
    sentences.push(`If this went on, ${name} would be full in ${formatSeconds(fullS)}, and reject messages.`);
  return sentences.join(' ');
}

function describeTrend(system: System, { type, part }: Trend, faultS: number): string {
  const { name } = getPart(system, part);
  const start = `It is still getting worse after ${formatSeconds(faultS)}:`;
  switch (type) {
    case 'queue':
      return `${start} the queue of ${name} keeps growing.`;
    case 'waits':
      return `${start} requests at ${name} are still piling up while they wait for calls.`;
    case 'backlog':
      return `${start} ${name} is filling up, and rejects messages once it is full.`;
    case 'cache':
      return `${start} ${name} keeps losing entries. Its misses may overload the system long before it is empty.`;
  }
}

/** Lists the settings and assumptions that decide this row, so that no protection is hidden. */
function listAssumptions(system: System, { fault, reasons, measures }: FaultRow): string[] {
  const facts = reasons.flatMap((reason) => reason.facts);
  const notes: string[] = [];
  const lostParts = (measures?.damage ?? []).flatMap(({ type, parts }) =>
    type === 'lost' ? parts.map(({ id }) => id) : [],
  );
  const failedPart = getFailedPart(fault);
  if (fault?.type === 'replica') {
    const { type, failoverMs } = getPart(system, fault.part);
    const time = formatWait(failoverMs * ms);
    const isOnlyConsumer =
      system.kinds.every(({ entry }) => entry !== fault.part) &&
      system.calls.every(({ from, to }) => to !== fault.part || getPart(system, from).type === 'queue');
    if (type === 'database' || !isOnlyConsumer)
      notes.push(
        type === 'database'
          ? `A standby takes over after ${time}, and has every write.`
          : `Callers keep using the dead replica for ${time}.`,
      );
  }
  if (failedPart && fault?.type !== 'slow' && listFallbacks(system, failedPart).length > 0)
    notes.push(
      'The cache restarts empty. Its entries are equally popular; with a few hot keys it would fill sooner.',
    );
  if (failedPart && fault?.type !== 'slow' && getPart(system, failedPart).type === 'queue')
    notes.push('The queue keeps the messages that it has stored.');
  const isWrittenThroughCache = system.calls.some(
    ({ from, to }) =>
      getPart(system, from).type === 'cache' && lostParts.some((id) => findReachable(system, to).has(id)),
  );
  if (isWrittenThroughCache)
    notes.push('A call behind a cache is made only after a miss, even if it changes data.');
  if (fault?.type === 'traffic' && system.parts.some(({ type }) => type === 'cache'))
    notes.push('A cache’s hit rate stays as it is.');
  for (const fact of facts) {
    if (fact.type === 'lag')
      notes.push('A message that fails comes back after its timeout, and blocks no other.');
    if (fact.type === 'held')
      notes.push(`${getPart(system, fact.part).name} holds a thread for as long as it waits for a call.`);
    if (fact.type === 'queue' && fact.rejectedShare > 0) {
      const { name, queueLimit } = getPart(system, fact.part);
      const isProtecting = measures?.shares.some(({ served }) => served > 0.5);
      notes.push(
        `${name} rejects requests at once when ${formatNumber(queueLimit)} are waiting${isProtecting ? ', which spares its callers a longer wait' : ''}.`,
      );
    }
  }
  return [...new Set(notes)];
}

function describeOtherRuns({ runs, fault, seed }: FaultRow): string | null {
  const own = runs.flatMap((run) => ('verdict' in run && isSameFault(run.fault, fault) ? run : []));
  const worst = own.find((run) => run.seed === seed);
  const worstSymptoms = JSON.stringify(worst?.verdict.symptoms);
  const others = own.filter((run) => JSON.stringify(run.verdict.symptoms) !== worstSymptoms);
  if (others.length === 0) return null;
  const labels = [...new Set(others.map((run) => `“${run.verdict.label}”`))];
  return `Chance decides this: of ${own.length} runs, this one did most harm overall, and ${others.length} ended as ${formatList(labels)}.`;
}

export interface Report {
  /** The fault's name. */
  readonly title: string;
  /** Why it ended so: one paragraph for each phase that needs one. */
  readonly reasons: readonly {
    readonly phase: Reason['phase'];
    readonly lead: string | null;
    readonly text: string;
  }[];
  /** Wrong data, backlogs, overloads, and doubts about the verdict. */
  readonly findings: readonly string[];
  readonly recovery: string | null;
  /** What the row was checked for, and passed. */
  readonly checks: readonly string[];
  /** Each part's load against its capacity. */
  readonly loads: readonly { readonly name: string; readonly text: string; readonly isOverloaded: boolean }[];
  readonly assumptions: readonly string[];
}

function getLead({ phase, period }: Reason, row: FaultRow): string | null {
  switch (phase) {
    case 'onset':
      return `For requests in the first ${formatSeconds(getSeconds(period))}`;
    case 'settled':
      return row.reasons.some((reason) => reason.phase === 'onset') ? 'Then' : null;
    case 'afterwards':
      return row.fault?.type === 'traffic' ? 'Back at the usual traffic' : 'After the repair';
    case 'shock':
      return 'Long after a short burst';
  }
}

const isText = (text: string | null | false) => typeof text === 'string';

export function createReport(plainSystem: System, row: FaultRow): Report {
  const system = isolateNames(plainSystem);
  const { fault, measures, tally, shock } = row;
  const title = describeFault(system, fault);
  const loads = row.loads.map((load) => ({
    name: getPart(system, load.part).name,
    text: describeUtilization(load),
    isOverloaded: isOverloaded(load),
  }));
  const overloads = describeOverloads(system, row.loads);
  if (!measures || !tally) {
    const findings = [...overloads, describeUnsimulated(system)];
    return { title, reasons: [], findings, recovery: null, checks: [], loads, assumptions: [] };
  }
  const isTallyGood = tally.failedCount === 0 && row.verdict.tone !== 'unknown';
  const isStable = shock?.type === 'recovered';
  const findings = [
    describeOnset(system, measures),
    !isTallyGood && describeTally(system, row),
    describeRareHarm(system, row),
    !isStable && describeShock(system, row),
    // The reasons have measured an overload that harms users.
    ...(row.verdict.tone === 'harm' && getFailedPart(fault) !== null ? [] : overloads),
    measures.trend && describeTrend(system, measures.trend, measures.faultS),
    ...measures.damage.map((damage) => describeDamage(system, damage)),
    ...measures.backlogs.map((backlog) => describeBacklog(system, row, backlog)),
    describeOtherRuns(row),
  ];
  const checks = [
    isTallyGood && describeTally(system, row),
    isStable && describeShock(system, row),
    describeSlowdowns(row),
  ];
  return {
    title,
    reasons: row.reasons.map((reason) => ({
      phase: reason.phase,
      lead: getLead(reason, row),
      text: reason.facts.map((fact) => describeFact(system, fact)).join(' '),
    })),
    findings: findings.filter(isText),
    recovery: fault && capitalize(describeRecovery(measures)),
    checks: checks.filter(isText),
    loads,
    assumptions: listAssumptions(system, row),
  };
}
