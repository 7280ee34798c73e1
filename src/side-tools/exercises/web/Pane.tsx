import type { ReactNode } from 'react';
import { cx, getPanelProps } from '#/web/ui';
import styles from './Exercise.module.css';

export type View = 'task' | 'guide' | 'hints' | 'code' | 'run';

export const TABS_ID = 'workspace';

/** The content of one of the workspace's tabs. It stays mounted, so that it keeps its state. */
export function Pane({ name, view, children }: { name: View; view: View; children: ReactNode }) {
  return (
    <div
      {...getPanelProps(TABS_ID, name, view)}
      className={cx(styles.pane, name !== 'run' && styles.reading)}
      data-pane={name}
      tabIndex={name === 'run' ? undefined : 0}
    >
      {children}
    </div>
  );
}
