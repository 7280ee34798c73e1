/** One status for a lesson: how long it takes, how much of it is left, or that it is done. */
import type { Standing } from '#/lesson';
import { CheckIcon } from '#/ui';
import styles from './Status.module.css';

interface Props {
  /** Null for a lesson that isn’t written yet. */
  minutes: number | null;
  /** Null until what is kept has been read. */
  standing: Standing | null;
}

export function Status({ minutes, standing }: Props) {
  if (minutes === null) return <span className={styles.status}>not yet</span>;
  const mark = standing?.mark ?? 'new';
  return (
    <span className={styles.status} data-mark={mark}>
      {mark === 'done' && <CheckIcon size={15} />}
      {mark === 'started' && <Half />}
      {mark === 'done' ? 'done' : mark === 'started' ? `${standing?.minutesLeft} min left` : `${minutes} min`}
    </span>
  );
}

const Half = () => (
  <svg viewBox="0 0 16 16" width="15" height="15" aria-hidden="true">
    <circle cx="8" cy="8" r="6" fill="none" stroke="currentColor" strokeWidth="2" />
    <path d="M8 2a6 6 0 0 1 0 12z" fill="currentColor" />
  </svg>
);
