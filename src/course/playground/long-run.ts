/** Measures what some faults do in the long run, for curves and for the checks of what a step claims. */

import { mean, range, sum } from 'd3-array';
import type { Outcome, RunningSystem, Slider } from '#/engine/running/running-system';
import type { Script } from '#/engine/running/session';
import { ms } from '#/engine/units';
import {
  type CurvePoint,
  type CurveReading,
  type Meter,
  narrowPlayground,
  type Playground,
  type Step,
  startSession,
} from './playground';
import { isCount, listGroups } from './read-meter';

/** Every request ends within this many gaps. */
const DRAIN_GAPS = 12;
/** After a repair, a run gets this long to recover. Then as many gaps as a drain has decide whether it is ruined. */
const RECOVERY_GAPS = 40;

/** A curve leaves out the time in which queues fill or empty. */
export const SETTLING_GAPS = 60;

export interface Sample {
  readonly runCount: number;
  /** How long each run is counted. */
  readonly gaps: number;
  readonly settlingGaps: number;
}

/** With one request per gap, that is 1,200 requests, which keeps a rate of loss within about 5 points. */
export const FULL_SAMPLE: Sample = { runCount: 8, gaps: 150, settlingGaps: SETTLING_GAPS };

type Ending = Pick<Outcome, 'node' | 'status' | 'startUs' | 'endUs'> & { readonly decidedUs: number };

/** One design in one run. */
export interface LongRun {
  /** The requests that were counted. One that never ended is `unknown`. */
  readonly requests: readonly Ending[];
  /** Also what the script's last change has done to earlier requests. */
  readonly harm: readonly Ending[];
  /** By id: how much each total has grown. */
  readonly gauges: Readonly<Record<string, { readonly value: number; readonly isHarm: boolean }>>;
  readonly isRuined: boolean;
  readonly eventCount: number;
}

/**
 * Plays a script on a healthy session, and then counts for some gaps. A run is ruined if most of its requests still go
 * wrong long after everything has been repaired. That is only tried if a meter asks for it.
 * @returns One result per design.
 */
export function measureRun(playground: Playground, script: Script, gaps: number, seed: number): LongRun[] {
  const { system, meters } = playground;
  const endings: Map<string, Ending>[] = [];
  const createJudge: RunningSystem['createJudge'] = (params, report) => {
    const byId = new Map<string, Ending>();
    let nowUs = 0;
    endings.push(byId);
    const judge = system.createJudge(params, (outcome) => {
      const { id, node, status, startUs, endUs } = outcome;
      byId.set(id, { node, status, startUs, endUs, decidedUs: nowUs });
      report(outcome);
    });
    return {
      getFacts: () => judge.getFacts(),
      onEntry(entry) {
        nowUs = entry.at;
        judge.onEntry(entry);
      },
    };
  };
  const session = startSession({ ...playground, system: { ...system, createJudge } }, seed);
  const wait = (count: number) => session.advance(session.nowUs + Math.round(count * system.gapUs));
  const totals = Object.entries(system.gauges).filter(([, { isTotal }]) => isTotal);
  const readTotals = () =>
    session.runs.map((run) => totals.map(([, gauge]) => gauge.read(run.getMoment().facts, run.nowUs)));
  /** Counts for some gaps, and lets their requests end. */
  function count(length: number) {
    const [fromUs, before] = [session.nowUs, readTotals()];
    wait(length);
    const [toUs, after] = [session.nowUs, readTotals()];
    wait(DRAIN_GAPS);
    const isCounted = (atUs: number) => fromUs <= atUs && atUs < toUs;
    return session.runs.map(({ openRequests, index }, row) => {
      const ended = [...(endings[row]?.values() ?? [])];
      const open = openRequests.map(
        ({ node, startUs }): Ending => ({ node, startUs, status: 'unknown', endUs: toUs, decidedUs: toUs }),
      );
      const gauges = totals.map(([id], i) => {
        const [first, last] = [before[row]?.[i], after[row]?.[i]];
        return [id, { value: (last?.value ?? 0) - (first?.value ?? 0), isHarm: last?.tone === 'failed' }];
      });
      return {
        requests: [...ended, ...open].filter(({ node, startUs }) => node !== null && isCounted(startUs)),
        harm: ended.filter(
          ({ status, startUs, decidedUs }) =>
            status === 'wrong' && (startUs < session.changedAtUs ? decidedUs >= fromUs : isCounted(startUs)),
        ),
        gauges: Object.fromEntries(gauges),
        isRuined: false,
        eventCount: index,
      };
    });
  }
  for (const item of script)
    if (typeof item === 'number') wait(item);
    else session.apply(item);
  const runs = count(gaps);
  if (!meters.some(({ type }) => type === 'ruined')) return runs;
  session.apply({ type: 'repair' });
  wait(RECOVERY_GAPS);
  const isRuined = count(DRAIN_GAPS).map(
    ({ requests }) => 2 * sum(requests, ({ status }) => Number(status === 'right')) < requests.length,
  );
  return runs.map((run, row) => ({ ...run, isRuined: isRuined[row] === true }));
}

/** Keeps a rare event from being rounded to none. */
const round = (value: number): number => (value < 1 ? Math.ceil(10 * value) / 10 : Math.round(value));

/**
 * Returns a meter's reading over some runs of one design.
 * @param isTotal Counts per run, instead of per 100 requests.
 * @throws {Error} If the meter has no meaning in the long run.
 */
export function readLongRuns(
  system: RunningSystem,
  meter: Meter,
  runs: readonly LongRun[],
  isTotal = false,
): CurveReading {
  const clients = 'clients' in meter ? meter.clients : undefined;
  const groups = listGroups(system, clients);
  const isOwn = ({ node }: Ending) => !clients || groups[0]?.nodes.includes(node ?? '');
  const requests = runs.flatMap((run) => run.requests).filter(isOwn);
  const scale = (count: number) => round(count * (isTotal ? 1 / runs.length : 100 / requests.length));
  if (meter.type === 'ruined')
    return { value: round(100 * (mean(runs, (run) => Number(run.isRuined)) ?? 0)) };
  if (requests.length === 0) return { value: null };
  if (meter.type === 'wait') {
    const answered = requests.filter(({ status }) => status !== 'error' && status !== 'unknown');
    const waitMs = mean(answered, ({ startUs, endUs }) => (endUs - startUs) / ms);
    return { value: waitMs === undefined ? null : Math.round(waitMs) };
  }
  if (meter.type === 'count') {
    const candidates = meter.status === 'wrong' ? runs.flatMap((run) => run.harm).filter(isOwn) : requests;
    const counted = candidates.filter(({ status }) => status === meter.status);
    const parts = groups.map(({ nodes }) =>
      scale(sum(counted, ({ node }) => Number(nodes.includes(node ?? '')))),
    );
    return { value: scale(counted.length), ...(groups.length > 1 && counted.length > 0 && { parts }) };
  }
  if (meter.type !== 'gauge' || !isCount(system, meter)) throw new Error(`“${meter.label}” has no curve.`);
  const grown = runs.flatMap(({ gauges }) => gauges[meter.gauge] ?? []);
  const value = scale(sum(grown, (gauge) => gauge.value));
  return { value, ...(value > 0 && grown.some(({ isHarm }) => isHarm) && { isHarm: true }) };
}

/** Measures all designs and meters at one value of a slider, which is set after the script. */
export function measurePoint(
  playground: Playground,
  script: Script,
  slider: string,
  at: number,
  { runCount, gaps, settlingGaps }: Sample,
): CurvePoint {
  const { system, rows, meters } = playground;
  const runs: LongRun[][] = [];
  for (const seed of range(1, runCount + 1)) {
    runs.push(
      measureRun(playground, [...script, { type: 'set', slider, value: at }, settlingGaps], gaps, seed),
    );
    // Without any chance in the system, further seeds would repeat this run.
    if (seed === 2 && JSON.stringify(runs[0]) === JSON.stringify(runs[1])) break;
  }
  const readings = rows.map((_, row) =>
    meters.map((meter) =>
      readLongRuns(
        system,
        meter,
        runs.map((run) => run[row] as LongRun),
      ),
    ),
  );
  return { at, readings };
}

export const listStops = ({ min, max, step }: Slider): number[] => range(min, max + step / 2, step);

/** Returns the script that comes before each of a step's curves. */
export function listCurveScripts({ curve, solution }: Step): Script[] {
  if (!curve) return [];
  return curve.labels ? [[], [...solution, DRAIN_GAPS]] : [[]];
}

/** Computes what a lesson's `curves.json` records. */
export function measureCurves(playground: Playground): NonNullable<Playground['curves']> {
  const entries = playground.steps.flatMap((step) => {
    if (!step.curve) return [];
    const { slider } = step.curve;
    const stops = listStops(playground.system.sliders[slider] as Slider);
    const curves = listCurveScripts(step).map((script) =>
      stops.map((at) => measurePoint(narrowPlayground(playground, step), script, slider, at, FULL_SAMPLE)),
    );
    return [[step.id, curves] as const];
  });
  return Object.fromEntries(entries);
}
