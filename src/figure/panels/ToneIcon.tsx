/** The icon next to a result. Each tone has its own shape as well as its own colour. */

import type { Tone } from '#/protocols';
import styles from './ResultLine.module.css';

const SHAPES: Readonly<Record<Tone, React.ReactNode>> = {
  waiting: <circle cx="10" cy="10" r="8" strokeDasharray="34 17" transform="rotate(-90 10 10)" />,
  good: (
    <>
      <circle className={styles.filled} cx="10" cy="10" r="9" />
      <path d="M5.8 10.4l2.9 2.9 5.5-6" />
    </>
  ),
  apart: <path d="M0 10h7.5M7.5 10L12 4.5H20M7.5 10L12 15.5H20" />,
  bad: (
    <>
      <path className={styles.filled} d="M10 0L20 10L10 20L0 10z" />
      <path d="M7 7l6 6M13 7l-6 6" />
    </>
  ),
  plain: <path d="M4 10h12" />,
};

export function ToneIcon({ tone }: { tone: Tone }) {
  return (
    <svg className={styles.icon} viewBox="0 0 20 20" data-tone={tone} aria-hidden="true" focusable="false">
      {SHAPES[tone]}
    </svg>
  );
}
