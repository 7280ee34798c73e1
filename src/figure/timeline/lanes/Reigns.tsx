/** Who leads, and since when: a bar on the lane of the leader. */

import { textWidth } from '../tape/text-width';
import { type Axis, wholeStretches } from './axis';
import { baseIn, SIZE } from './call-boxes';
import styles from './Lanes.module.css';
import type { Row } from './rows';
import type { Reign } from './standing';

interface ReignsProps {
  reigns: readonly Reign[];
  rows: readonly Row[];
  frame: Axis;
  past: string;
}

/** In the first stretch between folds that has room for it. */
function placeOf(width: number, from: number, to: number, frame: Axis): number | null {
  const stretch = wholeStretches(frame, from, to).find(({ x1, x2 }) => x2 - x1 >= width + 12);
  return stretch ? stretch.x1 + 8 : null;
}

export function Reigns({ reigns, rows, frame, past }: ReignsProps) {
  const gap = (rows[1]?.y ?? 100) - (rows[0]?.y ?? 0);
  const height = Math.min(20, gap - 2);
  return reigns.map(({ entry, at, node, text, end }) => {
    const row = rows.find(({ id }) => id === node);
    const from = Math.max(frame.left, frame.x(at));
    const to = Math.min(frame.right, end === null ? frame.right : frame.x(end));
    if (!row || to <= from) return null;
    const y = row.y - height / 2;
    const short = text.replace(/^leads /, '');
    const said = [text, short].flatMap((words) => {
      const x = placeOf(textWidth(words, SIZE), from, to, frame);
      return x === null ? [] : [{ words, x }];
    })[0];
    return (
      <g key={entry} className={styles.reign} clipPath={past} data-reign={node}>
        <rect x={from} y={y} width={to - from} height={height} rx={3} />
        {said && (
          <text x={said.x} y={baseIn(y, height)}>
            {said.words}
          </text>
        )}
      </g>
    );
  });
}
