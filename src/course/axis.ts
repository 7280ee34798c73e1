/** Linear axes and their ticks, for every picture, chart and timeline. A round step is 1, 2 or 5 times a power of ten. */

import { tickStep } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { formatNumber } from '#/engine/text';
import { ms, second } from '#/engine/units';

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

/** Keeps a rounding error in a division from selecting the next step. */
const STEP_TOLERANCE = 1e-9;

export const toPercent = (fraction: number): number => Math.round(fraction * 10_000) / 100;

/** Returns the smallest round step that is at least `minStep`, or 1 unless that is positive and finite. */
export function roundStepUp(minStep: number): number {
  if (!(minStep > 0 && Number.isFinite(minStep))) return 1;
  const nearest = tickStep(0, minStep, 1);
  return nearest >= minStep * (1 - STEP_TOLERANCE) ? nearest : tickStep(0, 2 * nearest, 1);
}

/**
 * Lists the multiples of the round step nearest to `step`, from `min` to `max` inclusive. To limit their number, pass
 * a result of `roundStepUp`.
 */
export function listTicks(min: number, max: number, step: number): number[] {
  // For a count below 2, d3 halves a step that yields no tick. An extra step at each end keeps the count above that.
  const scale = scaleLinear().domain([min - step, max + step]);
  return scale.ticks((max - min) / step + 2).filter((tick) => min <= tick && tick <= max);
}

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
