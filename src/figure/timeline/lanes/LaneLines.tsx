/** Lanes, the times at which their nodes were down, and cuts: what lasts. */

import { memo } from 'react';
import { cx } from '#/ui';
import { cross } from '../events/arrows';
import type { TimeAxis } from './AxisPicture';
import type { Drawing } from './drawing';
import styles from './Lanes.module.css';
import { fittedName, type Row } from './rows';

interface LinesProps {
  rows: readonly Row[];
  drawing: Drawing;
  axis: TimeAxis;
}

export function Names({ rows, room }: { rows: readonly Row[]; room: number }) {
  return (
    <g className={styles.names}>
      {rows.map(({ id, name, y }) => (
        <text key={id} x={0} y={y + 5} translate="no">
          {fittedName(name, room)}
        </text>
      ))}
    </g>
  );
}

/** A cut shades all lanes for as long as it lasts: who is parted from whom stands in the network. */
export function Cuts({ drawing, axis, top, bottom }: LinesProps & { top: number; bottom: number }) {
  const { viewport, elapsedClip } = axis;
  return drawing.cuts.map(({ entry, x1, x2 }) => {
    const from = Math.max(x1, viewport.left);
    const to = Math.min(x2 ?? viewport.right, viewport.right);
    return (
      <g key={entry} className={styles.cut} data-cut={entry}>
        <rect
          x={from}
          y={top}
          width={Math.max(0, to - from)}
          height={bottom - top}
          clipPath={x2 === null ? elapsedClip : undefined}
        />
        {x1 >= viewport.left && <path d={`M${x1} ${top}V${bottom}`} />}
      </g>
    );
  });
}

export const LaneLines = memo(function LaneLines({ rows, drawing, axis }: LinesProps) {
  const { viewport, elapsedClip } = axis;
  return (
    <>
      {rows.map(({ id, y }) => (
        <path key={id} className={styles.ahead} d={`M${viewport.left} ${y}H${viewport.right}`} />
      ))}
      {drawing.runs.map(({ entry, x1, x2, y, how }) => {
        const from = Math.max(x1, viewport.left);
        const to = Math.min(x2 ?? viewport.right, viewport.right);
        if (to < from) return null;
        return (
          <g key={`${y} ${entry} ${how}`} className={cx(styles.lane, styles[how])} data-lane={how}>
            {how !== 'running' && (
              <path className={styles.wiped} d={`M${from} ${y}H${to}`} clipPath={elapsedClip} />
            )}
            <path d={`M${from} ${y}H${to}`} clipPath={elapsedClip} />
            {how === 'crashed' && x1 >= viewport.left && (
              <path className={styles.down} d={cross([x1, y], 6)} clipPath={elapsedClip} />
            )}
          </g>
        );
      })}
    </>
  );
});
