/** The outcome of a run, as the largest thing on the stage. */

import { Fragment, type ReactNode } from 'react';
import { attachUnits, CheckIcon, CloseIcon, cx } from '#/web/ui';
import styles from './Headline.module.css';

/** How the learner has done, whatever became of the system. The Lab judges the system instead, which may be broken. */
export type VerdictTone = 'success' | 'failure' | 'broken' | 'neutral';

export interface HeadlineProps {
  text: string;
  /** A smaller line below the text. */
  detail?: string | undefined;
}

/** The only words of a panel that are green or amber. */
export function VerdictLabel({ tone, children }: { tone: VerdictTone | undefined; children: ReactNode }) {
  return (
    <strong className={cx(styles.verdict, tone && styles[tone])}>
      {tone === 'success' && <CheckIcon />}
      {(tone === 'failure' || tone === 'broken') && <CloseIcon />}
      {children}
    </strong>
  );
}

/** Lets a line break after a colon first. */
const renderClauses = (text: string) =>
  text.split(/(?<=:) /).map((clause, i) => (
    <Fragment key={clause}>
      {i > 0 && ' '}
      <span className={styles.clause}>{attachUnits(clause)}</span>
    </Fragment>
  ));

export function Headline({ text, detail }: HeadlineProps) {
  return (
    <div className={styles.headline} data-part="headline">
      <strong className={styles.text}>{renderClauses(text)}</strong>
      {detail && <span className={styles.detail}> {attachUnits(detail)}</span>}
    </div>
  );
}
