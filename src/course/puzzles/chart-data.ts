/** Reduces a run's history to what a puzzle's chart shows. */

import { range, sum } from 'd3-array';
import type { Metrics } from '#/engine/metrics/buckets';
import { computeMeasure } from '#/engine/metrics/totals';
import { extractHistory, type HistoryEvent, type Micros, type NodeId, type RunHistory } from '#/engine/sim';
import { second } from '#/engine/units';
import type { Chart } from '../schema/puzzle';

export interface Bar {
  /** The number of steps before it. */
  readonly index: number;
  /** One for each series. */
  readonly counts: readonly number[];
  readonly total: number;
}

interface Band {
  /** Empty for a fault, which has its own bar on the timeline. */
  readonly label: string;
  readonly fromUs: Micros;
  /** Null while it lasts. */
  readonly toUs: Micros | null;
}

/** Times count from the chart's start. */
export interface ChartData {
  /** In time order, without the empty ones. */
  readonly bars: readonly Bar[];
  /** The value of the chart's line, from each moment at which it changes. */
  readonly line: readonly (readonly [atUs: Micros, count: number])[];
  readonly bands: readonly Band[];
}

/** Returns the time of each thing that a series counts. */
function listTimes(series: Chart['series'][number], { effects, requests }: RunHistory): Micros[] {
  if ('effect' in series) return effects.filter(({ name }) => name === series.effect).map(({ at }) => at);
  return requests
    .filter(({ node }) => node === (series.node ?? node))
    .filter(({ outcome }) => outcome !== 'open' && series.outcomes.includes(outcome))
    .flatMap(({ endedAt }) => endedAt ?? []);
}

function listBars({ series, stepUs }: Chart, history: RunHistory, startUs: Micros): Bar[] {
  const steps = new Map<number, number[]>();
  for (const [part, counted] of series.entries()) {
    for (const at of listTimes(counted, history)) {
      if (at < startUs) continue;
      const index = Math.floor((at - startUs) / stepUs);
      const counts = steps.get(index) ?? series.map(() => 0);
      counts[part] = (counts[part] ?? 0) + 1;
      steps.set(index, counts);
    }
  }
  const bars = Array.from(steps, ([index, counts]) => ({ index, counts, total: sum(counts) }));
  return bars.sort((a, b) => a.index - b.index);
}

function listIdleClients(node: string, clients: number, history: RunHistory, startUs: Micros) {
  const listChanges = (from: Micros, to: Micros | null, by: number) => [
    { at: from, by: -by },
    ...(to === null ? [] : [{ at: to, by }]),
  ];
  const changes = [
    ...history.requests.flatMap((r) => (r.node === node ? listChanges(r.startedAt, r.endedAt, 1) : [])),
    ...history.outages.flatMap((o) => (o.node === node ? listChanges(o.from, o.to, clients) : [])),
  ];
  const counts = new Map<Micros, number>([[0, clients]]);
  let count = clients;
  for (const { at, by } of changes.sort((a, b) => a.at - b.at)) {
    count += by;
    counts.set(Math.max(0, at - startUs), count);
  }
  return [...counts];
}

function listArrivals(node: string, metrics: Metrics, startUs: Micros, stepUs: Micros): ChartData['line'] {
  return range(startUs, metrics.buckets.at(-1)?.toUs ?? 0, stepUs).map((fromUs) => {
    const rate = computeMeasure(metrics, 'rate', fromUs, fromUs + stepUs, node as NodeId) ?? 0;
    return [fromUs - startUs, Math.round((rate * stepUs) / second)];
  });
}

function listLine({ line, stepUs }: Chart, history: RunHistory, metrics: Metrics | null, startUs: Micros) {
  if (!line) return [];
  if (line.clients) return listIdleClients(line.node, line.clients, history, startUs);
  return metrics ? listArrivals(line.node, metrics, startUs, stepUs) : [];
}

/** Commands that set the band's parameter begin and end a period in turn, so a run can't start inside one. */
function listSettingPeriods({ band }: Chart, events: readonly HistoryEvent[]) {
  if (!band) return [];
  const sets = events.filter(
    (event) => event.type === 'command' && event.command.verb === 'set' && event.command.param === band.param,
  );
  return sets.flatMap(({ at }, i) =>
    i % 2 === 0 ? { kind: band.label, from: at, to: sets[i + 1]?.at ?? null } : [],
  );
}

type Periods = ReturnType<typeof listSettingPeriods>;

/** A fault that begins during a setting's period is shaded only from the end of that period. */
function listFaultPeriods({ faults }: RunHistory, settings: Periods): Periods {
  return faults.flatMap((fault) => {
    const setting = settings.find(({ from, to }) => from <= fault.from && fault.from < (to ?? Infinity));
    const from = setting ? (setting.to ?? Infinity) : fault.from;
    return from < (fault.to ?? Infinity) ? { kind: '', from, to: fault.to } : [];
  });
}

/** Periods of one kind that overlap become one band. */
function listBands(periods: Periods, startUs: Micros): Band[] {
  const bands: Band[] = [];
  for (const { kind, from, to } of periods.toSorted((a, b) => a.from - b.from)) {
    const band = { label: kind, fromUs: from - startUs, toUs: to === null ? null : to - startUs };
    const last = bands.at(-1);
    if (!last || (last.toUs !== null && last.toUs < band.fromUs)) bands.push(band);
    else
      bands[bands.length - 1] = {
        ...last,
        toUs: last.toUs === null || band.toUs === null ? null : Math.max(last.toUs, band.toUs),
      };
  }
  return bands;
}

/**
 * @param events The history up to the moment that is shown.
 * @param startUs The virtual time at the chart's left edge.
 * @param history What the events contain, if the caller has it already.
 * @param metrics Up to the same moment. Only a line of arriving requests needs them.
 */
export function getChartData(
  chart: Chart,
  events: readonly HistoryEvent[],
  startUs: Micros,
  history = extractHistory(events),
  metrics: Metrics | null = null,
): ChartData {
  const settings = listSettingPeriods(chart, events);
  return {
    bars: listBars(chart, history, startUs),
    line: listLine(chart, history, metrics, startUs),
    bands: [listFaultPeriods(history, settings), settings].flatMap((periods) => listBands(periods, startUs)),
  };
}
