/** The time axis of a timeline that keeps only the order of events. */

import { type Axis, toPercent } from '../../axis';

export interface TimeAxis extends Axis {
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
export const LANE_MARGIN = 3;
/** The width of a typical gap between two events, in pixels. */
const GAP = 36;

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
    ticks: [],
    getPosition(us) {
      const index = Math.max(
        0,
        times.findLastIndex((time) => time <= us),
      );
      return toPercent((LANE_MARGIN + ((100 - 2 * LANE_MARGIN) * sum(0, index)) / length) / 100);
    },
  };
}
