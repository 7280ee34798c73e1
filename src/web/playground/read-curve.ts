/** Turns measured points into one design's lines, numbers and spoken summary. */

import { max, min } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { CurvePoint, CurveReading, Meter } from '#/course/playground/playground';
import { countsTrouble, getCountTone, listGroups } from '#/course/playground/read-meter';
import type { Reading, RunningSystem, Slider, Status } from '#/engine/running/running-system';
import type { CurveSeries, SeriesLook } from './CurveChart';
import type { ShownNumber } from './Numbers';
import type { Extent } from './playground-player';

/** One meter along one curve, for all designs. */
export interface CurveLine {
  readonly meter: Meter;
  readonly look: SeriesLook;
  /** That of its numbers above 0. */
  readonly tone: Reading['tone'];
  /** Tells it from the same meter's other curve. */
  readonly suffix: string | undefined;
  /** False for a wait among counts, which has only its number, because it has another unit. */
  readonly isDrawn: boolean;
  /** The index of its curve. */
  readonly curve: number;
  /** Each point's reading by design. */
  readonly points: readonly {
    readonly at: number;
    readonly readings: readonly (CurveReading | undefined)[];
  }[];
}

const SPARE_LOOKS = ['second', 'third'] as const;
const MIN_VISIBLE_PEAK = 10;
const MAX_SPOKEN_POINTS = 5;

function getLook(meter: Meter, points: CurveLine['points']): Status | 'plain' | 'ruined' {
  if (meter.type === 'count') return meter.status;
  if (meter.type === 'ruined') return 'ruined';
  return points.some(({ readings }) => readings.some((reading) => reading?.isHarm)) ? 'wrong' : 'plain';
}

/** Lists the lines of the latest curve, and then those of an earlier one. @param labels Name two curves. */
export function listLines(
  meters: readonly Meter[],
  curves: readonly (readonly CurvePoint[])[],
  labels?: readonly string[],
): CurveLine[] {
  const lists = curves.map((measured, curve) => {
    const taken = new Set<SeriesLook>();
    return meters.map((meter, index): CurveLine => {
      const points = measured.map(({ at, readings }) => ({
        at,
        readings: readings.map((row) => row[index]),
      }));
      const isEarlier = curve < curves.length - 1;
      const isDrawn = meter.type !== 'wait' || meters.every(({ type }) => type === 'wait');
      const own = getLook(meter, points);
      const free = [own, ...SPARE_LOOKS].find((other) => !taken.has(other)) ?? own;
      if (isDrawn) taken.add(free);
      return {
        meter,
        look: isEarlier ? 'earlier' : free,
        tone: isEarlier || own === 'plain' ? 'plain' : getCountTone(own === 'ruined' ? 'wrong' : own, 1),
        isDrawn,
        curve,
        suffix: curves.length > 1 ? labels?.[curve] : undefined,
        points,
      };
    });
  });
  return lists.toReversed().flat();
}

export const getPeak = ({ points }: CurveLine): number =>
  max(points, ({ readings }) => max(readings, (reading) => reading?.value)) ?? 0;

/** At least 100, unless the lines would then be too flat to see. */
export function getTop(lines: readonly CurveLine[]): number {
  const peak =
    max(
      lines.filter(({ isDrawn }) => isDrawn),
      getPeak,
    ) || 100;
  return scaleLinear([0, peak < MIN_VISIBLE_PEAK ? peak : Math.max(100, peak)], [0, 1])
    .nice(8)
    .domain()[1] as number;
}

/** @param visited By curve. Without it, and for an earlier curve, the whole line is drawn. */
export function getSeries(line: CurveLine, row: number, visited?: readonly Extent[]): CurveSeries {
  const [from, to] = (line.look === 'earlier' ? undefined : visited?.[line.curve]) ?? [-Infinity, Infinity];
  return {
    look: line.look,
    points: line.points
      .filter(({ at }) => from <= at && at <= to)
      .map(({ at, readings }) => [at, readings[row]?.value ?? null]),
  };
}

function formatReading({ type }: Meter, value: number | null | undefined): string {
  if (value === undefined) return '…';
  if (value === null) return '–';
  return `${value}${{ wait: ' ms', ruined: ' %' }[type as string] ?? ''}`;
}

/** Returns a line's number at one value of the slider. */
export function readNumber(system: RunningSystem, line: CurveLine, row: number, at: number): ShownNumber {
  const { meter, look, suffix } = line;
  const { value, parts = [] } = line.points.find((point) => point.at === at)?.readings[row] ?? {};
  const groups = listGroups(system, undefined);
  const differs = (max(parts) ?? 0) > 2 * (min(parts) ?? 0);
  return {
    meter,
    look: line.isDrawn ? look : undefined,
    suffix,
    isNone: value === 0 && countsTrouble(system, meter),
    reading: {
      value: value ?? null,
      text: formatReading(meter, value),
      tone: value ? line.tone : 'plain',
      ...(differs && { parts: groups.map(({ label }, index) => ({ label, value: parts[index] ?? 0 })) }),
    },
  };
}

/** Says a line in one sentence: its level stretches if it has few, or else some of its points. */
export function describeLine(
  { meter, suffix }: CurveLine,
  { points }: CurveSeries,
  { format }: Slider,
): string {
  const starts = points.filter(([, value], index) => value !== points[index - 1]?.[1]);
  const isStepped = starts.length <= MAX_SPOKEN_POINTS;
  const distance = Math.ceil(points.length / MAX_SPOKEN_POINTS);
  const spoken = isStepped
    ? starts
    : points.filter((_, index) => index % distance === 0 || index === points.length - 1);
  const clauses = spoken.map(
    ([at, value]) => `${formatReading(meter, value)} ${isStepped ? 'from' : 'at'} ${format(at)}`,
  );
  const end = isStepped && points.length > 1 ? `, up to ${format(points.at(-1)?.[0] ?? 0)}` : '';
  return `${[meter.label, suffix].filter(Boolean).join(' ')}: ${clauses.join(', ')}${end}.`;
}
