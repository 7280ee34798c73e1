/**
 * The opening prediction. Choosing a confidence locks it for good, because the learner learns from the gap
 * between it and the run.
 */

import { useState } from 'react';
import type { QuestionOf } from '#/course/grading/answer-key';
import { Button, RadioGroup } from '#/ui';
import { useLesson, usePartState } from '../page/LessonContext';
import { useFocusWhen } from '../page/use-focus-when';
import type { Confidence } from '../progress/answer';
import { useLessonProgress } from '../progress/use-progress';
import { ConfidenceButtons, HintButton, Hints } from '../questions/answer-controls';
import styles from '../questions/Card.module.css';
import { PredictFeedback } from '../questions/PredictFeedback';
import { usePredictedRun } from './use-predicted-run';

export const Prediction = () => <PredictionCard />;

interface PredictionCardProps {
  /** Called when an option is chosen, before it is locked. */
  onChoose?: () => void;
  /** Plays the intro run. Set when the prediction is part of the intro. */
  onRun?: () => void;
}

export function PredictionCard({ onChoose, onRun }: PredictionCardProps) {
  const { data, slug, dispatch } = useLesson();
  const question = data.prediction as QuestionOf<'predict'>;
  const saved = useLessonProgress(slug).bet;
  const isLocked = usePartState('prediction') !== 'open';
  const [option, setOption] = useState<string | null>(null);
  const [hintCount, setHintCount] = useState(0);
  const [isJustLocked, setIsJustLocked] = useState(false);
  const confirmationRef = useFocusWhen<HTMLParagraphElement>(isJustLocked);
  const { ref, run, hasVerdict, isInFigure } = usePredictedRun(onRun);
  const chosen = saved?.option ?? option;

  function lock(confidence: Confidence): void {
    if (option === null) return;
    setIsJustLocked(true);
    dispatch({ type: 'LOCK' }, (lesson) =>
      lesson.bet ? lesson : { ...lesson, bet: { option, confidence } },
    );
  }

  return (
    <section
      ref={ref}
      data-in-figure={isInFigure ? '' : undefined}
      className={styles.card}
      data-part="prediction"
      aria-label="Your prediction"
    >
      <RadioGroup
        legend={question.question}
        value={chosen}
        options={question.options.map(({ id, text }) => ({ value: id, label: text }))}
        onChange={(id) => {
          setOption(id);
          onChoose?.();
        }}
        disabled={isLocked}
      />
      {isLocked && saved ? (
        <div className={styles.interactive}>
          <p ref={confirmationRef} tabIndex={-1} className={styles.muted}>
            Your prediction is locked. You were {saved.confidence}.
          </p>
          <Button variant="primary" onClick={run}>
            Run it
          </Button>
        </div>
      ) : (
        <>
          <Hints hints={question.hints} count={hintCount} />
          {option !== null && (
            <ConfidenceButtons
              legend="Now say how sure you are. That locks your prediction."
              onSelect={lock}
            />
          )}
          <div className={styles.interactive}>
            <HintButton hints={question.hints} count={hintCount} onMore={() => setHintCount(hintCount + 1)} />
          </div>
        </>
      )}
      {isLocked && saved && (
        <div aria-live="polite" className={styles.verdict}>
          {hasVerdict && <PredictFeedback question={question} chosen={saved.option} />}
        </div>
      )}
      <div className={styles.printOnly}>
        <p>Your prediction, in your own words:</p>
        <div className={styles.line} />
        <div className={styles.line} />
        <p>Guessing, fairly sure, or certain?</p>
      </div>
    </section>
  );
}
