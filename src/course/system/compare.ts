/** Says what an edit made better and what it made worse, over every row of the table. */

import { describeLoad } from './describe-checks';
import { getDemand } from './explain/facts';
import { type Fault, getRowKey, isSameFault } from './fault';
import { formatSeconds, formatShare } from './format';
import { isolateNames } from './isolate-names';
import { isOverloaded } from './loads';
import { DAMAGE_TYPES } from './run/damage';
import type { Measures } from './run/measure';
import type { Shares } from './run/shares';
import { isStuck, type Tone } from './symptoms';
import { getPart, type System } from './system';
import type { FaultRow } from './table';

export interface Table {
  readonly system: System;
  readonly rows: readonly FaultRow[];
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
  'done twice': 'is done twice',
  'failed but done': 'changes data although it fails',
  lost: 'loses a change',
};

/** A shorter start has too few requests to compare. */
const MIN_START_S = 10;

/** @param startS The length of the fault's start, which must be the same for both rows and include their onsets. */
function listMetrics(
  system: System,
  { reasons, shock }: FaultRow,
  measures: Measures,
  startS: number,
): Map<string, Metric> {
  const { kinds, parts } = system;
  const { shares, damage, recovery, backlogs, onset } = measures;
  const metrics = new Map<string, Metric>();
  const addShare = (key: string, name: string, value: number) =>
    metrics.set(key, describeShare(name, Math.min(1, value)));
  for (const [index, { id, name }] of kinds.entries()) {
    const settled = shares[index] as Shares;
    const { failed, slow, incomplete } = settled;
    addShare(`${id} failed`, `${name} fails`, failed);
    // These include the failures, so that an answer in place of a failure never counts as worse.
    addShare(`${id} slow`, `${name} is slow or fails`, failed + slow);
    addShare(`${id} incomplete`, `${name} has no full answer`, failed + incomplete);
    const early = onset?.shares[index] ?? settled;
    const weight = (onset?.seconds ?? 0) / startS;
    const mix = (status: 'failed' | 'slow') => settled[status] + (early[status] - settled[status]) * weight;
    const when = `in the first ${formatSeconds(startS)}`;
    addShare(`${id} failed early`, `${name} fails ${when}`, mix('failed'));
    addShare(`${id} slow early`, `${name} is slow or fails ${when}`, mix('failed') + mix('slow'));
    for (const type of DAMAGE_TYPES) {
      const { count = 0, total = 1 } =
        damage.find((entry) => entry.kind === index && entry.type === type) ?? {};
      addShare(`${type}/${id}`.replaceAll(' ', '-'), `${name} ${DAMAGE_NAMES[type]}`, count / total);
    }
  }
  if (shock && shock.type !== 'unknown')
    metrics.set(
      '/shock',
      describeTime('Recovery from a burst', shock.type === 'stuck' ? Infinity : shock.seconds),
    );
  if (recovery && recovery.type !== 'unknown')
    metrics.set(
      '/recovery',
      describeTime('Recovery', recovery.type === 'stuck' ? Infinity : recovery.seconds),
    );
  for (const { id, name } of parts.filter(({ type }) => type === 'queue')) {
    const backlog = backlogs.find(({ part }) => part === id);
    const isUnknown = backlog?.drainS === null && !backlog.isEstimate;
    const drainS = backlog ? (backlog.drainS ?? Infinity) : 0;
    if (!isUnknown) metrics.set(`/backlog/${id}`, describeTime(`${name} drains in`, drainS));
  }
  // While everything fails either way, only this shows whether an edit went in the right direction.
  for (const fact of reasons.find(({ phase }) => phase === 'settled')?.facts ?? []) {
    const demand = getDemand(fact);
    if (demand === null || demand < 1 || !('part' in fact)) continue;
    const name = `${getPart(system, fact.part).name} is overloaded`;
    metrics.set(`/demand/${fact.part}`, {
      name,
      value: demand,
      text: `${Number(demand.toFixed(1))}×`,
      margin: demand / 4,
    });
  }
  return metrics;
}

const TONE_RANKS: Readonly<Record<Tone, number>> = { fine: 0, unknown: 1, warning: 2, harm: 3 };
const getRank = ({ verdict, measures }: FaultRow) =>
  TONE_RANKS[verdict.tone] +
  Number(measures !== null && isStuck(measures)) +
  Number(Boolean(measures?.trend)) / 2;

/** Returns 1 if a row's verdict got worse, −1 if it got better, and otherwise 0, also if either isn't known. */
function compareVerdicts(old: FaultRow, row: FaultRow): number {
  if ([old, row].some(({ verdict, measures }) => verdict.tone === 'unknown' || !measures)) return 0;
  return Math.sign(getRank(row) - getRank(old));
}

/** Lists the parts that have become overloaded, or no longer are. That is all that rows without a run can show. */
function compareLoads(system: System, old: FaultRow, row: FaultRow, direction: 1 | -1): string[] {
  if (!isSameFault(old.fault, row.fault)) return [];
  return row.loads.flatMap((load) => {
    const oldLoad = old.loads.find(({ part }) => part === load.part);
    if (!oldLoad || Number(isOverloaded(load)) - Number(isOverloaded(oldLoad)) !== direction) return [];
    return `${getPart(system, load.part).name}: ${describeLoad(oldLoad)} → ${describeLoad(load)}`;
  });
}

/** @param direction 1 for what got worse, and −1 for what got better. */
function listDetails(before: Table, old: FaultRow, after: Table, row: FaultRow, direction: 1 | -1): string[] {
  const system = isolateNames(after.system);
  if (!old.measures || !row.measures) return compareLoads(system, old, row, direction);
  const details = new Map<string, string>();
  const startS = Math.max(MIN_START_S, old.measures.onset?.seconds ?? 0, row.measures.onset?.seconds ?? 0);
  const oldMetrics = listMetrics(before.system, old, old.measures, startS);
  const changedKeys = new Set<string>();
  for (const [key, metric] of listMetrics(system, row, row.measures, startS)) {
    // A new kind of request had no harm before, but a time that is missing is unknown.
    const oldMetric = oldMetrics.get(key) ?? (key.startsWith('/') ? metric : describeShare('', 0));
    if (!((metric.value - oldMetric.value) * direction > Math.max(metric.margin, oldMetric.margin))) continue;
    changedKeys.add(key);
    if (key.endsWith(' early') && changedKeys.has(key.replace(' early', ''))) continue;
    const change = `${oldMetric.text} → ${metric.text}`;
    // A kind's later metrics include its failures, and often only repeat them.
    const sameKey = `${key.split(' ')[0]} ${change}`;
    if (!details.has(sameKey)) details.set(sameKey, `${metric.name}: ${change}`);
  }
  if (details.size === 0 && compareVerdicts(old, row) === direction)
    return [`“${old.verdict.label}” → “${row.verdict.label}”`];
  return [...details.values()];
}

/** Compares two whole tables. A row can be in both lists. A new row is worse if it does any harm. */
export function compareTables(
  before: Table,
  after: Table,
): { readonly better: Change[]; readonly worse: Change[] } {
  const oldRows = new Map(before.rows.map((row) => [getRowKey(row.fault), row]));
  const listChanges = (direction: 1 | -1) =>
    after.rows.flatMap((row) => {
      const old = oldRows.get(getRowKey(row.fault));
      const isNewHarm = !old && direction === 1 && ['warning', 'harm'].includes(row.verdict.tone);
      const details = old ? listDetails(before, old, after, row, direction) : [];
      if (isNewHarm) details.push(`New: ${row.verdict.label}`);
      return details.length > 0 ? { fault: row.fault, details } : [];
    });
  return { better: listChanges(-1), worse: listChanges(1) };
}
