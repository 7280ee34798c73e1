/**
 * Two small charts of a fuzzing run: a grid of passed and failed schedules, and the counterexample's size
 * while it shrinks.
 */

import { cx } from '#/web/ui';
import styles from './FuzzProgressCharts.module.css';

const CELL_COUNT = 100;
const CELLS_PER_ROW = 25;
const CELL_SIZE = 12;
const GAP = 3;
const PITCH = CELL_SIZE + GAP;

interface ScheduleGridProps {
  total: number;
  passedCount: number;
  /** The index of the schedule that violated a property. */
  failedIndex: number | null;
  isRunning: boolean;
}

type CellStatus = 'broken' | 'running' | 'survived' | 'open';

function getCellStatus(
  cell: number,
  { total, failedIndex, isRunning, passedCount }: ScheduleGridProps,
): CellStatus {
  const schedulesPerCell = total / CELL_COUNT;
  if (failedIndex !== null && cell === Math.floor(failedIndex / schedulesPerCell)) return 'broken';
  if ((cell + 1) * schedulesPerCell <= passedCount) return 'survived';
  return isRunning && cell * schedulesPerCell <= passedCount ? 'running' : 'open';
}

export function ScheduleGrid(props: ScheduleGridProps) {
  const cells = Array.from({ length: CELL_COUNT }, (_, i) => i);
  const height = (CELL_COUNT / CELLS_PER_ROW) * PITCH - GAP;
  return (
    <svg
      className={styles.grid}
      viewBox={`0 0 ${CELLS_PER_ROW * PITCH - GAP} ${height}`}
      height={height}
      aria-hidden="true"
      focusable="false"
    >
      {cells.map((cell) => {
        const [x, y] = [(cell % CELLS_PER_ROW) * PITCH, Math.floor(cell / CELLS_PER_ROW) * PITCH];
        const status = getCellStatus(cell, props);
        return (
          <g key={cell} className={styles[status]} transform={`translate(${x} ${y})`} data-schedules={status}>
            <rect x={0.75} y={0.75} width={CELL_SIZE - 1.5} height={CELL_SIZE - 1.5} rx={2} />
            {status === 'broken' && (
              <path
                d={`M3 3l${CELL_SIZE - 6} ${CELL_SIZE - 6}m0 -${CELL_SIZE - 6}l-${CELL_SIZE - 6} ${CELL_SIZE - 6}`}
              />
            )}
          </g>
        );
      })}
    </svg>
  );
}

const BAR_MAX_HEIGHT = 40;
const BAR_WIDTH = 14;

/** One bar for each size of the counterexample, from the original to the smallest. */
export function ShrinkChart({ shrinkSizes }: { shrinkSizes: readonly number[] }) {
  const maxSize = Math.max(1, ...shrinkSizes);
  return (
    <div className={styles.shrinkChart}>
      <svg
        className={styles.bars}
        width={shrinkSizes.length * (BAR_WIDTH + GAP)}
        height={BAR_MAX_HEIGHT}
        aria-hidden="true"
        focusable="false"
      >
        {shrinkSizes.map((size, i) => {
          const height = Math.max(2, (size / maxSize) * BAR_MAX_HEIGHT);
          return (
            <rect
              // biome-ignore lint/suspicious/noArrayIndexKey: bars have no identity besides their position.
              key={i}
              className={cx(styles.bar, i === shrinkSizes.length - 1 && styles.finalBar)}
              x={i * (BAR_WIDTH + GAP)}
              y={BAR_MAX_HEIGHT - height}
              width={BAR_WIDTH}
              height={height}
            />
          );
        })}
      </svg>
      <p className={styles.sizes}>
        Faults left after each shrinking step: <span>{shrinkSizes.join(', ')}</span>
      </p>
    </div>
  );
}
