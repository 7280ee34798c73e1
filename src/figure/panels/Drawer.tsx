/**
 * What there is to know and to do besides what is in front: one row of names, and what stands behind one of them once it
 * is pressed. Pressed again, it is closed.
 */

import { type ReactNode, useId } from 'react';
import { cx } from '#/ui';
import styles from './Drawer.module.css';

export interface DrawerPart {
  readonly id: string;
  readonly label: string;
  readonly panel: ReactNode;
}

export interface DrawerProps {
  parts: readonly DrawerPart[];
  open: string | null;
  onOpen: (id: string | null) => void;
  /** At the end of the row: full screen, and what makes links. */
  children?: ReactNode;
}

export function Drawer({ parts, open, onOpen, children }: DrawerProps) {
  const id = useId();
  const shown = parts.find((part) => part.id === open);
  return (
    <div className={styles.drawer} data-part="drawer">
      <div className={styles.row}>
        {/* biome-ignore lint/a11y/useSemanticElements: a fieldset would put its legend on the row. */}
        <div role="group" aria-label="More about this run" className={styles.names}>
          {parts.map((part) => (
            <button
              key={part.id}
              type="button"
              className={cx(styles.name, part.id === open && styles.open)}
              aria-expanded={part.id === open}
              aria-controls={part.id === open ? `${id}panel` : undefined}
              onClick={() => onOpen(part.id === open ? null : part.id)}
            >
              {part.label}
            </button>
          ))}
        </div>
        {children}
      </div>
      {shown && (
        <section
          id={`${id}panel`}
          className={styles.panel}
          aria-label={shown.label}
          data-drawer={shown.id}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls is scrolled by key as well.
          tabIndex={0}
        >
          {shown.panel}
        </section>
      )}
    </div>
  );
}
