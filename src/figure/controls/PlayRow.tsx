/** The row that moves time by press: Play, back, step, how fast, and starting over. The head itself is on the lanes' axis. */

import { BackIcon, Button, cx, IconButton, Menu, PauseIcon, PlayIcon, ResetIcon, StepIcon } from '#/ui';
import { useRun, useRunState } from '../run';
import { LabTime } from './LabTime';
import { Moment } from './Moment';
import styles from './PlayRow.module.css';
import { Stopped } from './Stopped';
import { StoryKeys } from './StoryKeys';

/** An answer that Play would give away. */
export interface Waits {
  /** Why Play waits, as a short sentence. */
  readonly why: string;
  readonly skip: () => void;
}

export interface PlayRowProps {
  /** Whether Play is the one thing to press on the screen. */
  primary?: boolean | undefined;
  /** The text beside the figure moves a story: here it only plays on. */
  told?: boolean | undefined;
  waits?: Waits | undefined;
  /** It moves two runs that are compared. */
  both?: boolean | undefined;
  /** With further ways to move time. */
  lab?: boolean | undefined;
}

export function PlayRow({ primary = true, told = false, waits, both = false, lab = false }: PlayRowProps) {
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would put its legend on the row.
    <div role="group" aria-label="Play" className={styles.row} data-part="play">
      {waits ? (
        <>
          <Button
            icon={<PlayIcon size={18} />}
            className={cx(styles.play, styles.waits)}
            aria-label="Play"
            unavailable
          >
            <span className={styles.words}>Play</span>
          </Button>
          <span className={styles.why}>{waits.why}</span>
          <Button variant="quiet" onClick={waits.skip}>
            Skip the question
          </Button>
        </>
      ) : (
        <>
          {told && <StoryKeys />}
          <Play primary={primary && !told} told={told} both={both} />
          {!told && <Steps />}
        </>
      )}
      <span className={styles.room} />
      {lab && <LabTime />}
      <Moment />
      {/* Where Play waits there is nothing yet to slow down or start over, and the row has no room for it. */}
      {!waits && <Speed />}
      {!waits && <StartOver />}
      <Stopped />
    </div>
  );
}

function Play({ primary, told, both }: { primary: boolean; told: boolean; both: boolean }) {
  const run = useRun();
  const playing = useRunState((s) => s.mode === 'playing');
  const running = useRunState((s) => (s.towards ?? null) !== null);
  const ended = useRunState((s) => s.ended);
  const words = running
    ? 'Stop'
    : playing
      ? 'Pause'
      : both
        ? 'Play both'
        : ended
          ? 'Play again'
          : told
            ? 'Play the rest'
            : 'Play';
  return (
    <Button
      variant={primary ? 'primary' : 'plain'}
      className={cx(styles.play, told && styles.rest)}
      icon={playing || running ? <PauseIcon size={18} /> : <PlayIcon size={18} />}
      onClick={() => run.toggle()}
    >
      {words}
    </Button>
  );
}

function Steps() {
  const run = useRun();
  const atStart = useRunState((s) => s.index === 0);
  const atEnd = useRunState((s) => s.ended);
  return (
    <>
      <Button
        className={styles.step}
        icon={<BackIcon size={18} />}
        unavailable={atStart}
        aria-label="Back"
        onClick={() => run.back()}
      >
        <span className={styles.words}>Back</span>
      </Button>
      <Button
        className={styles.step}
        icon={<StepIcon size={18} />}
        unavailable={atEnd}
        aria-label="Step"
        onClick={() => run.step()}
      >
        <span className={styles.words}>Step</span>
      </Button>
    </>
  );
}

function Speed() {
  const run = useRun();
  const speed = useRunState((s) => s.speed);
  const named = (words: string) => `${words.slice(0, 1).toUpperCase()}${words.slice(1)} speed`;
  const items = run.speeds.map(({ words }, i) => ({
    id: words,
    label: named(words),
    checked: i === speed,
    onSelect: () => run.setSpeed(i),
  }));
  return (
    <Menu
      label={named(run.speeds[speed]?.words ?? '')}
      variant="quiet"
      align="end"
      className={styles.speed}
      items={items}
    />
  );
}

function StartOver() {
  const run = useRun();
  return <IconButton label="Start over" icon={<ResetIcon />} onClick={() => run.reset()} />;
}
