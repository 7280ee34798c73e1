/**
 * The ticks of every picture, chart and timeline. A round step is 1, 2 or 5 times a power of ten.
 * Every lesson loads this module, so it does without `d3-scale`.
 */

import { tickStep, ticks } from 'd3-array';

/** Keeps a rounding error in a division from selecting the next step. */
const STEP_TOLERANCE = 1e-9;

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
  return ticks(min - step, max + step, (max - min) / step + 2).filter((tick) => min <= tick && tick <= max);
}
