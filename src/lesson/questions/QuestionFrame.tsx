/** What every kind of question has around it: its words, hints, the lock, the verdict, and another try. */

import { type ReactNode, type RefObject, useContext, useState } from 'react';
import type { Question } from '#/course/schema/quiz';
import type { Variant } from '#/scenario/schema/scenario';
import { Button, ButtonRow } from '#/ui';
import card from '../parts/Card.module.css';
import { HintButton, Hints } from '../parts/Hints';
import { Sure } from '../parts/Sure';
import { useFocusWhen } from '../parts/use-focus';
import { type Confidence, evidenceOf } from './answer';
import { QuizPlace } from './quiz-place';
import { RunOfQuestion } from './RunOfQuestion';
import type { Asked } from './use-question';

export interface QuestionFrameProps {
  question: Question;
  asked: Asked;
  /** What kind of task it is, in a few words, where the question does not say it. */
  task?: string | undefined;
  /** The question's own words; left out where the answer's legend says them. */
  ask?: ReactNode;
  /** What is answered with. */
  children: ReactNode;
  /** Saying how sure one is locks the answer; not where a run decides. */
  locks?: boolean | undefined;
  /** Why the answer cannot be locked yet, or null. */
  missing?: string | null | undefined;
  /** The learner is at it, where a run decides and there is nothing to lock. */
  begun?: boolean | undefined;
  /** Buttons of the kind itself. */
  actions?: ReactNode;
  /** What is said once the run has spoken; begins with a heading that takes the focus. */
  feedback: (heading: RefObject<HTMLHeadingElement | null>) => ReactNode;
  /** The world that may be watched afterwards. */
  world?: Variant | undefined;
  /** Where that world is, if not in the lesson's own. */
  stage?: string | undefined;
  /** The run in which the answer would be right, and what is different in it, as a clause. */
  other?: { readonly variant: Variant; readonly differs: string } | undefined;
}

export function QuestionFrame({
  question,
  asked,
  task,
  ask,
  children,
  locks = false,
  missing = null,
  begun = false,
  actions,
  feedback,
  world,
  stage,
  other,
}: QuestionFrameProps) {
  const [pressed, setPressed] = useState(false);
  const [answeredHere, setAnsweredHere] = useState(false);
  const heading = useFocusWhen<HTMLHeadingElement>(asked.revealed && (answeredHere || begun));
  // The button of another try goes with the answer it followed; the focus stays with the question.
  const again = useFocusWhen<HTMLElement>(asked.state === 'retried' && answeredHere);
  const { revealed } = asked;
  const { place, next } = useContext(QuizPlace);

  function lock(confidence: Confidence): void {
    setPressed(true);
    if (missing !== null) return;
    setAnsweredHere(true);
    asked.lock(undefined, confidence);
  }

  function retry(): void {
    setPressed(false);
    setAnsweredHere(true);
    asked.retry();
  }

  return (
    <article
      ref={again}
      tabIndex={-1}
      className={card.card}
      aria-label={question.name}
      data-question={question.id}
      data-state={asked.state}
    >
      <p className={card.kind}>{[place, task].filter(Boolean).join(' · ')}</p>
      {ask}
      {children}
      {!revealed && (
        <>
          <Hints rungs={question.hints} shown={asked.hints} />
          <p role="status" className={card.notice}>
            {pressed && missing}
          </p>
          {locks && <Sure legend="Say how sure you are. Then you see the answer." onSure={lock} />}
          <ButtonRow className={card.interactive}>
            {actions}
            <HintButton rungs={question.hints} shown={asked.hints} onMore={asked.hint} />
          </ButtonRow>
        </>
      )}
      <div className={card.feedback} aria-live="polite">
        {revealed && (
          <>
            {feedback(heading)}
            {practice(asked) && <p className={card.said}>{practice(asked)}</p>}
            {world && (
              <RunOfQuestion variant={world} stage={stage} opened={answeredHere || begun} other={other} />
            )}
            <ButtonRow className={card.interactive}>
              {next && (
                <Button variant="primary" onClick={next}>
                  Next question
                </Button>
              )}
              <Button onClick={retry}>Try again</Button>
            </ButtonRow>
          </>
        )}
      </div>
    </article>
  );
}

/** A hinted or repeated answer is practice. It is said plainly, since nobody loses anything by it. */
function practice({ attempts }: Asked): string | null {
  const evidence = evidenceOf(attempts);
  if (attempts.length > 1) return 'A further try counts as practice.';
  return evidence === 'hinted' ? 'With a hint, this counts as practice.' : null;
}
