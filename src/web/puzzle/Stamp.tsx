// biome-ignore-all lint/nursery/noInlineStyles: a result is never prerendered.
/** The outcome of a run, as the largest thing on the stage. */

import { Fragment } from 'react';
import type { MissedLimit, Outcome } from '#/course/puzzles/outcome';
import { attachUnits, CheckIcon, CloseIcon, cx } from '#/web/ui';
import styles from './Stamp.module.css';

/** A longer text gets smaller type, so that it takes at most two lines on a phone. */
const MAX_SHORT_LENGTH = 30;
/** Where a line breaks best. */
const CLAUSE_END = /(?<=:) /;

export interface StampProps {
  /** Its status sets the colour. */
  outcome: Outcome;
  /** How the learner has done, which may be the opposite: a lost Break is green. */
  tab?: { readonly text: string; readonly isSuccess: boolean } | undefined;
  /** For a failed design, so that it doesn't look like a won Break. */
  isHollow?: boolean | undefined;
}

/** Draws a value and its limit to scale. */
function LimitBar({ value, limit, limitText, gapText }: MissedLimit) {
  const isOver = value > limit;
  return (
    <div className={styles.limit} data-part="limit">
      <div className={cx(styles.bar, !isOver && styles.short)}>
        <span style={{ width: `${(100 * Math.min(value, limit)) / Math.max(value, limit)}%` }} />
      </div>
      <span>{attachUnits(isOver ? `Limit: ${limitText}` : `Needed: ${limitText}`)}</span>{' '}
      <strong>{attachUnits(isOver ? `${gapText} over` : `${gapText} short`)}</strong>
    </div>
  );
}

export function Stamp({ outcome: { text, status, missedLimit }, tab, isHollow }: StampProps) {
  return (
    <div className={styles.result}>
      <div className={cx(styles.stamp, isHollow && styles.hollow)} data-part="stamp" data-status={status}>
        {tab && (
          <span className={cx(styles.tab, !tab.isSuccess && styles.failed)}>
            {tab.isSuccess ? <CheckIcon /> : <CloseIcon />}
            {tab.text}
          </span>
        )}{' '}
        <strong className={cx(styles.text, text.length > MAX_SHORT_LENGTH && styles.long)}>
          {text.split(CLAUSE_END).map((clause, i) => (
            <Fragment key={clause}>
              {i > 0 && ' '}
              <span>{attachUnits(clause)}</span>
            </Fragment>
          ))}
        </strong>
      </div>
      {missedLimit && <LimitBar {...missedLimit} />}
    </div>
  );
}
