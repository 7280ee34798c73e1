/** The words for a row of the table, which the page, its Markdown and the command line share. */

import { capitalize, formatList, formatNumber } from '#/engine/text';
import { ms } from '#/engine/units';
import type { Reason } from './explain/explain-run';
import { describeFact } from './explain/sentences';
import { describeFault, getFailedPart } from './fault';
import { formatRounded, formatSeconds, formatShare, formatWait } from './format';
import type { Damage } from './run/damage';
import type { Backlog, Measures } from './run/measure';
import type { Trend } from './run/run-fault';
import type { Shares } from './run/shares';
import { getSeconds } from './run/spans';
import { getPart, getTotalPerSecond, listFallbacks, MAX_SIMULATED_PER_SECOND, type System } from './system';
import type { Row } from './table';
import { getSecondsUntilFull, isPermanent, isStuck } from './verdict';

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
  return incomplete >= 0.01 ? `${text} (${formatShare(incomplete)} without an optional call)` : text;
}

/** Says what happens after the repair, as in "recovers after about 7 s". */
function describeRecovery(measures: Measures): string {
  const { recovery, laterHarmS } = measures;
  if (!recovery) return 'recovery isn’t judged, because the system is overloaded even with no fault';
  const time = formatSeconds(recovery.seconds);
  switch (recovery.type) {
    case 'recovered':
      if (measures.backlogs.some(isPermanent)) return 'users are served, but the backlog stays';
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

function describeOnset({ kinds }: System, { seconds, shares }: NonNullable<Measures['onset']>): string {
  const texts = shares.flatMap((entry, index) =>
    entry.count > 0 && (entry.served < 1 || entry.incomplete > 0)
      ? `${kinds[index]?.name}: ${describeShares(entry)}.`
      : [],
  );
  return `The first ${formatSeconds(seconds)} are the worst. ${texts.join(' ')}`;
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

function describeBacklog(system: System, row: Row, backlog: Backlog): string {
  const { length, drainS, isEstimate } = backlog;
  const fullS = getSecondsUntilFull(system, backlog);
  const { name } = getPart(system, backlog.part);
  const sentences = [
    `About ${formatRounded(length)} messages wait in ${name} after ${formatSeconds(row.measures?.faultS ?? 0)}.`,
  ];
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
function listAssumptions(system: System, { fault, reasons, measures }: Row): string[] {
  const facts = reasons.flatMap((reason) => reason.facts);
  const notes: string[] = [];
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

function describeOtherRuns({ runs, verdict }: Row): string | null {
  // Times and counts always vary a little.
  const omitNumbers = (label: string) => label.replace(/\d+/g, '');
  const others = runs.filter((run) => omitNumbers(run.verdict.label) !== omitNumbers(verdict.label));
  if (others.length === 0) return null;
  const labels = [...new Set(others.map((run) => `“${run.verdict.label}”`))];
  return `Chance decides this: it is the worst of ${runs.length} runs, and ${others.length} ended as ${formatList(labels)}.`;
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
  /** Wrong data, backlogs, and doubts about the verdict. */
  readonly findings: readonly string[];
  readonly recovery: string | null;
  readonly assumptions: readonly string[];
}

function getLead({ phase, period }: Reason, row: Row): string | null {
  if (phase === 'onset') return `For the first ${formatSeconds(getSeconds(period))}`;
  if (phase === 'afterwards') return 'After the repair';
  return row.reasons.some((reason) => reason.phase === 'onset') ? 'Then' : null;
}

export function createReport(system: System, row: Row): Report {
  const title = describeFault(system, row.fault);
  const { measures } = row;
  if (!measures) {
    const finding =
      getTotalPerSecond(system) > MAX_SIMULATED_PER_SECOND
        ? `Users send more than ${MAX_SIMULATED_PER_SECOND} requests per second, which is the most that is simulated.`
        : 'This run has too many calls to simulate. Lower the request rates, the retries or the number of calls.';
    return { title, reasons: [], findings: [finding], recovery: null, assumptions: [] };
  }
  const recovery = describeRecovery(measures);
  const onset = measures.onset ?? measures.incompleteOnset;
  const findings = [
    onset && describeOnset(system, onset),
    measures.trend && describeTrend(system, measures.trend, measures.faultS),
    ...measures.damage.map((damage) => describeDamage(system, damage)),
    ...measures.backlogs.map((backlog) => describeBacklog(system, row, backlog)),
    describeOtherRuns(row),
  ];
  return {
    title,
    reasons: row.reasons.map((reason) => ({
      phase: reason.phase,
      lead: getLead(reason, row),
      text: reason.facts.map((fact) => describeFact(system, fact)).join(' '),
    })),
    findings: findings.filter((text) => text !== null),
    recovery: row.fault && capitalize(recovery),
    assumptions: listAssumptions(system, row),
  };
}
