/** The axes and lines of a chart. Positions are pixels, unless they are strings such as "50%". */

import { area, line } from 'd3-shape';
import type { Point } from '#/engine/contracts';
import styles from './diagram.module.css';
import { round } from './shapes';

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

const isPoint = (point: Point | null) => point !== null;
const getX = (point: Point | null) => point?.[0] ?? 0;
const getY = (point: Point | null) => point?.[1] ?? 0;

/** A point between two gaps becomes a closed path, which the line's round caps show as a dot. */
const drawLine = line(getX, getY).defined(isPoint);
const drawArea = (points: readonly (Point | null)[], baseY: number) =>
  area(getX, baseY, getY).defined(isPoint)(points);

interface SeriesProps {
  /** From left to right. Null is a gap. */
  points: readonly (Point | null)[];
  /** Fills the area down to this y. */
  fillTo?: number | null;
  name?: string;
}

/** A line in the colour `--tone` and the width `--line-width`, also inside a stretched `viewBox`. */
export function Series({ points, fillTo = null, name }: SeriesProps) {
  const areaPath = fillTo === null ? null : drawArea(points, fillTo);
  return (
    <>
      {areaPath && <path className={styles.area} data-area={name} d={areaPath} />}
      <path className={styles.line} data-line={name} d={drawLine(points) ?? ''} />
    </>
  );
}
