/**
 * Parts of the vocabulary that hardly any lesson uses, and that mean nothing without scripts: each is fetched by the page
 * that has it. Its place is there from the start, so that little moves when it comes.
 */

import { later } from '#/figure';
import type { GridProps } from './grid/Grid';
import styles from './later-parts.module.css';

const grid = later<GridProps>(() => import('./grid/Grid').then((m) => m.Grid));
const checklist = later<object>(() => import('./checklist/Checklist').then((m) => m.Checklist));

export function Grid(props: GridProps) {
  const Part = grid.useIt();
  return Part ? <Part {...props} /> : <div className={styles.place} />;
}

export function Checklist() {
  const Part = checklist.useIt();
  return Part ? <Part /> : <div className={styles.place} />;
}
