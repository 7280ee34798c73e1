/** The moment at which a promise is broken, from top to bottom. */

import type { Micros } from '#/sim';
import { useTimeAxis } from './AxisPicture';
import styles from './Lanes.module.css';
import { tenths } from './use-frames';

export function ViolationMarker({ at }: { at: Micros }) {
  const { viewport, top, bottom } = useTimeAxis();
  const x = viewport.x(at);
  if (x < viewport.left || x > viewport.right) return null;
  return (
    <g className={styles.breaking} data-violation="" transform={`translate(${tenths(x)} 0)`}>
      <title>Here the system breaks its promise.</title>
      <path d={`M0 ${top}V${bottom}`} />
      <path className={styles.broken} d={`M-6 ${bottom - 6}l12 12m0 -12l-12 12`} />
    </g>
  );
}
