/** MDX components that wrap text: incidents, limitations and references. */

import type { ReactNode } from 'react';
import { getHeadingId } from '#/course/heading-id';
import { cx } from '#/web/ui';
import { Fold } from '../article/Fold';
import styles from './prose.module.css';

export interface PitfallsProps {
  /** The system, the incident and its date. */
  title: string;
  children: ReactNode;
}

/** Describes an incident in a real system. */
export function Pitfalls({ title, children }: PitfallsProps) {
  const id = getHeadingId(title);
  return (
    <section className={cx('prose', styles.pitfalls)} aria-labelledby={id}>
      <p className={styles.label}>From a real system</p>
      <h2 id={id} className="content">
        {title}
      </h2>
      {children}
    </section>
  );
}

export interface LimitationsProps {
  /** A list of the simulation's simplifications. */
  children: ReactNode;
}

export function Limitations({ children }: LimitationsProps) {
  return (
    <Fold id="what-this-lesson-leaves-out" title="What this lesson leaves out">
      {children}
    </Fold>
  );
}

export interface SourcesProps {
  /** A list of references: author, title, venue, date and link. */
  children: ReactNode;
}

export function Sources({ children }: SourcesProps) {
  return (
    <Fold id="sources" title="Sources">
      <div className={cx('prose', styles.sources)}>{children}</div>
    </Fold>
  );
}
