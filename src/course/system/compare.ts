/** Says what an edit made better and what it made worse, over every row of the table. */

import { max } from 'd3-array';
import { type Fault, getFaultKey } from './fault';
import { formatSeconds, formatShare } from './format';
import { DAMAGE_TYPES, getDamageShare } from './run/damage';
import type { Measures } from './run/measure';
import type { System } from './system';
import type { Row } from './table';
import { isStuck, type Tone } from './verdict';

export interface Table {
  readonly system: System;
  readonly rows: readonly Row[];
}

/** One row's changes in one direction, such as "Check out fails: 100 % → 0 %". */
export interface Change {
  readonly fault: Fault | null;
  readonly details: readonly string[];
}

/** A number of a row. Higher is worse. */
interface Metric {
  readonly name: string;
  readonly value: number;
  readonly text: string;
  /** Smaller differences may be chance. */
  readonly margin: number;
}

const describeShare = (name: string, value: number): Metric => ({
  name,
  value,
  text: formatShare(value),
  // About two standard errors of 200 requests, so rare harm needs a smaller change than frequent harm.
  margin: 0.01 + 0.14 * Math.sqrt(value * (1 - value)),
});

/** An infinite time stands for one that didn't end. */
function formatTime(seconds: number): string {
  if (seconds === 0) return '0 s';
  return Number.isFinite(seconds) ? formatSeconds(seconds) : 'never';
}

const describeTime = (name: string, value: number): Metric => ({
  name,
  value,
  text: formatTime(value),
  margin: Number.isFinite(value) ? 3 + value / 4 : 0,
});

const DAMAGE_NAMES = {
  'done twice': 'Done twice',
  'failed but done': 'Failed, but done',
  lost: 'Changes lost',
};

function listMetrics({ kinds }: System, measures: Measures): Map<string, Metric> {
  const { shares, damage, recovery, backlogs, onset } = measures;
  const metrics = new Map<string, Metric>();
  for (const [index, { id, name }] of kinds.entries()) {
    const { failed = 0, slow = 0, incomplete = 0 } = shares[index] ?? {};
    metrics.set(`${id} failed`, describeShare(`${name} fails`, failed));
    // These include the failures, so that an answer in place of a failure never counts as worse.
    metrics.set(`${id} slow`, describeShare(`${name} is slow or fails`, Math.min(1, failed + slow)));
    metrics.set(
      `${id} incomplete`,
      describeShare(`${name} has no full answer`, Math.min(1, failed + incomplete)),
    );
  }
  for (const type of DAMAGE_TYPES)
    metrics.set(type, describeShare(DAMAGE_NAMES[type], getDamageShare(damage, type)));
  metrics.set('onset', describeTime('Harm at the start', onset?.seconds ?? 0));
  if (recovery && recovery.type !== 'unknown')
    metrics.set(
      'recovery',
      describeTime('Recovery', recovery.type === 'stuck' ? Infinity : recovery.seconds),
    );
  metrics.set(
    'backlog',
    describeTime('Backlog drains in', max(backlogs, ({ drainS }) => drainS ?? Infinity) ?? 0),
  );
  return metrics;
}

const TONE_RANKS: Readonly<Record<Tone, number>> = { fine: 0, unknown: 1, warning: 2, harm: 3 };
const getRank = ({ verdict, measures }: Row) =>
  TONE_RANKS[verdict.tone] + Number(measures !== null && isStuck(measures));

/** @param direction 1 for what got worse, and −1 for what got better. */
function listDetails(before: Table, old: Row, after: Table, row: Row, direction: 1 | -1): string[] {
  const details = new Map<string, string>();
  if (old.measures && row.measures) {
    const oldMetrics = listMetrics(before.system, old.measures);
    for (const [key, metric] of listMetrics(after.system, row.measures)) {
      const oldMetric = oldMetrics.get(key);
      if (
        !oldMetric ||
        !((metric.value - oldMetric.value) * direction > Math.max(metric.margin, oldMetric.margin))
      )
        continue;
      const change = `${oldMetric.text} → ${metric.text}`;
      // A kind's later metrics include its failures, and often only repeat them.
      const sameKey = `${key.split(' ')[0]} ${change}`;
      if (!details.has(sameKey)) details.set(sameKey, `${metric.name}: ${change}`);
    }
  }
  if (details.size === 0 && (getRank(row) - getRank(old)) * direction > 0)
    return [`“${old.verdict.label}” → “${row.verdict.label}”`];
  return [...details.values()];
}

/** Compares two whole tables. A row can be in both lists. A new row is worse if it does any harm. */
export function compareTables(
  before: Table,
  after: Table,
): { readonly better: Change[]; readonly worse: Change[] } {
  const oldRows = new Map(before.rows.map((row) => [getFaultKey(row.fault), row]));
  const listChanges = (direction: 1 | -1) =>
    after.rows.flatMap((row) => {
      const old = oldRows.get(getFaultKey(row.fault));
      const isNewHarm = !old && direction === 1 && row.verdict.tone !== 'fine';
      const details = old ? listDetails(before, old, after, row, direction) : [];
      if (isNewHarm) details.push(`New: ${row.verdict.label}`);
      return details.length > 0 ? { fault: row.fault, details } : [];
    });
  return { better: listChanges(-1), worse: listChanges(1) };
}
