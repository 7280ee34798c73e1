/** A system's promises, each with what became of it in one run. */

import { attachUnits, CheckIcon, CloseIcon, VisuallyHidden } from '#/web/ui';
import styles from './PromiseList.module.css';

export interface PromiseItem {
  /** The promise, or what happened instead if it has failed. */
  readonly text: string;
  /** `open` has no verdict yet, and `skipped` gets none. Of the two that have failed, only `broken` breaks the system. */
  readonly state: 'open' | 'skipped' | 'kept' | 'given up' | 'broken';
}

const MARKS = {
  open: { icon: null, label: '' },
  skipped: { icon: null, label: '' },
  kept: { icon: <CheckIcon />, label: 'Kept: ' },
  'given up': { icon: <CloseIcon />, label: 'Failed: ' },
  broken: { icon: <CloseIcon />, label: 'Failed: ' },
} as const;

export const PromiseList = ({ items }: { items: readonly PromiseItem[] }) => (
  <ul className={styles.list} aria-label="Promises" data-part="promises">
    {items.map(({ text, state }, index) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: a promise keeps its place while its text changes.
      <li key={index} data-state={state}>
        <span className={styles.mark}>{MARKS[state].icon}</span>
        <VisuallyHidden>{MARKS[state].label}</VisuallyHidden>
        {/* Without the question mark, an open promise reads as a fact. */}
        {attachUnits(state === 'open' ? `${text}?` : text)}
      </li>
    ))}
  </ul>
);
