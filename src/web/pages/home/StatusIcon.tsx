/** The icon next to a result. Each status has its own shape and name as well as its own colour. */

import type { ReactNode } from 'react';
import type { DisplayStatus } from '#/engine/results/result';
import styles from './StatusIcon.module.css';

const STATUS_LABELS: Readonly<Record<DisplayStatus, string>> = {
  neutral: 'No promise broken',
  running: 'Running',
  ok: 'OK',
  degraded: 'Degraded',
  violated: 'Violated',
  untested: 'Untested',
};

const SHAPES: Readonly<Record<DisplayStatus, ReactNode>> = {
  neutral: (
    <>
      <circle className={styles.filled} cx="10" cy="10" r="9" />
      <path d="M10 5v2.4m0 1.6v6" />
    </>
  ),
  running: <circle className={styles.filled} cx="10" cy="10" r="4.5" />,
  ok: (
    <>
      <circle className={styles.filled} cx="10" cy="10" r="9" />
      <path d="M5.8 10.4l2.9 2.9 5.5-6" />
    </>
  ),
  untested: (
    <>
      <rect className={styles.filled} x="1.5" y="1.5" width="17" height="17" rx="3" />
      <path d="M6 10h8" />
    </>
  ),
  degraded: (
    <>
      <path className={styles.filled} d="M10 0.5L20 19H0z" />
      <path d="M10 7v6m0 1.6v2.4" />
    </>
  ),
  violated: (
    <>
      <path className={styles.filled} d="M10 0L20 10L10 20L0 10z" />
      <path d="M7 7l6 6M13 7l-6 6" />
    </>
  ),
};

export function StatusIcon({ status }: { status: DisplayStatus }) {
  return (
    <svg
      className={styles.icon}
      viewBox="0 0 20 20"
      data-status={status}
      role="img"
      aria-label={STATUS_LABELS[status]}
    >
      {SHAPES[status]}
    </svg>
  );
}
