/** A run as lanes in half of a picture's width, for the kinds that show something beside it. */

import type { LaneRun, TimelineLane } from '#/course/pictures/timeline/drawing';
import { Lane } from '#/web/drawing/lanes';
import { cx } from '#/web/ui';
import { Icon } from '../primitives/Card';
import { describeRun, LaneEvents } from './Lanes';
import { type LaneGeometry, NARROW_WIDTH } from './lane-geometry';
import styles from './TimelineFigure.module.css';

const NAME_HEIGHT = 22;
const BAND_THICKNESS = 28;
/** From a lane to the far edge of its name. */
const MARGIN = NAME_HEIGHT + BAND_THICKNESS / 2;

/** @param gaps The distance from each lane to the next, in pixels. */
export function getSmallGeometry(gaps: readonly number[]): LaneGeometry {
  const getY = (row: number) => gaps.slice(0, row).reduce((a, b) => a + b, MARGIN);
  const height = getY(gaps.length) + MARGIN;
  return {
    height,
    top: 0,
    bottom: height,
    bandThickness: BAND_THICKNESS,
    width: NARROW_WIDTH,
    getPoint: (row, at, offset = 0) => ({ x: at, y: getY(row) + offset }),
  };
}

interface Props {
  readonly lanes: readonly TimelineLane[];
  readonly run: LaneRun;
  readonly geometry: LaneGeometry;
  /** Replaces the account of the run for screen readers. */
  readonly description?: string | undefined;
}

export function SmallTimeline({ lanes, run, geometry, description }: Props) {
  return (
    <svg
      className={cx(styles.drawing, styles.small)}
      width="100%"
      height={geometry.height}
      role="img"
      aria-label={description ?? describeRun({ lanes }, run, true)}
    >
      {lanes.map(({ label, icon }, row) => {
        const { y } = geometry.getPoint(row, 0);
        const nameY = row === lanes.length - 1 ? y + BAND_THICKNESS / 2 : y - MARGIN;
        return (
          <g key={label}>
            <Lane
              segment={[
                [0, y],
                [100, y],
              ]}
              unit="%"
            />
            <foreignObject y={nameY} width="100%" height={NAME_HEIGHT}>
              <div className={styles.rowName}>
                <Icon name={icon} size={16} />
                {label}
              </div>
            </foreignObject>
          </g>
        );
      })}
      <LaneEvents run={run} geometry={geometry} isNarrow={false} />
    </svg>
  );
}
