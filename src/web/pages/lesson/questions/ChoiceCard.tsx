/** The card of a question whose feedback explains every option. */

import type { QuestionOf } from '#/course/grading/answer-key';
import { getChoices } from '#/course/grading/choices';
import { useLesson } from '../LessonContext';
import card from './Card.module.css';
import { ChoiceInput, GradedChoices } from './choice-lists';
import { ExhibitView } from '#/web/question/ExhibitView';
import { getSelectedIds } from './grading';
import { InlineCode } from '#/web/question/InlineCode';
import { QuestionCard } from './QuestionCard';
import { useQuestion } from './use-question';
import { Verdict } from './Verdict';

export function ChoiceCard({ question }: { question: QuestionOf<'transfer' | 'diagnose'> }) {
  const { slug } = useLesson();
  const controller = useQuestion(question);
  const selectedIds = (controller.answer && getSelectedIds(controller.answer)) ?? [];
  const { isMultiple } = getChoices(question);
  const isTransfer = question.kind === 'transfer';
  const choose = (ids: readonly string[]) =>
    controller.choose(isTransfer ? { kind: 'transfer', options: ids } : { kind: 'diagnose', variants: ids });
  return (
    <QuestionCard
      question={question}
      controller={controller}
      task={isMultiple ? 'Select all that apply' : 'Choose one answer'}
      prompt={isTransfer && <ExhibitView exhibit={question.exhibit} />}
      asksConfidence
      validationError={selectedIds.length === 0 ? 'Choose an answer first.' : null}
      variant={isTransfer ? undefined : question.variant}
      feedback={(headingRef) => (
        <>
          <Verdict isCorrect={controller.state === 'right'} headingRef={headingRef} />
          <GradedChoices question={question} shuffleScope={slug} selectedIds={selectedIds} explainsAll />
          <p>
            <InlineCode text={question.reason} />
          </p>
        </>
      )}
    >
      {controller.isRevealed ? (
        <p className={card.question}>
          <InlineCode text={question.question} />
        </p>
      ) : (
        <ChoiceInput question={question} shuffleScope={slug} selectedIds={selectedIds} onChange={choose} />
      )}
    </QuestionCard>
  );
}
