/** The curve of free play: any slider, under the learner's other settings, measured on request. */

import { sort } from 'd3-array';
import type { Slider, Status } from '#/engine/running/running-system';
import type { Change, Settings } from '#/engine/running/session';
import { FULL_SAMPLE, listStops, measurePoint, type Sample } from './long-run';
import type { CurvePoint, Meter, Playground } from './playground';
import { isCount } from './read-meter';

/** It counts from the first moment, because a crash does its harm only once. */
export const FREE_SAMPLE: Sample = { ...FULL_SAMPLE, settlingGaps: 0 };
const ROUGH_SAMPLE: Sample = { runCount: 1, gaps: 30, settlingGaps: 0 };
const ROUGH_STOP_COUNT = 3;
const TROUBLE: readonly Status[] = ['wrong', 'error', 'unknown', 'unsynced'];
const RUINED: Meter = { type: 'ruined', label: 'runs stay down after a repair' };

export interface CurveRequest {
  readonly slider: string;
  readonly settings: Settings;
}

export interface FreeCurve {
  /** In the slider's order. Some stops are missing while it is rough. */
  readonly points: readonly CurvePoint[];
  readonly isRough: boolean;
}

/**
 * Lists harm, every other way to go wrong, the waits, and last the ruined runs. All counts are per 100 of all requests,
 * so that one axis serves them.
 */
export function listFreeMeters({ system, meters }: Playground): Meter[] {
  const gauges = meters.filter((meter) => meter.type === 'gauge' && isCount(system, meter));
  const counts = TROUBLE.flatMap((status): Meter[] => {
    const own = meters.find((meter) => meter.type === 'count' && meter.status === status && !meter.clients);
    const label = own?.label ?? system.statusNames[status];
    return label === undefined || (status === 'wrong' && !own && gauges.length > 0)
      ? []
      : [{ type: 'count', status, label }];
  });
  return [...gauges, ...counts, ...meters.filter(({ type }) => type === 'wait'), RUINED];
}

/** Yields the curve after each point: first a few short runs, and then all stops, from the slider's value outwards. */
export function* measureFreeCurve(
  playground: Playground,
  { slider, settings }: CurveRequest,
): Generator<FreeCurve> {
  const meters = listFreeMeters(playground);
  const script: Change[] = [
    ...Object.entries(settings.values).flatMap(([id, value]): Change[] =>
      id === slider ? [] : [{ type: 'set', slider: id, value }],
    ),
    ...settings.cutLinks.map((link): Change => ({ type: 'cut', link })),
    ...settings.crashedNodes.map((node): Change => ({ type: 'crash', node })),
  ];
  const stops = listStops(playground.system.sliders[slider] as Slider);
  const value = settings.values[slider] ?? 0;
  const distance = Math.ceil((stops.length - 1) / ROUGH_STOP_COUNT);
  const rough = new Set([value, ...stops.filter((_, index) => index % distance === 0), ...stops.slice(-1)]);
  const jobs = [
    ...[...rough].map((at) => ({ at, sample: ROUGH_SAMPLE, meters: meters.slice(0, -1) })),
    ...sort(stops, (at) => Math.abs(at - value)).map((at) => ({ at, sample: FREE_SAMPLE, meters })),
  ];
  const points = new Map<number, CurvePoint>();
  for (const [index, job] of jobs.entries()) {
    points.set(
      job.at,
      measurePoint({ ...playground, meters: job.meters }, script, slider, job.at, job.sample),
    );
    yield { points: sort(points.values(), ({ at }) => at), isRough: index < jobs.length - 1 };
  }
}
