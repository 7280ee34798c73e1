/** The place of the choice of a clock, which a page does not bring with it. Until it is fetched there are no stamps. */

import { clientLazy } from '../../client-lazy';
import styles from './LazyTimestampControl.module.css';
import type { TimestampControlProps } from './TimestampControl';

const control = clientLazy<TimestampControlProps>(() =>
  import('./TimestampControl').then((m) => m.TimestampControl),
);

export function LazyTimestampControl(props: TimestampControlProps) {
  const Control = control.useComponent();
  return <div className={styles.place}>{Control && <Control {...props} />}</div>;
}
