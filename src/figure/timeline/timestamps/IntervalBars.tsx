/** Intervals as drawn beneath a lane. */

import type { TimeInterval } from '#/sim';
import { cx } from '#/ui';
import type { RelationOf } from '../events/causal-relation';
import type { Viewport } from '../events/viewport';
import { holds } from './format-timestamp';
import type { Moment } from './moments';
import styles from './Stamps.module.css';

/** Intervals as bars beneath a lane: as long as the time they span, in as few rows as keep them apart. Pure. */
export interface IntervalBar {
  readonly moment: Moment;
  readonly x1: number;
  readonly x2: number;
  readonly y: number;
  /** Whether true time lies in it. */
  readonly true: boolean;
}

const FIRST_ROW = 8;
const ROW = 7;
const MOST_ROWS = 4;
/** Between two bars of one row. */
const AIR = 3;

/** A bar that finds no row is left out; what it would have said is in the table. */
export function intervalBars(moments: readonly Moment[], viewport: Viewport): readonly IntervalBar[] {
  const ends = new Map<string, number[]>();
  return moments.flatMap((moment): IntervalBar[] => {
    const interval = moment.last as TimeInterval;
    const [x1, x2] = [viewport.x(interval.earliest), viewport.x(interval.latest)];
    const rows = ends.get(moment.lane.id) ?? [];
    ends.set(moment.lane.id, rows);
    let row = rows.findIndex((end) => end + AIR <= x1);
    if (row < 0) row = rows.length;
    if (row >= MOST_ROWS) return [];
    rows[row] = Math.max(x2, x1 + 2);
    return [{ moment, x1, x2, y: moment.lane.y + FIRST_ROW + row * ROW, true: holds(interval, moment.at) }];
  });
}

/** Shorter ones would be all ends. */
const ROOM_FOR_ENDS = 8;

export function IntervalBars({ bars, relationOf }: { bars: readonly IntervalBar[]; relationOf: RelationOf }) {
  return bars.map(({ moment, x1, x2, y, true: holds }) => {
    const relation = relationOf(moment.entry);
    const breadth = Math.max(4, x2 - x1);
    const { x, lane } = moment;
    return (
      <g
        key={moment.entry}
        className={cx(styles.interval, !holds && styles.missed, relation && styles[relation])}
        data-entry={moment.entry}
        data-interval={holds ? 'holds' : 'missed'}
      >
        <path className={styles.reach} d={`M${x1} ${y}h${breadth}`} />
        <path className={styles.span} d={`M${x1} ${y}h${breadth}`} />
        {breadth >= ROOM_FOR_ENDS && <path className={styles.ends} d={`M${x1} ${y - 3}v6m${breadth} -6v6`} />}
        {!holds && (
          <path className={styles.astray} d={`M${x} ${lane.y}L${x < x1 ? x1 : x1 + breadth} ${y}`} />
        )}
      </g>
    );
  });
}
