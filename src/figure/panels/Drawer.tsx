/** A row of tabs below a figure, with at most one open panel. Clicking the open tab closes it. */

import { type ReactNode, useId } from 'react';
import { cx } from '#/ui';
import styles from './Drawer.module.css';

export interface DrawerTab {
  readonly id: string;
  readonly label: string;
  readonly panel: ReactNode;
}

export interface DrawerProps {
  tabs: readonly DrawerTab[];
  openTabId: string | null;
  onOpen: (id: string | null) => void;
  /** Controls at the end of the row, such as full screen and sharing. */
  children?: ReactNode;
}

export function Drawer({ tabs, openTabId, onOpen, children }: DrawerProps) {
  const id = useId();
  const openTab = tabs.find((tab) => tab.id === openTabId);
  return (
    <div className={styles.drawer} data-part="drawer">
      <div className={styles.row}>
        {/* biome-ignore lint/a11y/useSemanticElements: a fieldset would put its legend on the row. */}
        <div role="group" aria-label="More about this run" className={styles.tabs}>
          {tabs.map((tab) => (
            <button
              key={tab.id}
              type="button"
              className={cx(styles.tab, tab.id === openTabId && styles.open)}
              aria-expanded={tab.id === openTabId}
              aria-controls={tab.id === openTabId ? `${id}panel` : undefined}
              onClick={() => onOpen(tab.id === openTabId ? null : tab.id)}
            >
              {tab.label}
            </button>
          ))}
        </div>
        {children}
      </div>
      {openTab && (
        <section
          id={`${id}panel`}
          className={styles.panel}
          aria-label={openTab.label}
          data-drawer={openTab.id}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
          tabIndex={0}
        >
          {openTab.panel}
        </section>
      )}
    </div>
  );
}
