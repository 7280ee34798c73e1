/** A common belief that leads to a wrong answer. */

import { type MisconceptionId, misconception } from '#/course/misconceptions';
import styles from '../parts/Card.module.css';

export function Belief({ id }: { id: MisconceptionId }) {
  return (
    <p data-misconception={id}>
      <span className={styles.said}>A common belief:</span> {misconception(id)} That isn’t so.
    </p>
  );
}
