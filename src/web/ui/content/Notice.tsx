/** A callout for information, a warning or an error. */
import type { ReactNode } from 'react';
import { cx } from '../cx';
import { InfoIcon, StopIcon, WarningIcon } from '../icons';
import styles from './Notice.module.css';

type NoticeTone = 'info' | 'warning' | 'error';

export interface NoticeProps {
  tone?: NoticeTone | undefined;
  /** Should convey the tone, since the icon is hidden from screen readers. */
  title?: ReactNode;
  /** Makes it a live region, for notices that appear after page load. */
  live?: 'polite' | 'assertive' | undefined;
  actions?: ReactNode;
  className?: string | undefined;
  children?: ReactNode;
}

const icons = { info: InfoIcon, warning: WarningIcon, error: StopIcon };
const roles = { polite: 'status', assertive: 'alert' } as const;

export function Notice({ tone = 'info', title, live, actions, className, children }: NoticeProps) {
  const StatusIcon = icons[tone];
  return (
    <div className={cx(styles.notice, styles[tone], className)} role={live && roles[live]}>
      <StatusIcon className={styles.icon} />
      <div className={styles.body}>
        {title && <p className={styles.title}>{title}</p>}
        {children}
        {actions && <div className={styles.actions}>{actions}</div>}
      </div>
    </div>
  );
}
