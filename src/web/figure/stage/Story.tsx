/** The sentence below the stage, and the row below that: the story's caption and buttons, or else the result. */

import { type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import { formatReason, getDisplayStatus } from '#/engine/results/result';
import { isAtStop } from '#/web/player';
import { ArrowRightIcon, attachUnits, Button, CheckIcon, CloseIcon, cx } from '#/web/ui';
import { type FigureTask, focusPlay, type Prediction } from '../figure-props';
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

/** Returns a click handler for such a button. */
const withFocusOnPlay =
  (action: () => void) =>
  ({ currentTarget }: MouseEvent) => {
    focusPlay(currentTarget);
    action();
  };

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
      : 'The lab can’t continue this run. Undo your last change, or reset the run.',
  );
  const spoken = useHeldValue(result.text, result.text, isPlaying, SPOKEN_HOLD_MS);
  const isWaiting = useRunState(() => run.tries?.isWaiting ?? false);
  const progress = isWaiting ? 'The run waits here for your move.' : isSeeking && 'Running…';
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

function Feedback({ options, chosenId }: Prediction) {
  const correct = options.find(({ isCorrect }) => isCorrect);
  const chosen = options.find(({ id }) => id === chosenId);
  const Icon = chosen?.isCorrect ? CheckIcon : CloseIcon;
  return (
    <p className={styles.feedback} role="status" data-part="prediction-feedback">
      {chosen && <Icon size={18} />}
      <span>
        {chosen && <b>{chosen.isCorrect ? 'Right. ' : 'Not quite. '}</b>}
        {`The answer: ${correct?.text}`}
      </span>
    </p>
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
    <Button className={styles.offer} onClick={withFocusOnPlay(() => run.tries?.play({ commands }))}>
      Move the fault earlier
    </Button>
  );
}

function Miss({ text, label, go }: NonNullable<FigureTask['miss']>) {
  return (
    <>
      <p className={styles.miss} aria-hidden="true" data-part="task-miss">
        <b className={styles.notYet}>Not yet.</b> {text}
      </p>
      <Button className={styles.next} onClick={withFocusOnPlay(go)}>
        {label}
      </Button>
    </>
  );
}

function Question({ options, onChoose }: Prediction) {
  const run = useRun();
  const ref = useRef<HTMLDivElement>(null);
  // The answers come before the play buttons, so Tab would lead away from them.
  useLayoutEffect(() => {
    const group = ref.current;
    // The press that leads here may still be handing the focus to Play.
    queueMicrotask(() => {
      const buttons = document.activeElement?.closest('[data-part=play]');
      if (buttons && group?.closest('figure')?.contains(buttons)) group.focus({ preventScroll: true });
    });
    return () => {
      if (group?.contains(document.activeElement)) focusPlay(group);
    };
  }, []);
  const choose = (id: string) => {
    onChoose(id);
    run.play();
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
    <div ref={ref} tabIndex={-1} role="group" aria-label="Your prediction" className={styles.options}>
      {options.map(({ id, text }) => (
        <button key={id} type="button" onClick={withFocusOnPlay(() => choose(id))}>
          {text.replace(/\.$/, '')}
        </button>
      ))}
      <button type="button" className={styles.skip} onClick={withFocusOnPlay(run.play)}>
        Skip
      </button>
    </div>
  );
}

interface StoryProps {
  prediction: Prediction | undefined;
  /** Asks the prediction again, for each new audience. */
  isPresenting: boolean;
  task: FigureTask | undefined;
  isLocked: boolean;
  /** Stands between the sentence and the row. */
  children: ReactNode;
}

export function Story({ prediction, isPresenting, task, isLocked, children }: StoryProps) {
  const run = useRun();
  const narration = useRunState((s) => s.narration);
  const stopIndex = useRunState((s) => s.narrationStop);
  const isWaiting = useRunState(isAtStop);
  const rowRef = useRef<HTMLDivElement>(null);
  // A caption stays until the next one, so that nothing flashes between them.
  const step = run.narrationStops[stopIndex];
  const isAsking = isWaiting && step?.asks && (prediction?.chosenId === null || isPresenting);
  const isLast = stopIndex === run.narrationStops.length - 1;
  const { next, miss, answer } = (!isPresenting && task) || {};

  const isStarted = narration !== 'ready' && narration !== 'off';
  useEffect(() => {
    const behavior = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth';
    if (isStarted) rowRef.current?.closest('figure')?.scrollIntoView({ block: 'nearest', behavior });
  }, [isStarted]);

  function renderOutcomes() {
    if (isWaiting && step?.answers && prediction) return <Feedback {...prediction} />;
    if (miss) return <Miss {...miss} />;
    if (!run.tries) return narration !== 'ready' && <OutcomeStrip />;
    return narration === 'off' && !isLocked && <TryOutcomes />;
  }

  return (
    <>
      <div className={styles.sentence}>
        <p
          aria-live="polite"
          aria-atomic="true"
          className={cx(narration === 'moving' && styles.pastCaption)}
          data-part={isWaiting ? 'caption' : undefined}
        >
          {step && attachUnits(step.caption)} {step?.asks && <b>{attachUnits(step.asks)}</b>}
          {!step && narration !== 'off' && <b>Watch what happens, or pick a tool and break something.</b>}
        </p>
        {narration === 'off' && <ResultSentence />}
      </div>
      {children}
      <div ref={rowRef} className={styles.row} data-part="narration">
        {isAsking && prediction ? (
          <Question {...prediction} />
        ) : (
          <>
            {answer && (
              <p
                className={cx(styles.answer, task?.isAnswerStale && styles.deferred)}
                aria-hidden="true"
                data-part="task-answer"
              >
                <CheckIcon size={16} /> <span>{attachUnits(answer)}</span>
              </p>
            )}
            {renderOutcomes()}
            {isWaiting && (
              <Button className={styles.next} onClick={withFocusOnPlay((isLast && next?.go) || run.play)}>
                {isLast ? 'Your turn' : 'Continue'}
                <small>{` ${stopIndex + 1} of ${run.narrationStops.length}`}</small>
              </Button>
            )}
            {narration === 'off' && next && (
              <Button className={styles.next} onClick={withFocusOnPlay(next.go)}>
                {next.label} <ArrowRightIcon size={16} />
              </Button>
            )}
          </>
        )}
      </div>
    </>
  );
}
