/** The place of the panel on trust, behind its name under a figure. It is fetched when it is opened. */

import { later } from '../../later';
import { useRun } from '../../run';
import styles from './LaterTrust.module.css';

const panel = later<object>(() => import('./Trust').then((m) => m.Trust));

export const fetchTrust = panel.fetch;

export function LaterTrust() {
  const run = useRun();
  if (!run.trust) return null;
  return (
    <div className={styles.place} data-part="trust">
      <Opened />
    </div>
  );
}

function Opened() {
  const Trust = panel.useIt();
  return Trust && <Trust />;
}
