import type { ReactNode } from 'react';
import { capitalize } from '#/engine/text';
import type { Mark } from '#/web/progress';
import { MARK_LABELS, MarkIcon } from '#/web/progress/MarkIcon';
import { Link } from '#/web/router';
import { VisuallyHidden } from '#/web/ui';
import styles from './MarkedLink.module.css';

interface MarkedLinkProps {
  to: string;
  mark: Mark;
  note?: string;
  children: ReactNode;
}

/** A row in a list of puzzles or dares. */
export function MarkedLink({ to, mark, note, children }: MarkedLinkProps) {
  return (
    <Link to={to} className={styles.link}>
      <MarkIcon mark={mark} />
      <span>
        {mark !== 'open' && <VisuallyHidden>{`${capitalize(MARK_LABELS[mark])}: `}</VisuallyHidden>}
        {children}
      </span>{' '}
      <small>{note}</small>
    </Link>
  );
}
