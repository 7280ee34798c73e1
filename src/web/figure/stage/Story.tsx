/** The sentence below the stage, and the row below that: the story's caption and buttons, or else the result. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { getDisplayStatus } from '#/engine/scenario/result';
import { formatStageReason } from '#/engine/scenario/stage-result';
import { isAtStop } from '#/web/player';
import { attachUnits, Button, CheckIcon, CloseIcon, cx, PlayIcon } from '#/web/ui';
import { PropertyBadges } from '../panels/PropertyBadges';
import { StatusIcon } from '../panels/StatusIcon';
import { useHeldValue } from '../panels/use-held-value';
import { useHasMetrics, useRun, useRunState } from '../run';
import { useReducedMotion } from '../use-reduced-motion';
import styles from './StageFigure.module.css';
import { usePosition } from './use-position';

export interface Prediction {
  readonly options: readonly { readonly id: string; readonly text: string; readonly isCorrect: boolean }[];
  /** The learner's answer, which may be from an earlier visit. */
  readonly chosenId: string | null;
  readonly onChoose: (id: string) => void;
}

/** The time to look at the stage, and then to read at about 170 words per minute. */
const LOOKING_MS = 1_500;
const READING_MS_PER_CHARACTER = 60;
/** A steady run never ends, so a screen reader gets its sentence this often at most. */
const SPOKEN_HOLD_MS = 5_000;

function ResultSentence() {
  const run = useRun();
  usePosition();
  const result = run.result(useHasMetrics());
  const isSeeking = useRunState((s) => s.seekTarget !== null);
  const isPlaying = useRunState((s) => s.mode === 'playing');
  const error = useRunState((s) => s.simulationError ?? s.rejection);
  const spoken = useHeldValue(result.text, result.text, isPlaying, SPOKEN_HOLD_MS);
  const status = isSeeking ? 'running' : getDisplayStatus(result);
  return (
    <div className={styles.result} data-part="result" data-status={status}>
      {status !== 'running' && <StatusIcon status={status} />}
      {/* While it plays, a screen reader could never finish one sentence before the next. */}
      <p
        role="status"
        aria-live={isPlaying ? 'off' : 'polite'}
        className={cx((result.hasEnded || run.isEndless) && styles.final)}
      >
        <b>{attachUnits(error ?? (isSeeking ? 'Running…' : result.text))}</b>{' '}
        {!isSeeking && !error && attachUnits(formatStageReason(result))}
      </p>
      {run.isEndless && (
        <p className="visually-hidden" aria-live="polite">
          {isPlaying && spoken}
        </p>
      )}
      {result.hasEnded && <PropertyBadges />}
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

interface StoryProps {
  prediction: Prediction | undefined;
  /** Waits for the presenter at every stop. */
  isPresenting: boolean;
  /** The tiles or the strip. */
  children: ReactNode;
}

export function Story({ prediction, isPresenting, children }: StoryProps) {
  const run = useRun();
  const narration = useRunState((s) => s.narration);
  const stopIndex = useRunState((s) => (isAtStop(s) ? s.narrationStop : -1));
  const prefersReducedMotion = useReducedMotion();
  const [isHovered, setIsHovered] = useState(false);
  const rowRef = useRef<HTMLDivElement>(null);
  const step = run.narrationStops[stopIndex];
  // A presenter asks each new audience again.
  const question = step?.asks && (prediction?.chosenId === null || isPresenting) ? prediction : undefined;
  const isLast = stopIndex === run.narrationStops.length - 1;
  const textLength = `${step?.caption}${step?.asks ?? ''}`.length + (step?.answers ? 30 : 0);
  const continuesByItself =
    narration === 'holding' && !question && !isHovered && !prefersReducedMotion && !isPresenting;
  useEffect(() => {
    if (!continuesByItself || stopIndex < 0) return;
    const timer = setTimeout(() => run.play(), LOOKING_MS + textLength * READING_MS_PER_CHARACTER);
    return () => clearTimeout(timer);
  }, [run, continuesByItself, stopIndex, textLength]);

  // Play must not look as if the story went on by itself.
  useEffect(() => {
    if (question && narration === 'holding') run.pause();
  }, [run, question, narration]);
  const [hasSeenEnd, setHasSeenEnd] = useState(false);
  if (step && isLast && !hasSeenEnd) setHasSeenEnd(true);

  /** The pressed button disappears, so Play takes the focus and the keys keep working. */
  function proceed(): void {
    const figure = rowRef.current?.closest('figure');
    figure?.querySelector<HTMLElement>('[data-control=Play]')?.focus({ preventScroll: true });
    run.play();
  }

  const isStarted = narration !== 'ready' && narration !== 'off';
  useEffect(() => {
    const behavior = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth';
    if (isStarted) rowRef.current?.closest('figure')?.scrollIntoView({ block: 'nearest', behavior });
  }, [isStarted]);

  return (
    <>
      <div
        className={styles.sentence}
        onPointerMove={({ pointerType }) => setIsHovered(pointerType === 'mouse')}
        onPointerLeave={() => setIsHovered(false)}
      >
        <p aria-live="polite" aria-atomic="true" data-part={step && 'caption'}>
          {step && attachUnits(step.caption)} {step?.asks && <b>{attachUnits(step.asks)}</b>}
          {narration === 'ready' && <b>Watch what happens, or break something yourself.</b>}
        </p>
        {!step && narration !== 'ready' && <ResultSentence />}
      </div>
      <div ref={rowRef} className={styles.row} data-part="narration">
        {question ? (
          // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
          <div role="group" aria-label="Your prediction" className={styles.options}>
            {question.options.map(({ id, text }) => (
              <button
                key={id}
                type="button"
                onClick={() => {
                  question.onChoose(id);
                  proceed();
                }}
              >
                {text.replace(/\.$/, '')}
              </button>
            ))}
            <button type="button" className={styles.skip} onClick={proceed}>
              Skip
            </button>
          </div>
        ) : narration === 'ready' ? (
          <Button variant="primary" icon={<PlayIcon size={16} />} onClick={proceed}>
            Watch the story
          </Button>
        ) : (
          <>
            {step?.answers && prediction ? <Feedback {...prediction} /> : children}
            {narration === 'off' && !hasSeenEnd && run.narrationStops.length > 0 && (
              <Button
                className={styles.next}
                variant="quiet"
                icon={<PlayIcon size={14} />}
                aria-label="Story from the start"
                onClick={run.replayNarration}
              >
                Story
              </Button>
            )}
            {step && (
              <Button className={styles.next} onClick={proceed}>
                {isLast ? 'Your turn' : 'Continue'}
                <small>{` ${stopIndex + 1} of ${run.narrationStops.length}`}</small>
              </Button>
            )}
          </>
        )}
      </div>
    </>
  );
}
