/** The lanes and messages of a space-time diagram. Positions are pixels, or percent for x if `unit` says so. */

import { useId } from 'react';
import type { Point, Tone } from '#/engine/contracts';
import { cx } from '#/web/ui';
import styles from './diagram.module.css';
import type { Segment } from './geometry';
import { round } from './shapes';
import { toneClass } from './tones';

type Unit = '%' | '';

const toAttributes = ([[x1, y1], [x2, y2]]: Segment, unit: Unit) => ({
  x1: `${round(x1)}${unit}`,
  y1: round(y1),
  x2: `${round(x2)}${unit}`,
  y2: round(y2),
});

export const Lane = ({ segment, unit = '' }: { segment: Segment; unit?: Unit }) => (
  <line className={styles.lane} {...toAttributes(segment, unit)} />
);

interface ArrowProps {
  segment: Segment;
  unit?: Unit;
  /** Without one, the arrow takes `--tone` from its parent. */
  tone?: Tone | undefined;
  /** A message in flight is dashed, and a lost one ends in a cross. */
  fate?: 'delivered' | 'in flight' | 'lost';
  /** How far before the end the head stops. */
  inset?: number;
}

/** A message. Its parent may set `--arrow-width`. */
export function Arrow({ segment, unit = '', tone, fate = 'delivered', inset = -1.5 }: ArrowProps) {
  const id = useId();
  const isLost = fate === 'lost';
  return (
    <g className={cx(styles.arrow, tone && toneClass(tone))} data-fate={fate}>
      <marker id={id} refX={isLost ? 0 : inset} orient={isLost ? 0 : 'auto'} markerUnits="userSpaceOnUse">
        {isLost && <circle r="10" />}
        <path d={isLost ? 'M-5.5-5.5l11 11m0-11l-11 11' : 'M0 0L-10.5 -4.6V4.6z'} />
      </marker>
      <line {...toAttributes(segment, unit)} markerEnd={`url(#${id})`} />
    </g>
  );
}

interface HaloTextProps {
  /** The anchor, at half the height of the line. */
  at: Point;
  unit?: Unit;
  /** In pixels. */
  dx?: number;
  align?: 'start' | 'middle' | 'end';
  className?: string | undefined;
  children: string;
}

/** A line of text with a halo, in the colour `--halo`, that hides the lines behind it. */
export const HaloText = ({ at, unit = '', dx, align = 'middle', className, children }: HaloTextProps) => (
  <text
    className={cx(styles.text, className)}
    x={`${round(at[0])}${unit}`}
    y={round(at[1])}
    dx={dx}
    dy="0.35em"
    textAnchor={align}
  >
    {children}
  </text>
);
