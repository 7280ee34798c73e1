/** The axes and lines of a chart. Positions are pixels, unless they are strings such as "50%". */

import type { Point } from '#/engine/contracts';
import styles from './diagram.module.css';
import { polylinePath, round } from './shapes';

type Length = number | `${number}%`;

interface XTick {
  readonly x: Length;
  readonly label: string;
  readonly align?: 'start' | 'middle' | 'end';
}

/** @param y The middle of the labels. */
export const XTicks = ({ ticks, y }: { ticks: readonly XTick[]; y: number }) =>
  ticks.map(({ x, label, align = 'middle' }) => (
    <text key={x} className={styles.tick} x={x} y={y} dy="0.35em" textAnchor={align}>
      {label}
    </text>
  ));

interface YAxisProps {
  /** From the bottom up. The first is the baseline. */
  ticks: readonly { readonly y: number; readonly label?: string }[];
}

/** Draws a grid line for each tick, with its label left of it. */
export const YAxis = ({ ticks }: YAxisProps) =>
  ticks.map(({ y, label }, i) => (
    <g key={y} transform={`translate(0 ${round(y)})`}>
      <line className={i === 0 ? styles.baseline : styles.grid} x1={0} x2="100%" />
      {label && (
        <text className={styles.tick} x={-9} dy="0.35em" textAnchor="end">
          {label}
        </text>
      )}
    </g>
  ));

/** Splits a line at its gaps. */
export function splitAtGaps(points: readonly (Point | null)[]): readonly (readonly Point[])[] {
  const parts: Point[][] = [[]];
  for (const point of points) {
    if (point) parts.at(-1)?.push(point);
    else parts.push([]);
  }
  return parts.filter(({ length }) => length > 0);
}

interface SeriesProps {
  /** From left to right. Null is a gap. */
  points: readonly (Point | null)[];
  /** Fills the area down to this y. */
  fillTo?: number | null;
  name?: string;
}

/** A line in the colour `--tone` and the width `--line-width`, also inside a stretched `viewBox`. */
export function Series({ points, fillTo = null, name }: SeriesProps) {
  const parts = splitAtGaps(points);
  const toArea = (part: readonly Point[]) => `${polylinePath(part)}V${fillTo}H${round(part[0]?.[0] ?? 0)}z`;
  return (
    <>
      {fillTo !== null && <path className={styles.area} data-area={name} d={parts.map(toArea).join('')} />}
      <path
        className={styles.line}
        data-line={name}
        // A single point becomes a dot.
        d={parts.map((part) => `${polylinePath(part)}h0`).join('')}
      />
    </>
  );
}
