import styles from './CoreBadge.module.css';

/** Marks a lesson of the core. */
export function CoreBadge() {
  return <small className={styles.badge}>Core</small>;
}
