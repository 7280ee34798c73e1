/**
 * A small button in the corner of the lanes. What it opens is fetched when it is first opened, and leaves the lines in
 * sight that it explains.
 */

import { Popover } from '#/ui';
import { later } from '../later';
import styles from './LegendButton.module.css';

const legend = later<object>(() => import('./Legend').then((m) => m.Legend));

export const fetchLegend = legend.fetch;

function LaterLegend() {
  const Legend = legend.useIt();
  return Legend && <Legend />;
}

export function LegendButton() {
  return (
    <Popover
      label="?"
      variant="quiet"
      clear
      className={styles.button}
      aria-label="What the lines mean"
      title="What the lines mean"
    >
      {(_, open) => open && <LaterLegend />}
    </Popover>
  );
}
