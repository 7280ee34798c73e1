/** A multiple-choice question outside its lesson. It has no hints, figure or retry, and stores nothing. */

import { type ReactNode, useState } from 'react';
import { type ChoiceQuestion, getChoices, gradeChoices } from '#/course/grading/choices';
import type { Confidence } from '#/web/progress/answer';
import { useFocusWhen } from '../use-focus-when';
import { ConfidenceButtons } from './answer-controls';
import card from './Card.module.css';
import { ChoiceInput, GradedChoices } from './choice-lists';
import { ExhibitView } from '#/web/question/ExhibitView';
import { InlineCode } from '#/web/question/InlineCode';
import { Verdict } from './Verdict';

interface PracticeCardProps {
  question: ChoiceQuestion;
  /** The lesson's opening situation, which predict and diagnose questions build on. */
  setting: string;
  shuffleScope: string;
  /** The submitted options, or undefined before the answer. */
  submittedIds: readonly string[] | undefined;
  onSubmit: (selectedIds: readonly string[], confidence: Confidence) => void;
  /** Shown below the feedback. */
  children: ReactNode;
}

export function PracticeCard({
  question,
  setting,
  shuffleScope,
  submittedIds,
  onSubmit,
  children,
}: PracticeCardProps) {
  const [selectedIds, setSelectedIds] = useState<readonly string[]>([]);
  const [hasSubmitted, setHasSubmitted] = useState(false);
  const headingRef = useFocusWhen<HTMLHeadingElement>(submittedIds !== undefined);

  function submit(confidence: Confidence): void {
    setHasSubmitted(true);
    if (selectedIds.length > 0) onSubmit(selectedIds, confidence);
  }

  return (
    <article className={card.card} aria-label={question.name} data-question={question.id}>
      <p className={card.taskLabel}>
        {getChoices(question).isMultiple ? 'Select all that apply' : 'Choose one answer'}
      </p>
      {question.kind === 'transfer' ? (
        <ExhibitView exhibit={question.exhibit} />
      ) : (
        <p className={card.hint}>
          <b>How the lesson starts:</b> {setting}
        </p>
      )}
      {submittedIds ? (
        <>
          <p className={card.question}>
            <InlineCode text={question.question} />
          </p>
          <div className={card.feedback}>
            <Verdict isCorrect={gradeChoices(question, submittedIds)} headingRef={headingRef} />
            <GradedChoices
              question={question}
              shuffleScope={shuffleScope}
              selectedIds={submittedIds}
              explainsAll
            />
            <p>
              <InlineCode text={question.reason} />
            </p>
            {children}
          </div>
        </>
      ) : (
        <>
          <ChoiceInput
            question={question}
            shuffleScope={shuffleScope}
            selectedIds={selectedIds}
            onChange={setSelectedIds}
          />
          <p role="status" className={card.notice}>
            {hasSubmitted && selectedIds.length === 0 && 'Choose an answer first.'}
          </p>
          <ConfidenceButtons legend="Say how sure you are. Then you see the answer." onSelect={submit} />
        </>
      )}
    </article>
  );
}
