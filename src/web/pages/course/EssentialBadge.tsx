import styles from './EssentialBadge.module.css';

/** Marks an essential lesson. */
export function EssentialBadge() {
  return <small className={styles.badge}>Essential</small>;
}
