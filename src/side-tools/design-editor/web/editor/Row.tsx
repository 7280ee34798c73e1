import type { ReactNode } from 'react';
import type { Design } from '#/engine/designs/schema';
import { CloseIcon } from '#/web/ui';
import type { Draft } from '../../model/card-tree';
import styles from './Editor.module.css';
import { useEditor } from './editor-context';

interface RowProps {
  removeLabel?: string;
  onRemove?: ((draft: Draft<Design>) => void) | undefined;
  children: ReactNode;
}

/** A sentence that is not a card: a flow's heading, a user, an item or a promise. */
export function Row({ removeLabel, onRemove, children }: RowProps) {
  const { edit } = useEditor();
  return (
    <div className={styles.row} data-part="row">
      <div className={styles.sentence}>{children}</div>
      {onRemove && (
        <button type="button" className={styles.tool} aria-label={removeLabel} onClick={() => edit(onRemove)}>
          <CloseIcon size={16} />
        </button>
      )}
    </div>
  );
}

export function Section({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section className={styles.section} aria-label={title}>
      <h2>{title}</h2>
      <div>{children}</div>
    </section>
  );
}
