import type { Status } from '#/engine/results/result';
import { getStatusTone, toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './primitives.module.css';

const MARKS: Readonly<Record<Status, { readonly label: string; readonly path: string }>> = {
  running: { label: 'Running', path: 'M7 11h.01M11 11h.01M15 11h.01' },
  ok: { label: 'OK', path: 'M6.5 11.5l3 3 6-6.5' },
  degraded: { label: 'Degraded', path: 'M11 6v6M11 16h.01' },
  violated: { label: 'Violated', path: 'M7.5 7.5l7 7M14.5 7.5l-7 7' },
  untested: { label: 'Untested', path: 'M7 11h8' },
};

interface Props {
  readonly status: Status;
  /** Draws the mark on a disc. */
  readonly isSolid?: boolean;
  /** The top left corner, inside an SVG. */
  readonly x?: number | string;
  readonly y?: number | string;
}

/** A 22 px tick, cross, exclamation mark or dash, in the colour of its status. */
export function StatusMark({ status, isSolid = false, ...corner }: Props) {
  const { label, path } = MARKS[status];
  return (
    <svg
      {...corner}
      className={cx(styles.mark, toneClass(getStatusTone(status)))}
      width="22"
      height="22"
      role="img"
      aria-label={label}
    >
      {isSolid && <circle cx="11" cy="11" r="11" />}
      <path d={path} />
    </svg>
  );
}
