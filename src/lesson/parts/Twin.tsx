/** Twin runs: same seed, same faults, one thing changed. */

import { useLesson } from '../page/LessonContext';
import styles from './Twin.module.css';
import { TwinRuns } from './TwinRuns';

export interface TwinProps {
  /** Which pair, by its name among the lesson's twins. */
  name: string;
}

export function Twin({ name }: TwinProps) {
  const { data } = useLesson();
  const pair = data.twins?.[name];
  if (!pair) throw new Error(`This lesson has no twins called ${name}.`);
  const { names = { left: 'As it was', right: 'With one thing changed' }, ...runs } = pair;
  return (
    <div className={styles.wide} data-part="twins" data-wide="">
      <TwinRuns {...runs} names={names} />
    </div>
  );
}
