/** A callout for information, a warning or an error. */
import type { ReactNode } from 'react';
import { useAnnouncement } from '../announcer';
import { cx } from '../cx';
import { InfoIcon, StopIcon, WarningIcon } from '../icons';
import styles from './Notice.module.css';

type NoticeTone = 'info' | 'warning' | 'error';

export interface NoticeProps {
  tone?: NoticeTone | undefined;
  /** Should convey the tone, since the icon is hidden from screen readers. */
  title?: ReactNode;
  /** For a notice that appears after the page has loaded. An error is announced wherever the reader is. */
  isAnnounced?: boolean | undefined;
  actions?: ReactNode;
  className?: string | undefined;
  children?: ReactNode;
}

const icons = { info: InfoIcon, warning: WarningIcon, error: StopIcon };

export function Notice({ tone = 'info', title, isAnnounced, actions, className, children }: NoticeProps) {
  const StatusIcon = icons[tone];
  const ref = useAnnouncement<HTMLDivElement>({ isUrgent: tone === 'error' });
  return (
    <div
      ref={isAnnounced ? ref : undefined}
      className={cx(styles.notice, styles[tone], className)}
      data-notice={tone}
    >
      <StatusIcon className={styles.icon} />
      <div className={styles.body}>
        {title && <p className={styles.title}>{title}</p>}
        {children}
        {actions && <div className={styles.actions}>{actions}</div>}
      </div>
    </div>
  );
}
