/** A figure's result: the sentence below the stage, and the row of outcomes below that. */

import { useMemo } from 'react';
import { formatReason, getDisplayStatus } from '#/engine/results/result';
import { attachUnits, Button, cx } from '#/web/ui';
import { focusPlay } from '../figure-props';
import { PropertyBadges } from '../panels/PropertyBadges';
import { StatusIcon } from '../panels/StatusIcon';
import { useHeldValue } from '../panels/use-held-value';
import { useHasMetrics, useRun, useRunState } from '../run';
import { findIdleFault } from './find-idle-fault';
import { OutcomeStrip, PreviousTry } from './Outcomes';
import styles from './StageFigure.module.css';
import { useHeldResult } from './use-held-result';
import { usePosition } from './use-position';

/** A steady run never ends, so a screen reader gets its sentence this often at most. */
const SPOKEN_HOLD_MS = 5_000;

function ResultSentence() {
  const run = useRun();
  usePosition();
  const hasMetrics = useHasMetrics();
  const result = useHeldResult() ?? run.result(hasMetrics);
  const isSeeking = useRunState((s) => s.seekTarget !== null);
  const isPlaying = useRunState((s) => s.mode === 'playing');
  const error = useRunState((s) =>
    s.simulationError === null
      ? s.rejection
      : 'The simulator can’t continue this run. Undo your last change, or reset the run.',
  );
  const spoken = useHeldValue(result.text, result.text, isPlaying, SPOKEN_HOLD_MS);
  const progress = isSeeking && 'Running…';
  const status = progress ? 'running' : getDisplayStatus(result);
  return (
    <div className={styles.result} data-part="result" data-status={status}>
      {status !== 'running' && <StatusIcon status={status} />}
      {/* While it plays, a screen reader could never finish one sentence before the next. */}
      <p
        role="status"
        aria-live={isPlaying ? 'off' : 'polite'}
        className={cx((result.hasEnded || run.isEndless) && styles.final)}
      >
        <b>{attachUnits(error ?? (progress || result.text))}</b>{' '}
        {!progress && !error && attachUnits(formatReason(result))}
      </p>
      {run.isEndless && (
        <p className="visually-hidden" aria-live="polite">
          {isPlaying && spoken}
        </p>
      )}
      {result.hasEnded && !progress && <PropertyBadges result={result} />}
    </div>
  );
}

/** The previous try, unless the try that has just ended has a fault that came too late to touch anything. */
function TryOutcomes() {
  const run = useRun();
  const endedRevision = useRunState((s) => (s.hasEnded && !s.isPreviewing ? s.revision : null));
  const idleFault = useMemo(() => (endedRevision === null ? null : findIdleFault(run)), [run, endedRevision]);
  const commands = idleFault?.earlier;
  if (!commands) return <PreviousTry />;
  return (
    <Button
      className={styles.offer}
      onClick={({ currentTarget }) => {
        focusPlay(currentTarget);
        run.tries?.play({ commands });
      }}
    >
      Move the fault earlier
    </Button>
  );
}

export function RunResult({ isLocked }: { isLocked: boolean }) {
  const run = useRun();
  return (
    <>
      <div className={styles.sentence}>
        <ResultSentence />
      </div>
      <div className={styles.row}>{run.tries ? !isLocked && <TryOutcomes /> : <OutcomeStrip />}</div>
    </>
  );
}
