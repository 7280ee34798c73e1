/**
 * Asks which variants are consistent with what one node observed. Marking several means that the node cannot
 * tell them apart.
 */

import { gradeDiagnose, type QuestionOf } from '#/course/grading/answer-key';
import { Checkbox } from '#/ui';
import { useLesson } from '../../page/LessonContext';
import card from '../Card.module.css';
import { QuestionCard } from '../QuestionCard';
import { useQuestion } from '../use-question';
import styles from './Diagnose.module.css';

const emptyAnswer = { variants: [] as string[], isAmbiguous: false };

export function Diagnose({ question }: { question: QuestionOf<'diagnose'> }) {
  const { simulator } = useLesson();
  const controller = useQuestion(question);
  const { variants: variantIds, isAmbiguous } =
    controller.answer?.kind === 'diagnose' ? controller.answer : emptyAnswer;

  function toggle(id: string, isChecked: boolean): void {
    const others = variantIds.filter((variant) => variant !== id);
    const marked = isChecked ? [...others, id] : others;
    controller.choose({ kind: 'diagnose', variants: marked, isAmbiguous: marked.length > 1 });
  }

  return (
    <QuestionCard
      question={question}
      controller={controller}
      task="Mark all that fit"
      asksConfidence
      validationError={variantIds.length === 0 ? 'Mark at least one answer.' : null}
      variant={question.variant}
      feedback={(headingRef) => {
        const answerKey = simulator.getAnswerKey(question);
        const grade = gradeDiagnose(answerKey, { variants: variantIds, isAmbiguous });
        return (
          <>
            <h3 ref={headingRef} tabIndex={-1} className={card.heading}>
              {grade.isCorrect ? 'These, and no rule tells them apart' : 'The runs say otherwise'}
            </h3>
            <ul className={styles.feedbackList}>
              {question.candidates.map(({ id, text, because: explanation }) => {
                const isConsistent = answerKey.candidates.find((variant) => variant.id === id)?.isConsistent;
                const isMissed = grade.missed.includes(id);
                const isWronglyMarked = grade.extra.includes(id);
                return (
                  <li key={id}>
                    <b>{text}</b> {isConsistent ? 'It fits.' : 'It doesn’t fit.'} {explanation}
                    {isMissed && ' You left it out.'}
                    {isWronglyMarked && ' You marked it.'}
                  </li>
                );
              })}
            </ul>
            {isAmbiguous !== answerKey.isAmbiguous && (
              <p>
                {answerKey.isAmbiguous
                  ? 'More than one fits, so you can’t know from here which it is.'
                  : 'Only one fits, so you can know from here which it is.'}
              </p>
            )}
            <p>{question.reason}</p>
          </>
        );
      }}
    >
      <fieldset className={styles.group} disabled={controller.isRevealed}>
        <legend className={card.question}>{question.question}</legend>
        {question.candidates.map(({ id, text }) => (
          <Checkbox
            key={id}
            label={text}
            checked={variantIds.includes(id)}
            onChange={(isChecked) => toggle(id, isChecked)}
          />
        ))}
      </fieldset>
    </QuestionCard>
  );
}
