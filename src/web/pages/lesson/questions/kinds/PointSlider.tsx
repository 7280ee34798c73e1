/** A keyboard-accessible slider for one linearization point, with buttons that move it past its neighbours. */

import { useId } from 'react';
import type { Points, Slot } from '#/course/grading/linearization-points';
import { Checkbox, ChevronRightIcon, IconButton, Range } from '#/web/ui';
import styles from './PointSlider.module.css';

export interface PointSliderProps {
  /** The operation's number, and the range of diagram columns in which its point may lie. */
  slot: Slot;
  name: string;
  points: Points;
  /** Describes the position for screen readers. */
  valueText: string;
  onMove: (column: number) => void;
  onOmitChange: (isOmitted: boolean) => void;
}

/**
 * Returns the first free column beyond the next point in `direction`, or null if there is none within the
 * interval.
 */
export function findColumnPastNeighbor(
  { number: operationNumber, first, last }: Slot,
  points: Points,
  direction: -1 | 1,
): number | null {
  const current = points[operationNumber];
  if (current === undefined) return null;
  const occupied = Object.entries(points).flatMap(([otherNumber, position]) =>
    Number(otherNumber) === operationNumber ? [] : [position],
  );
  const pointsAhead = occupied
    .filter((position) => (position - current) * direction >= 0)
    .sort((a, b) => (a - b) * direction);
  let column = pointsAhead[0] === undefined ? null : pointsAhead[0] + direction;
  while (column !== null && occupied.includes(column)) column += direction;
  return column === null || column < first || column > last ? null : column;
}

export function PointSlider({ slot, name, points, valueText, onMove, onOmitChange }: PointSliderProps) {
  const id = useId();
  const { number: operationNumber, first, last, isOptional } = slot;
  const position = points[operationNumber];
  const [earlierColumn, laterColumn] = [
    findColumnPastNeighbor(slot, points, -1),
    findColumnPastNeighbor(slot, points, 1),
  ];
  return (
    <div className={styles.row}>
      <label htmlFor={id}>{name}</label>
      <span className={styles.controls}>
        <IconButton
          label={`Before the point ahead of it: ${name}`}
          icon={<ChevronRightIcon size={18} className={styles.flipped} />}
          unavailable={earlierColumn === null}
          onClick={() => earlierColumn !== null && onMove(earlierColumn)}
        />
        <Range
          id={id}
          hasNativeLook
          className={styles.range}
          min={first}
          max={last}
          step={1}
          value={position ?? first}
          disabled={position === undefined}
          aria-valuetext={position === undefined ? 'never took effect' : valueText}
          onChange={(event) => onMove(Number(event.target.value))}
        />
        <IconButton
          label={`After the point behind it: ${name}`}
          icon={<ChevronRightIcon size={18} />}
          unavailable={laterColumn === null}
          onClick={() => laterColumn !== null && onMove(laterColumn)}
        />
      </span>
      {isOptional && (
        <Checkbox label="It never took effect." checked={position === undefined} onChange={onOmitChange} />
      )}
    </div>
  );
}
