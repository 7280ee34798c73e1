/** The numbers and the summary of a playground's row. */

import { mean, min } from 'd3-array';
import type { EndlessRun, KeptOutcome } from '#/engine/running/endless-run';
import type { Outcome, Reading, RunningSystem } from '#/engine/running/running-system';
import type { Session } from '#/engine/running/session';
import { formatList } from '#/engine/text';
import { ms } from '#/engine/units';
import type { Meter } from './playground';

const NO_READING: Reading = { value: null, text: '–', tone: 'plain' };

const isAnswered = ({ status }: Outcome) => status !== 'error' && status !== 'unknown';

const byStart = (a: Outcome, b: Outcome) => a.startUs - b.startUs;

/**
 * Returns each design's outcomes of the same requests: the latest of each client group that began after the last
 * change. It stops before the first request that still waits in any design. Otherwise the design that fails slowest
 * would look best, because its failures aren't counted yet.
 * @param clients The label of one client group. By default, all count.
 */
function listCompared({ system, runs, changedAtUs }: Session, clients?: string): KeptOutcome[][] {
  const groups = system.clientGroups.filter(({ label }) => label === (clients ?? label));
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

function readGauge(id: string, session: Session): Reading[] {
  const gauge = session.system.gauges[id];
  if (!gauge) throw new Error(`There is no gauge called ${id}.`);
  const { requestCount } = gauge;
  if (!requestCount) return session.runs.map((run) => gauge.read(run.getMoment().facts, run.nowUs));
  return listCompared(session).map((outcomes) => {
    const last = outcomes.at(-1);
    return last && outcomes.length >= requestCount ? gauge.read(last.moment.facts, last.endUs) : NO_READING;
  });
}

function readAnswered(outcomes: readonly Outcome[]): Reading {
  if (outcomes.length === 0) return NO_READING;
  const value = Math.round((100 * outcomes.filter(isAnswered).length) / outcomes.length);
  return { value, text: `${value} %`, tone: value < 100 ? 'waiting' : 'plain' };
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
 * @throws {Error} If the system has no such gauge.
 */
export function readMeter(meter: Meter, session: Session): Reading[] {
  switch (meter.type) {
    case 'gauge':
      return readGauge(meter.gauge, session);
    case 'wrong':
      return session.runs.map(({ wrongCount: value }) => ({
        value,
        text: String(value),
        tone: value > 0 ? 'failed' : 'plain',
      }));
    case 'answered':
      return listCompared(session, meter.clients).map(readAnswered);
    case 'wait':
      return listCompared(session, meter.clients).map(readWait);
  }
}

const listRecent = (
  { recentCount }: RunningSystem,
  { outcomes, designFromUs }: EndlessRun,
  nodes: readonly string[],
) =>
  outcomes
    .filter(({ node, startUs }) => startUs >= designFromUs && node !== null && nodes.includes(node))
    .sort(byStart)
    .slice(-recentCount);

/** Says how the latest requests ended, as in "Alice: right. Bob: error." It stays the same while that does. */
export function summarizeRun(system: RunningSystem, run: EndlessRun): string {
  return system.clientGroups
    .map(({ label, nodes }) => {
      const statuses = listRecent(system, run, nodes).map(
        ({ status }) => system.statusNames[status] ?? status,
      );
      return `${label}: ${formatList([...new Set(statuses)].sort()) || 'no requests'}.`;
    })
    .join(' ');
}
