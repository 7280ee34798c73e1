/** Maps a timeline's times to positions from 0 to 100. */

import { formatNumber } from '#/engine/text';
import { MIN_AXIS_WIDTH, type TimelineLayout } from './drawing';

export interface TimeAxis {
  readonly getPosition: (us: number) => number;
  /** The pixels that its content needs. */
  readonly length: number;
}

/** A period, and the pixels that its label needs. An instant has `fromUs` equal to `untilUs`. */
export interface LabelledPeriod {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly width: number;
}

/** Room for a mark at either end of the lanes, in percent. */
const MARGIN = 3;
/** The width of a typical gap between two events, in pixels. */
const GAP = 36;

const round = (position: number): number => Math.round(position * 100) / 100;

/** Creates an axis that keeps the order of events, shortens waits, and stretches each period to fit its label. */
export function createEventAxis(periods: readonly LabelledPeriod[]): TimeAxis {
  const times = [...new Set(periods.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]))].sort(
    (a, b) => a - b,
  );
  const durations = times.slice(1).map((us, i) => us - (times[i] as number));
  const median = durations.toSorted((a, b) => a - b)[(durations.length - 1) >> 1] ?? 1;
  const gaps = durations.map((us) => GAP * Math.min(2.2, Math.max(0.5, Math.sqrt(us / median))));
  const sum = (from: number, until: number) => gaps.slice(from, until).reduce((a, b) => a + b, 0);
  for (const period of periods.toSorted((a, b) => a.untilUs - a.fromUs - (b.untilUs - b.fromUs))) {
    const [from, until] = [times.indexOf(period.fromUs), times.indexOf(period.untilUs)];
    const factor = Math.max(1, period.width / sum(from, until));
    for (let i = from; i < until; i++) gaps[i] = (gaps[i] as number) * factor;
  }
  const length = sum(0, gaps.length) || 1;
  return {
    length: Math.round(length),
    getPosition(us) {
      const index = Math.max(
        0,
        times.findLastIndex((time) => time <= us),
      );
      return round(MARGIN + ((100 - 2 * MARGIN) * sum(0, index)) / length);
    },
  };
}

/** Creates an axis that is to scale. Times outside it are clamped. */
export function createLinearAxis(fromUs: number, untilUs: number, hasMargin: boolean): TimeAxis {
  const margin = hasMargin ? MARGIN : 0;
  return {
    length: MIN_AXIS_WIDTH * 0.7,
    getPosition: (us) =>
      round(margin + (100 - 2 * margin) * Math.min(1, Math.max(0, (us - fromUs) / (untilUs - fromUs)))),
  };
}

/** Returns the smallest number that is at least `value`, and is one of `factors` times a power of ten. */
export function roundUp(value: number, factors: readonly number[]): number {
  for (let power = 1; ; power *= 10) {
    const factor = factors.find((other) => (other * power) / 1000 >= value);
    if (factor !== undefined) return (factor * power) / 1000;
  }
}

/** Returns at most six ticks, at round times. */
export function getTicks(fromUs: number, untilUs: number, axis: TimeAxis): TimelineLayout['ticks'] {
  const stepUs = roundUp((untilUs - fromUs) / 5, [1, 2, 5]);
  const [unit, unitUs] = untilUs >= 2_000_000 ? ['s', 1_000_000] : ['ms', 1000];
  const ticks: { at: number; label: string }[] = [];
  for (let us = Math.ceil(fromUs / stepUs) * stepUs; us <= untilUs; us += stepUs)
    ticks.push({ at: axis.getPosition(us), label: `${formatNumber(us / unitUs)} ${unit}` });
  return ticks;
}
