/** Linear axes with labelled ticks, for pictures. */

import { scaleLinear } from 'd3-scale';
import { formatNumber } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { listTicks, roundStepUp } from './ticks';

export interface Tick {
  /** In percent of the axis. */
  readonly at: number;
  readonly label: string;
}

export interface Axis {
  /** Returns a value's position in percent, to two decimals. */
  readonly getPosition: (value: number) => number;
  readonly ticks: readonly Tick[];
}

interface AxisOptions {
  /** The most steps between ticks that fit on the axis. Defaults to 5. */
  readonly maxSteps?: number;
  /** The room before the first value and after the last, in percent. Defaults to 0. */
  readonly margin?: number;
}

export const toPercent = (fraction: number): number => Math.round(fraction * 10_000) / 100;

/** Creates an axis from `min` to `max`. A value outside it has the position of the nearest end. */
export function createAxis(
  min: number,
  max: number,
  format: (value: number) => string,
  { maxSteps = 5, margin = 0 }: AxisOptions = {},
): Axis {
  const end = max > min ? max : min + 1;
  const scale = scaleLinear([min, end], [margin, 100 - margin]).clamp(true);
  const getPosition = (value: number) => toPercent(scale(value) / 100);
  const values = listTicks(min, end, roundStepUp((end - min) / maxSteps));
  return { getPosition, ticks: values.map((value) => ({ at: getPosition(value), label: format(value) })) };
}

/** Creates an axis of virtual time, whose labels all have the same unit. */
export function createTimeAxis(fromUs: number, untilUs: number, options?: AxisOptions): Axis {
  const [unit, unitUs] = untilUs >= 2 * second ? ['s', second] : ['ms', ms];
  return createAxis(fromUs, untilUs, (us) => `${formatNumber(us / unitUs)} ${unit}`, options);
}
