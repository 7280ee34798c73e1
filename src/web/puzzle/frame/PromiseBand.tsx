/** The top of a frame that judges a system: a badge, a few words, and what became of the system's promises. */

import type { ReactNode } from 'react';
import { cx } from '#/web/ui';
import type { VerdictTone } from './Headline';
import styles from './PromiseBand.module.css';

interface PromiseBandProps {
  badge: string;
  tone: VerdictTone | undefined;
  /** Stands beside the badge. */
  caption: ReactNode;
  className?: string | undefined;
  /** Usually a `PromiseList`. */
  children: ReactNode;
}

export const PromiseBand = ({ badge, tone, caption, className, children }: PromiseBandProps) => (
  <div className={cx(styles.band, className)} data-part="goal" data-tone={tone} tabIndex={-1}>
    <strong className={styles.badge} data-part="headline">
      {badge}
    </strong>{' '}
    <div className={styles.caption}>{caption}</div>
    <div className={styles.promises}>{children}</div>
  </div>
);
