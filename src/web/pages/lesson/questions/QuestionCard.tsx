/** The card shared by all question kinds: prompt, hints, confidence buttons, feedback and retry. */

import { createContext, type ReactNode, type RefObject, useContext, useState } from 'react';
import type { Question } from '#/course/schema/quiz';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { type Confidence, getFirstAttemptResult } from '#/web/progress/answer';
import { Button, ButtonRow } from '#/web/ui';
import { useFocusWhen } from '../use-focus-when';
import { ConfidenceButtons, HintButton, Hints } from './answer-controls';
import card from './Card.module.css';
import { QuestionRun } from './QuestionRun';
import { SectionLink } from './SectionLink';
import type { QuestionController } from './use-question';

interface QuizPosition {
  /** Such as "Question 2 of 4". */
  readonly label: string;
  readonly nextLabel: string;
  /** Moves on, whether or not the question was answered. */
  readonly next: () => void;
}

/** Null for a question outside a quiz. */
export const QuizPositionContext = createContext<QuizPosition | null>(null);

export interface QuestionCardProps {
  question: Question;
  controller: QuestionController;
  /** A short instruction, such as "Put in order". */
  task?: string | undefined;
  /** The question text. Omit it if `children` already show the question, for example as a fieldset's legend. */
  prompt?: ReactNode;
  /** The answer controls. */
  children: ReactNode;
  /**
   * Shows the confidence buttons, which submit the answer. Omit it for questions that are answered by making
   * a run, such as `adversary` and `tune`.
   */
  asksConfidence?: boolean | undefined;
  /** Why the answer can't be submitted yet, or null. */
  validationError?: string | null | undefined;
  /** For questions that are answered by making a run: true once the learner has started one. */
  isStarted?: boolean | undefined;
  /** Extra buttons. */
  actions?: ReactNode;
  /** Renders the feedback. It must start with a heading that takes the given ref, to receive focus. */
  feedback: (headingRef: RefObject<HTMLHeadingElement | null>) => ReactNode;
  /** The variant to offer for playback after grading. */
  variant?: Variant | undefined;
  /**
   * A variant in which the learner's answer would be correct. `difference` completes the sentence "You’re
   * right if …".
   */
  alternative?: { readonly variant: Variant; readonly difference: string } | undefined;
}

export function QuestionCard({
  question,
  controller,
  task,
  prompt,
  children,
  asksConfidence = false,
  validationError = null,
  isStarted = false,
  actions,
  feedback,
  variant,
  alternative,
}: QuestionCardProps) {
  const [hasSubmitted, setHasSubmitted] = useState(false);
  const [isJustAnswered, setIsJustAnswered] = useState(false);
  const headingRef = useFocusWhen<HTMLHeadingElement>(controller.isRevealed && (isJustAnswered || isStarted));
  // The retry button disappears with the feedback, so move focus to the card.
  const cardRef = useFocusWhen<HTMLElement>(controller.state === 'retried' && isJustAnswered);
  const { isRevealed } = controller;
  const position = useContext(QuizPositionContext);

  function lock(confidence: Confidence): void {
    setHasSubmitted(true);
    if (validationError !== null) return;
    setIsJustAnswered(true);
    controller.lock(undefined, confidence);
  }

  function retry(): void {
    setHasSubmitted(false);
    setIsJustAnswered(true);
    controller.retry();
  }

  return (
    <article
      ref={cardRef}
      tabIndex={-1}
      className={card.card}
      aria-label={question.name}
      data-question={question.id}
      data-state={controller.state}
    >
      <p className={card.taskLabel}>{[position?.label, task].filter(Boolean).join(' · ')}</p>
      {prompt}
      {children}
      {!isRevealed && (
        <>
          <Hints hints={question.hints} shownCount={controller.hintsShown} />
          <p role="status" className={card.notice}>
            {hasSubmitted && validationError}
          </p>
          {asksConfidence && (
            <ConfidenceButtons legend="Say how sure you are. Then you see the answer." onSelect={lock} />
          )}
          <ButtonRow className={card.interactive}>
            {actions}
            <HintButton
              hints={question.hints}
              shownCount={controller.hintsShown}
              onShowNext={controller.showHint}
            />
            {position && <Button onClick={position.next}>Skip for now</Button>}
          </ButtonRow>
        </>
      )}
      <div className={card.feedback} aria-live="polite">
        {isRevealed && (
          <>
            {feedback(headingRef)}
            <SectionLink section={question.section} />
            {getPracticeNote(controller) && <p className={card.muted}>{getPracticeNote(controller)}</p>}
            {variant && (
              <QuestionRun
                variant={variant}
                autoPlay={isJustAnswered || isStarted}
                alternative={alternative}
              />
            )}
            <ButtonRow className={card.interactive}>
              {position && (
                <Button variant="primary" onClick={position.next}>
                  {position.nextLabel}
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

/** Returns a note if the answer counts as practice, because it was hinted or repeated. */
function getPracticeNote({ attempts }: QuestionController): string | null {
  const firstResult = getFirstAttemptResult(attempts);
  if (attempts.length > 1) return 'A further try counts as practice.';
  return firstResult === 'hinted' ? 'With a hint, this counts as practice.' : null;
}
