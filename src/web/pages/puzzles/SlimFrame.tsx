/** The frame of a page that is one panel. Its slim bar replaces the site's header, so that the panel fits a phone. */

import type { ReactNode } from 'react';
import type { Mark } from '#/web/progress';
import { MarkIcon } from '#/web/progress/MarkIcon';
import { ProgressWarning } from '#/web/progress/ProgressWarning';
import { Link } from '#/web/router';
import { Logo } from '#/web/ui';
import styles from './SlimFrame.module.css';

/** A link to this page or one of its neighbours. */
export interface Dot {
  readonly to: string;
  /** Says its mark too. */
  readonly label: string;
  readonly mark: Mark;
  readonly isCurrent: boolean;
}

interface Props {
  /** Names the bar for a screen reader. */
  label: string;
  /** A link to the list that the page belongs to. */
  title: ReactNode;
  dots?: readonly Dot[] | undefined;
  /** At the end of the bar. */
  links?: ReactNode;
  children: ReactNode;
}

export function SlimFrame({ label, title, dots = [], links, children }: Props) {
  return (
    <div className={styles.frame}>
      <nav aria-label={label} className={styles.bar}>
        <div className={styles.start}>
          <Link to="/" className={styles.home} aria-label="Faultline: home">
            <Logo />
          </Link>
          {title}
        </div>
        <ol className={styles.dots}>
          {dots.map(({ to, label, mark, isCurrent }) => (
            <li key={to}>
              <Link to={to} title={label} aria-label={label} aria-current={isCurrent ? 'page' : undefined}>
                <MarkIcon mark={mark} />
              </Link>
            </li>
          ))}
        </ol>
        <div className={styles.links}>{links}</div>
      </nav>
      <noscript>
        <p>This page needs JavaScript. You can read the lessons without it.</p>
      </noscript>
      <ProgressWarning isAnnounced isDismissible />
      {children}
    </div>
  );
}
