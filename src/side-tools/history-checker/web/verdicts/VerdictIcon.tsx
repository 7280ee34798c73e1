/**
 * An icon for a verdict, distinguishable by shape. The `--tone` CSS property sets its colour, and `--on-tone`
 * that of the glyph on it.
 */

import type { CheckVerdict } from '#/engine/checkers';
import styles from './VerdictIcon.module.css';

export function VerdictIcon({ verdict }: { verdict: CheckVerdict | 'none' }) {
  return (
    <svg
      className={styles.icon}
      viewBox="0 0 20 20"
      width={18}
      height={18}
      aria-hidden="true"
      focusable="false"
    >
      {verdict === 'ok' && (
        <>
          <circle className={styles.iconFill} cx={10} cy={10} r={9} />
          <path className={styles.glyph} d="m5.5 10.5 3 3 6-7" />
        </>
      )}
      {verdict === 'violated' && (
        <>
          <path className={styles.iconFill} d="M10 0 20 10 10 20 0 10z" />
          <path className={styles.glyph} d="m7 7 6 6m0-6-6 6" />
        </>
      )}
      {verdict === 'unknown' && (
        <>
          <circle className={styles.ring} cx={10} cy={10} r={8.5} strokeDasharray="5 3" />
          <path className={styles.line} d="M7.6 8a2.5 2.5 0 1 1 3.6 2.2c-.8.4-1.2.9-1.2 1.7m0 2.6v.1" />
        </>
      )}
      {verdict === 'not-applicable' && <path className={styles.line} d="M4 10h12" />}
      {verdict === 'none' && (
        <circle className={styles.ring} cx={10} cy={10} r={8.5} strokeDasharray="1.5 3" />
      )}
    </svg>
  );
}
