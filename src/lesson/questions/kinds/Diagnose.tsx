/**
 * Asks which variants are consistent with what one node observed. Marking several means that the node cannot
 * tell them apart.
 */

import { gradeDiagnose, type QuestionOf } from '#/course/grading/answer-key';
import { Checkbox } from '#/ui';
import { useLesson } from '../../page/LessonContext';
import card from '../Card.module.css';
import { QuestionFrame } from '../QuestionFrame';
import { useQuestion } from '../use-question';
import styles from './Diagnose.module.css';

const emptyAnswer = { worlds: [] as string[], unknowable: false };

export function Diagnose({ question }: { question: QuestionOf<'diagnose'> }) {
  const { simulator } = useLesson();
  const controller = useQuestion(question);
  const { worlds: variantIds, unknowable } =
    controller.answer?.kind === 'diagnose' ? controller.answer : emptyAnswer;

  function toggle(id: string, isChecked: boolean): void {
    const others = variantIds.filter((variant) => variant !== id);
    const marked = isChecked ? [...others, id] : others;
    controller.choose({ kind: 'diagnose', worlds: marked, unknowable: marked.length > 1 });
  }

  return (
    <QuestionFrame
      question={question}
      controller={controller}
      task="Mark all that fit"
      asksConfidence
      validationError={variantIds.length === 0 ? 'Mark at least one answer.' : null}
      variant={question.variant}
      feedback={(heading) => {
        const key = simulator.getAnswerKey(question);
        const grade = gradeDiagnose(key, { worlds: variantIds, unknowable });
        return (
          <>
            <h3 ref={heading} tabIndex={-1} className={card.heading}>
              {grade.isCorrect ? 'These, and no rule tells them apart' : 'The runs say otherwise'}
            </h3>
            <ul className={styles.verdicts}>
              {question.candidates.map(({ id, text, because: explanation }) => {
                const isConsistent = key.candidates.find((variant) => variant.id === id)?.isConsistent;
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
            {unknowable !== key.isAmbiguous && (
              <p>
                {key.isAmbiguous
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
    </QuestionFrame>
  );
}
