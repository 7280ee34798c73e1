import { CheckIcon, RevisitIcon } from '#/web/ui';
import type { Mark } from './credit';
import styles from './MarkIcon.module.css';

export const MARK_LABELS = { unaided: 'done unaided', revisit: 'to revisit' } as const;

/** Adds a mark to the name of its puzzle: "Level 2: Pay twice, to revisit". */
export const formatMarkedName = (name: string, mark: Mark): string =>
  mark === 'open' ? name : `${name}, ${MARK_LABELS[mark]}`;

/** Draws a mark, at the size of the CSS variable `--mark-size`. It is decorative, so say the mark in words too. */
export function MarkIcon({ mark }: { mark: Mark }) {
  return (
    <span className={styles.mark} data-credit={mark}>
      {mark === 'unaided' && <CheckIcon />}
      {mark === 'revisit' && <RevisitIcon />}
    </span>
  );
}
