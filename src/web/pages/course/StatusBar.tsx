import type { LessonStatus } from '#/web/progress';
import styles from './StatusBar.module.css';

/** A progress bar with a segment for each status. */
export function StatusBar({ statuses }: { statuses: readonly LessonStatus[] }) {
  return (
    <div className={styles.bar} aria-hidden="true">
      {statuses.map((status, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: segments are never reordered.
        <span key={i} data-mark={status} />
      ))}
    </div>
  );
}
