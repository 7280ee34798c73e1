/** A system and its table as Markdown, for a design document. */

import { formatCount, formatDuration, formatList, formatNumber } from '#/engine/text';
import { ms } from '#/engine/units';
import { ASSUMPTIONS } from './assumptions';
import { LOADS_TITLE } from './describe-checks';
import { isolateName, isolateNames } from './isolate-names';
import { createReport, describeShares } from './report';
import { type Call, getPart, hasWorkers, isCalled, type Part, type System } from './system';
import type { FaultRow } from './table';

export const PART_TYPE_NAMES = {
  threads: 'service with threads',
  loop: 'service with an event loop',
  database: 'database',
  cache: 'cache',
  queue: 'queue',
} as const;

/** A word, or a character that can be markup. */
const TOKEN = /[\p{L}\p{N}@:][\p{L}\p{N}_.:/@+-]*(?<![.:])|[\\`*_[\]<>|#&~$]/gu;
/** Addresses, domains and mentions, which become links in spite of any backslash. */
const LINK_LIKE = /@|:\/|\.\p{L}|www\.|\d\.\d+\.\d/iu;

/** Names are the learner's, or a stranger's, and must not become markup or links. */
const escapeMarkup = (text: string) =>
  text.replace(TOKEN, (token) =>
    LINK_LIKE.test(token) ? `\`${token}\`` : token.replace(/[\\`*_[\]<>|#&~$]/g, '\\$&'),
  );
/** At the start of a list's item, "- " or "1. " would begin another list. */
const escapeItem = (text: string) => escapeMarkup(text).replace(/^(\d*)([-+.)])(?=\s)/, '$1\\$2');
const formatMs = (value: number) => formatDuration(value * ms);

function describePart(part: Part): string {
  const settings = [
    PART_TYPE_NAMES[part.type],
    hasWorkers(part) && formatCount(part.workers, 'worker'),
    `${formatMs(part.workMs)} of work`,
    part.type !== 'cache' && `queue limit ${formatNumber(part.queueLimit)}`,
    part.replicas > 1 && `${part.replicas} replicas, failover after ${formatMs(part.failoverMs)}`,
    !hasWorkers(part) &&
      (part.capacity > 0 ? `capacity ${formatNumber(part.capacity)} per second` : 'no limit per second'),
    part.type === 'cache' && `${part.hitPercent} % hits, time to live ${formatMs(part.ttlMs)}`,
  ];
  return `${part.name}: ${settings.filter(Boolean).join(', ')}`;
}

export function describeCall(plainSystem: System, call: Call): string {
  const system = isolateNames(plainSystem);
  const kinds = system.kinds.filter(({ id }) => !call.skips.includes(id));
  const isDelivery = getPart(system, call.from).type === 'queue';
  const settings = [
    !isDelivery && (call.isOptional ? 'optional' : 'required'),
    kinds.length < system.kinds.length &&
      `only for ${formatList(kinds.map(({ name }) => name)) || 'no request'}`,
    call.effect !== 'reads' &&
      `changes data ${call.effect === 'keyed' ? 'with' : 'without'} an idempotency key`,
    `timeout ${formatMs(call.timeoutMs)}`,
    call.retries > 0 && formatCount(call.retries, 'retry', 'retries'),
    call.retries > 0 && call.hasBudget && 'retry budget',
    call.hasBreaker && 'circuit breaker',
    call.bulkhead > 0 && `at most ${formatNumber(call.bulkhead)} at a time`,
  ];
  return `${getPart(system, call.from).name} → ${getPart(system, call.to).name}: ${settings.filter(Boolean).join(', ')}`;
}

/** Lists the rows worst first, after the one without a fault. */
export const sortRows = (rows: readonly FaultRow[]): FaultRow[] =>
  rows.toSorted(
    (a, b) => Number(b.fault === null) - Number(a.fault === null) || b.verdict.severity - a.verdict.severity,
  );

/** Puts the whole table into plain words, with one list of cells for each row. */
export function createTableText(system: System, rows: readonly FaultRow[]) {
  const { kinds } = system;
  const header = [
    'Fault',
    'Verdict',
    ...kinds.map(({ name }) => isolateName(name)),
    'After the repair',
    'Why',
  ];
  const lines = sortRows(rows).map((row) => {
    const { title, reasons, findings, recovery, checks, loads, assumptions } = createReport(system, row);
    const why = [
      ...reasons.map(({ lead, text }) => (lead ? `${lead}: ${text}` : text)),
      ...findings,
      ...checks,
    ];
    why.push(`${LOADS_TITLE}: ${loads.map(({ name, text }) => `${name} (${text})`).join('; ')}.`);
    if (assumptions.length > 0) why.push(`Assumes: ${assumptions.join(' ')}`);
    const shares = row.measures?.shares.map(describeShares) ?? kinds.map(() => '');
    return [title, row.verdict.label, ...shares, recovery ?? '', why.join(' ')];
  });
  return { header, lines };
}

export function formatMarkdown(plainSystem: System, rows: readonly FaultRow[]): string {
  const system = isolateNames(plainSystem);
  const { name, kinds, users, parts, calls } = system;
  const formatLine = (cells: readonly string[]) => `| ${cells.map(escapeMarkup).join(' | ')} |`;
  const formatItems = (items: readonly string[]) => items.map((item) => `- ${escapeItem(item)}`).join('\n');
  const { header, lines } = createTableText(system, rows);
  return `${[
    `## ${escapeMarkup(name)}: what happens when each part fails`,
    [formatLine(header), `|${' --- |'.repeat(header.length)}`, ...lines.map(formatLine)].join('\n'),
    '### The system',
    formatItems([
      ...kinds.map(
        (kind) =>
          `${kind.name}: ${formatNumber(kind.perSecond)} per second, to ${getPart(system, kind.entry).name}`,
      ),
      `Users: slow after ${formatMs(users.slowMs)}, give up after ${formatMs(users.patienceMs)}, ${formatCount(users.retries, 'retry', 'retries')}`,
      ...parts.map(
        (part) =>
          describePart(part) +
          (isCalled(system, part.id) ? '' : '. No request reaches it, so it has no rows'),
      ),
      ...calls.map((call) => describeCall(system, call)),
    ]),
    '### What the model assumes',
    formatItems(ASSUMPTIONS),
  ].join('\n\n')}\n`;
}
