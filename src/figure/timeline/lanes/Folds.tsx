/** Where time is folded, a zigzag tears the picture from top to bottom; where there are many, it tears the axis alone. */

import { type Axis, TORN } from './axis';
import styles from './TimeAxis.module.css';

const TOOTH = 6;

function zigzag(x: number, top: number, bottom: number): string {
  let d = `M${x - TOOTH / 2} ${top}`;
  for (let [y, side] = [top, 1]; y < bottom; y += TOOTH, side = -side) d += `l${side * TOOTH} ${TOOTH}`;
  return d;
}

/** `line`: where the time axis is. */
export function Folds({ frame, line }: { frame: Axis; line: number }) {
  const [top, bottom] = [frame.tears.length > 0 ? 0 : line - 8, line + 8];
  return frame.folds.map(({ x1, x2 }) => {
    const width = Math.min(2 * TORN, x2 - x1);
    const x = Math.round((x1 + x2) / 2);
    return (
      <g key={x} className={styles.fold} data-fold="">
        <title>Nothing happens here, so this time is skipped.</title>
        <rect x={x - width / 2} y={top} width={width} height={bottom - top} />
        <path d={zigzag(x, top, bottom)} />
      </g>
    );
  });
}
