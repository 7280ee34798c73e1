import type { ReactNode } from 'react';
import { cx, PlayIcon } from '#/web/ui';
import styles from './CardBoard.module.css';

interface MarkProps {
  /** It stands in the gap before its card. */
  isBefore: boolean;
  /** Undefined if the failure does no harm. */
  onWatch: (() => void) | undefined;
  children: ReactNode;
}

/** A mark of the failure map. */
export function Mark({ isBefore, onWatch, children }: MarkProps) {
  return (
    <div className={cx(styles.mark, isBefore && styles.between, onWatch && styles.harmful)} data-part="mark">
      {onWatch ? (
        <button type="button" onClick={onWatch}>
          <PlayIcon size={12} />
          <span>{children}</span>
        </button>
      ) : (
        children
      )}
    </div>
  );
}
