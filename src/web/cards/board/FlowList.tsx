import type { ReactNode } from 'react';
import { COMMIT, isInTransaction } from '#/course/cards/briefs/arrangement';
import type { BriefFlow } from '#/course/schema/puzzle';
import { cx } from '#/web/ui';
import styles from './CardBoard.module.css';

interface FlowListProps {
  flow: BriefFlow;
  ids: readonly string[];
  /** At the end of the heading. */
  note?: string;
  /** Renders a card, after the gap above it. */
  children: (id: string, index: number) => ReactNode;
}

/** A flow's heading and its cards, with a transaction as an indented block. */
export function FlowList({ flow: { service, trigger }, ids, note, children }: FlowListProps) {
  return (
    <div>
      <div className={styles.heading}>
        <span>
          <strong>{service}</strong> {trigger}
        </span>
        {note && <small>{note}</small>}
      </div>
      <ol className={styles.cards} aria-label={`${service}: ${trigger}`}>
        {ids.map((id, index) => (
          <li
            key={id}
            className={cx(
              isInTransaction(ids, index) && styles.inTransaction,
              id === COMMIT && styles.commit,
            )}
          >
            {children(id, index)}
          </li>
        ))}
      </ol>
    </div>
  );
}
