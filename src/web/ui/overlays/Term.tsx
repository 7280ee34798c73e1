import type { ReactNode } from 'react';
import { Popover } from './Popover';
import styles from './Term.module.css';

export interface TermProps {
  /** Added by the build, from the front matter of the lesson that defines the term. */
  definition: string;
  /** The URL of the glossary entry. The build adds it in lessons. */
  href?: string;
  children: ReactNode;
}

/** A technical term with its definition in a popover, or inline in print. */
export function Term({ definition, href, children }: TermProps) {
  return (
    <dfn className={styles.term}>
      <Popover label={children} variant="quiet" inline className={styles.trigger}>
        <span>{definition}</span>
        {href && (
          <a className={styles.glossaryLink} href={href}>
            Open in the glossary
          </a>
        )}
      </Popover>
      <span className="print-only"> ({definition})</span>
    </dfn>
  );
}
