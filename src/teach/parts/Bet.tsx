/**
 * The prediction. Saying how sure you are locks it; it is never changed after, because the distance between it and the
 * run is what you learn from.
 */

import { useState } from 'react';
import type { QuestionOf } from '#/scenarios';
import { Button, RadioGroup } from '#/ui';
import { useLesson } from '../lesson/LessonContext';
import { useStanding } from '../lesson/use-flow';
import { useLessonProgress } from '../progress/use-progress';
import type { Confidence } from '../questions/answer';
import styles from './Card.module.css';
import { HintButton, Hints } from './Hints';
import { Sure } from './Sure';
import { STORY_ID } from './story-id';
import { useFocusWhen } from './use-focus';

export const Bet = () => <Prediction />;

interface PredictionProps {
  /** Something has been chosen; how sure somebody is of it is still missing. */
  onChoose?: () => void;
  /** What “Run it” does, where that is not to start the story. */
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
  const chosen = kept?.option ?? option;

  function lock(confidence: Confidence): void {
    if (option === null) return;
    setLockedHere(true);
    did({ type: 'LOCK' }, (lesson) => (lesson.bet ? lesson : { ...lesson, bet: { option, confidence } }));
  }

  function run(): void {
    const story = document.getElementById(STORY_ID);
    story?.scrollIntoView({ block: 'start', behavior: 'smooth' });
    story?.querySelector<HTMLButtonElement>('[data-next]')?.click();
  }

  return (
    <section className={styles.card} data-part="bet" aria-label="Your prediction">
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
          <Button variant="primary" onClick={onRun ?? run}>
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
      <div className={styles.blank}>
        <p>Your prediction, in your own words:</p>
        <div className={styles.line} />
        <div className={styles.line} />
        <p>Guessing, fairly sure, or certain?</p>
      </div>
    </section>
  );
}
