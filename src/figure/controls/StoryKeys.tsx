/** On a narrow screen the keys of a story are pinned below: back, how far it has come, and next. */

import { BackIcon, Button, cx, StepIcon } from '#/ui';
import { useRun, useRunState } from '../run';
import styles from './PlayRow.module.css';

export function StoryKeys() {
  const run = useRun();
  const beat = useRunState((s) => s.beat ?? -1);
  const playing = useRunState((s) => s.mode === 'playing');
  const times = run.beatTimes();
  if (times.length === 0) return null;
  const told = beat >= times.length - 1;
  const still = () => window.matchMedia('(prefers-reduced-motion: reduce)').matches;
  return (
    <span className={styles.story}>
      <Button
        className={styles.step}
        icon={<BackIcon size={18} />}
        aria-label="One step back"
        unavailable={beat < 0}
        onClick={() => run.toBeat(beat - 1)}
      />
      <span className={styles.dots} role="img" aria-label={`Step ${beat + 1} of ${times.length}`}>
        {times.map((_, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a step has no other name.
          <i key={i} className={cx(i <= beat && styles.passed, i === beat && styles.now)} />
        ))}
      </span>
      <Button
        variant="primary"
        className={styles.next}
        onClick={() => (told ? run.toBeat(-1) : run.nextBeat(playing || still()))}
      >
        {told ? 'From the start' : 'Next'}
        {!told && <StepIcon size={18} />}
      </Button>
    </span>
  );
}
