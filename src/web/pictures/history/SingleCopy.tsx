/** The parts of a history that show its points taking effect on one copy, which is drawn under the lanes. */

import type { CopyHistory } from '#/course/pictures/history/placement';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './History.module.css';
import { type Bar, getBarCenter, MIN_AXIS_WIDTH, measureLabel } from './HistoryBars';

const COPY_HEIGHT = 36;

export const getCopyTop = (laneCount: number): number => getBarCenter(laneCount) - COPY_HEIGHT / 2;

interface DropLineProps {
  readonly bar: Bar;
  /** The bar's point, in percent of the time axis. */
  readonly at: number;
  readonly isRead: boolean;
  readonly copyTop: number;
}

/** Connects a bar with its point, and the point with the copy. */
export function DropLine({ bar: { lane, from, to, tone }, at, isRead, copyTop }: DropLineProps) {
  const [x, y] = [`${at}%`, getBarCenter(lane)];
  return (
    <g className={cx(styles.drop, toneClass(tone))}>
      <line x1={`${Math.max(from, Math.min(to, at))}%`} x2={x} y1={y} y2={y} />
      <line x1={x} x2={x} y1={y} y2={copyTop} data-read={isRead} />
    </g>
  );
}

export function SingleCopy({
  periods,
  top,
}: {
  readonly periods: CopyHistory['periods'];
  readonly top: number;
}) {
  return periods.map(({ value, from, to }, i) => (
    <foreignObject key={from} x={`${from}%`} y={top} width={`${to - from}%`} height={COPY_HEIGHT}>
      <p className={styles.period} data-written={i > 0} aria-hidden="true">
        {((to - from) / 100) * MIN_AXIS_WIDTH >= measureLabel(value) && value}
      </p>
    </foreignObject>
  ));
}
