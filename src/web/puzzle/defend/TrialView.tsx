import { PlayerProvider } from '#/web/stage/player-context';
import { attachUnits, CheckIcon, CloseIcon, cx, VisuallyHidden } from '#/web/ui';
import styles from '../controls/Controls.module.css';
import { StageBox } from '../frame/PuzzleFrame';
import { PlayStage } from '../stages/PlayStage';
import { RunStage } from '../stages/RunStage';
import type { TrialRun } from './use-trial';

export function TrialMark({ holds }: { holds: boolean }) {
  const Icon = holds ? CheckIcon : CloseIcon;
  return (
    <>
      <Icon className={styles.mark} />
      <VisuallyHidden>{holds ? 'Passed: ' : 'Failed: '}</VisuallyHidden>
    </>
  );
}

interface TrialViewProps {
  run: TrialRun;
  /** Stands before the trial's title: "Test 2". Null leaves out the caption. */
  label: string | null;
  /** Undefined before the learner has chosen. */
  holds: boolean | undefined;
  /** False if the verdict line or the grid has the outcome. */
  showsOutcome: boolean;
}

/** A trial's stage, under its title and, at its end, its outcome. */
export function TrialView({ run, label, holds, showsOutcome }: TrialViewProps) {
  const { trial, play, player, outcome, hasEnded } = run;
  return (
    <div className={styles.trial} data-part="trial">
      {label && (
        <div className={styles.caption}>
          <span>{attachUnits(`${label}: ${trial.title}`)}</span>{' '}
          {outcome && showsOutcome && (
            <span
              className={cx(styles.outcome, holds && styles.passed, holds === false && styles.failed)}
              data-part="outcome"
            >
              {holds !== undefined && <TrialMark holds={holds} />}
              {attachUnits(outcome.text)}
            </span>
          )}
        </div>
      )}
      <PlayerProvider value={player}>
        <StageBox>
          {play ? (
            <PlayStage play={play} outcome={outcome} />
          ) : (
            <RunStage hasEnded={hasEnded} reaction={outcome?.reaction} />
          )}
        </StageBox>
      </PlayerProvider>
    </div>
  );
}
