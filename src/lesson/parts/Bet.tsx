/**
 * The prediction. Saying how sure you are locks it; it is never changed after, because the distance between it and the
 * run is what you learn from.
 */

import { useState } from 'react';
import type { QuestionOf } from '#/course/verify/answer-key';
import { Button, RadioGroup } from '#/ui';
import { useLesson } from '../page/LessonContext';
import { useStanding } from '../page/use-flow';
import { useLessonProgress } from '../progress/use-progress';
import type { Confidence } from '../questions/answer';
import { Feedback } from '../questions/Feedback';
import styles from './Card.module.css';
import { HintButton, Hints } from './Hints';
import { Sure } from './Sure';
import { useFocusWhen } from './use-focus';
import { usePredictedRun } from './use-predicted-run';

export const Bet = () => <Prediction />;

interface PredictionProps {
  /** Something has been chosen; how sure somebody is of it is still missing. */
  onChoose?: () => void;
  /** In the opening: plays the opening run. */
  onRun?: () => void;
}

export function Prediction({ onChoose, onRun }: PredictionProps) {
  const { data, slug, did } = useLesson();
  const bet = data.bet as QuestionOf<'predict'>;
  const kept = useLessonProgress(slug).bet;
  const locked = useStanding('bet') !== 'open';
  const [option, choose] = useState<string | null>(null);
  const [hints, setHints] = useState(0);
  const [lockedHere, setLockedHere] = useState(false);
  const after = useFocusWhen<HTMLParagraphElement>(lockedHere);
  const { ref, run, hasVerdict, isInFigure } = usePredictedRun(onRun);
  const chosen = kept?.option ?? option;

  function lock(confidence: Confidence): void {
    if (option === null) return;
    setLockedHere(true);
    did({ type: 'LOCK' }, (lesson) => (lesson.bet ? lesson : { ...lesson, bet: { option, confidence } }));
  }

  return (
    <section
      ref={ref}
      data-in-figure={isInFigure ? '' : undefined}
      className={styles.card}
      data-part="bet"
      aria-label="Your prediction"
    >
      <RadioGroup
        legend={bet.question}
        value={chosen}
        options={bet.options.map(({ id, text }) => ({ value: id, label: text }))}
        onChange={(id) => {
          choose(id);
          onChoose?.();
        }}
        disabled={locked}
      />
      {locked && kept ? (
        <div className={styles.interactive}>
          <p ref={after} tabIndex={-1} className={styles.said}>
            Your prediction is locked. You were {kept.confidence}.
          </p>
          <Button variant="primary" onClick={run}>
            Run it
          </Button>
        </div>
      ) : (
        <>
          <Hints rungs={bet.hints} shown={hints} />
          {option !== null && (
            <Sure legend="Now say how sure you are. That locks your prediction." onSure={lock} />
          )}
          <div className={styles.interactive}>
            <HintButton rungs={bet.hints} shown={hints} onMore={() => setHints(hints + 1)} />
          </div>
        </>
      )}
      {locked && kept && (
        <div aria-live="polite" className={styles.verdict}>
          {hasVerdict && <Feedback question={bet} chosen={kept.option} />}
        </div>
      )}
      <div className={styles.blank}>
        <p>Your prediction, in your own words:</p>
        <div className={styles.line} />
        <div className={styles.line} />
        <p>Guessing, fairly sure, or certain?</p>
      </div>
    </section>
  );
}
