/** The live numbers of a playground's designs. */

import { mean, min, sum } from 'd3-array';
import type { KeptOutcome } from '#/engine/running/endless-run';
import type { Outcome, Reading, RunningSystem, Status } from '#/engine/running/running-system';
import type { Session } from '#/engine/running/session';
import { ms } from '#/engine/units';
import type { Meter } from './playground';

/** A count of several client groups also has each group's part, because they may fare differently. */
export interface MeterReading extends Reading {
  readonly parts?: readonly { readonly label: string; readonly value: number }[];
}

type Explained = readonly (KeptOutcome | undefined)[] | null;

const NO_READING: Reading = { value: null, text: '–', tone: 'plain' };

const isAnswered = ({ status }: Outcome) => status !== 'error' && status !== 'unknown';

const byStart = (a: Outcome, b: Outcome) => a.startUs - b.startUs;

/** @param clients The label of one client group. By default, all count. */
export const listGroups = ({ clientGroups }: RunningSystem, clients: string | undefined) =>
  clientGroups.filter(({ label }) => label === (clients ?? label));

export function getCountTone(status: Status, value: number): Reading['tone'] {
  if (value === 0 || status === 'right') return 'plain';
  return status === 'wrong' ? 'failed' : 'waiting';
}

/** Whether a meter adds up requests or work. */
export const isCount = ({ gauges }: RunningSystem, meter: Meter): boolean =>
  meter.type === 'count' || (meter.type === 'gauge' && gauges[meter.gauge]?.isTotal === true);

/** Whether a meter's 0 means that no trouble was seen, which doesn't prove that there can be none. */
export const countsTrouble = (system: RunningSystem, meter: Meter): boolean =>
  meter.type === 'count' ? meter.status !== 'right' : meter.type === 'ruined' || isCount(system, meter);

function readCount({ system, runs }: Session, status: Status, clients: string | undefined): MeterReading[] {
  const groups = listGroups(system, clients);
  return runs.map((run) => {
    const value = run.count(status, clients ? groups[0]?.nodes : undefined);
    const parts = groups.map(({ label, nodes }) => ({ label, value: run.count(status, nodes) }));
    // Harm without a request has no client.
    const rest = value - sum(parts, (part) => part.value);
    if (rest > 0) parts.push({ label: 'on the servers', value: rest });
    return {
      value,
      text: String(value),
      tone: getCountTone(status, value),
      ...(groups.length > 1 && { parts }),
    };
  });
}

/**
 * Returns each design's outcomes of the same requests: the latest of each client group that began after the last
 * change. It stops before the first request that still waits in any design. Otherwise the design that fails slowest
 * would look best, because its failures aren't counted yet.
 * @param clients The label of one client group. By default, all count.
 */
function listCompared({ system, runs, changedAtUs }: Session, clients?: string): KeptOutcome[][] {
  const groups = listGroups(system, clients);
  const nodes = groups.flatMap((group) => group.nodes);
  const candidates = runs.map(({ outcomes, openRequests }) => {
    const open = openRequests.filter(({ node, startUs }) => nodes.includes(node) && startUs >= changedAtUs);
    const toUs = min(open, ({ startUs }) => startUs) ?? Infinity;
    const ended = outcomes.filter(({ startUs }) => startUs >= changedAtUs && startUs < toUs);
    return new Map(ended.filter(({ node }) => node !== null).map((outcome) => [outcome.id, outcome]));
  });
  const shared = [...(candidates[0]?.values() ?? [])]
    .filter(({ id }) => candidates.every((outcomes) => outcomes.has(id)))
    .sort(byStart);
  const recent = groups
    .flatMap((group) =>
      shared.filter(({ node }) => group.nodes.includes(node ?? '')).slice(-system.recentCount),
    )
    .sort(byStart);
  return candidates.map((outcomes) => recent.map(({ id }) => outcomes.get(id) as KeptOutcome));
}

function readGauge(id: string, session: Session, explained: Explained): Reading[] {
  const gauge = session.system.gauges[id];
  if (!gauge) throw new Error(`There is no gauge called ${id}.`);
  const { requestCount } = gauge;
  if (!requestCount)
    return session.runs.map((run, row) => {
      const past = gauge.isTotal ? undefined : explained?.[row]?.moment;
      return past ? gauge.read(past.facts, past.view.at) : gauge.read(run.getMoment().facts, run.nowUs);
    });
  return listCompared(session).map((outcomes) => {
    const last = outcomes.at(-1);
    return last && outcomes.length >= requestCount ? gauge.read(last.moment.facts, last.endUs) : NO_READING;
  });
}

/** Only answered requests have a wait, or a dead system would look fast. */
function readWait(outcomes: readonly Outcome[]): Reading {
  const waitMs = mean(outcomes.filter(isAnswered), ({ startUs, endUs }) => (endUs - startUs) / ms);
  if (waitMs === undefined) return NO_READING;
  const value = Math.round(waitMs);
  return { value, text: `${value} ms`, tone: 'plain' };
}

/**
 * Returns a meter's reading in each of a session's designs.
 * @param explained By design: the outcome whose moment its stage shows. A gauge of the state then reads that moment.
 * @throws {Error} If the system has no such gauge.
 */
export function readMeter(meter: Meter, session: Session, explained: Explained = null): MeterReading[] {
  switch (meter.type) {
    case 'gauge':
      return readGauge(meter.gauge, session, explained);
    case 'count':
      return readCount(session, meter.status, meter.clients);
    case 'ruined':
      return session.runs.map(() => NO_READING);
    case 'wait':
      return listCompared(session, meter.clients).map(readWait);
  }
}
