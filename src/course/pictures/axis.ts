/** Axes with round ticks, for the kinds that draw to scale. The browser imports this module too. */

import { formatNumber } from '#/engine/text';
import { roundUp } from './timeline/time-axis';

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

export const toPercent = (fraction: number): number => Math.round(fraction * 10_000) / 100;

/** Creates a linear axis with at most `maxSteps` steps between its ticks. */
export function createAxis(min: number, max: number, format: (value: number) => string, maxSteps = 5): Axis {
  const length = max - min || 1;
  const step = roundUp(length / maxSteps, [1, 2, 5]);
  const getPosition = (value: number) => toPercent((value - min) / length);
  const ticks: Tick[] = [];
  for (let i = Math.ceil(min / step); i * step <= min + length * 1.000_001; i++) {
    const value = Number((i * step).toFixed(3));
    ticks.push({ at: getPosition(value), label: format(value) });
  }
  return { getPosition, ticks };
}

export function createTimeAxis(fromUs: number, untilUs: number): Axis {
  const [unit, unitUs] = untilUs >= 2_000_000 ? ['s', 1_000_000] : ['ms', 1000];
  return createAxis(fromUs, untilUs, (us) => `${formatNumber(us / unitUs)} ${unit}`);
}
