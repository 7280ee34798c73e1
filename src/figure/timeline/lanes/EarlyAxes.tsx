/** The time axis and what stands on it again, for narrower and lower windows; `EarlyPictures` says why. */

import { cx } from '#/ui';
import type { EarlyHeights } from '../../network/EarlyPictures';
import { AxisPicture, type AxisPictureProps, useAxisFrame } from './AxisPicture';
import styles from './TimeAxis.module.css';

const PHONE_WIDTH = 358;
/** In the lowest window that still holds the whole figure. */
const LOWEST = 160;

interface EarlyAxesProps extends Omit<AxisPictureProps, 'frame'> {
  /** In a window that is wide enough. */
  width: number;
  leftOf: (width: number) => number;
  early: EarlyHeights | undefined;
}

export function EarlyAxes({ early, width, height, ...rest }: EarlyAxesProps) {
  return (
    <>
      <EarlyAxis {...rest} className={styles.phone} width={PHONE_WIDTH} height={early?.phone ?? height} />
      {early && <EarlyAxis {...rest} className={styles.low} width={width} height={early.low} />}
      {early && <EarlyAxis {...rest} className={styles.lowest} width={width} height={LOWEST} />}
    </>
  );
}

interface EarlyAxisProps extends Omit<EarlyAxesProps, 'early'> {
  className: string | undefined;
}

function EarlyAxis({ className, width, leftOf, height, ...drawn }: EarlyAxisProps) {
  const frame = useAxisFrame(drawn.film, width, leftOf(width));
  return (
    <svg
      className={cx(styles.sheet, className)}
      aria-hidden="true"
      focusable="false"
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
    >
      <AxisPicture {...drawn} frame={frame} height={height} />
    </svg>
  );
}
