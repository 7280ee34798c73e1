/** A multiple-choice question about the outcome of a run. */

import { gradePredict, type QuestionOf } from '#/course/grading/answer-key';
import { cx, RadioGroup } from '#/ui';
import { useLesson } from '../page/LessonContext';
import card from './Card.module.css';
import styles from './Predict.module.css';
import { PredictFeedback } from './PredictFeedback';
import { QuestionCard } from './QuestionCard';
import { useQuestion } from './use-question';

/** Lists the options after grading, marking the chosen one and the correct one. */
function GradedOptions({ question, chosenId }: { question: QuestionOf<'predict'>; chosenId: string }) {
  const { options } = useLesson().simulator.getAnswerKey(question);
  return (
    <>
      <p className={card.question}>{question.question}</p>
      <ul className={styles.options}>
        {question.options.map(({ id, text }, i) => {
          const isCorrect = options[i]?.isCorrect === true;
          const isChosen = id === chosenId;
          return (
            <li
              key={id}
              className={cx(
                styles.option,
                isCorrect && styles.correct,
                isChosen && !isCorrect && styles.incorrect,
              )}
            >
              <OptionIcon isCorrect={isCorrect} isChosen={isChosen} />
              <span>{text}</span>
              <b>{isCorrect ? (isChosen ? 'Yours, and correct' : 'Correct') : isChosen && 'Your answer'}</b>
            </li>
          );
        })}
      </ul>
    </>
  );
}

function OptionIcon({ isCorrect, isChosen }: { isCorrect: boolean; isChosen: boolean }) {
  return (
    <svg className={styles.icon} viewBox="0 0 20 20" aria-hidden="true" focusable="false">
      {isCorrect ? (
        <>
          <circle className={styles.iconFill} cx="10" cy="10" r="9" />
          <path d="M5.8 10.4l2.9 2.9 5.5-6" />
        </>
      ) : isChosen ? (
        <>
          <path className={styles.iconFill} d="M10 0L20 10L10 20L0 10z" />
          <path d="M7 7l6 6M13 7l-6 6" />
        </>
      ) : (
        <circle className={styles.ring} cx="10" cy="10" r="8.5" />
      )}
    </svg>
  );
}

export function Predict({ question }: { question: QuestionOf<'predict'> }) {
  const { simulator } = useLesson();
  const controller = useQuestion(question);
  const chosenId = controller.answer?.kind === 'predict' ? controller.answer.option : null;
  const option = question.options.find(({ id }) => id === chosenId);
  const isCorrect =
    controller.isRevealed &&
    chosenId !== null &&
    gradePredict(simulator.getAnswerKey(question), chosenId).isCorrect;
  const counterfactual = option?.counterfactual;
  const alternative =
    !isCorrect && counterfactual && 'variant' in counterfactual
      ? { variant: counterfactual.variant, difference: counterfactual.difference }
      : undefined;
  return (
    <QuestionCard
      question={question}
      controller={controller}
      asksConfidence
      validationError={chosenId === null ? 'Choose what you think will happen.' : null}
      variant={question.variant}
      alternative={alternative}
      feedback={(headingRef) =>
        chosenId !== null && (
          <PredictFeedback question={question} chosenId={chosenId} headingRef={headingRef} />
        )
      }
    >
      {controller.isRevealed && chosenId !== null ? (
        <GradedOptions question={question} chosenId={chosenId} />
      ) : (
        <RadioGroup
          legend={question.question}
          value={chosenId}
          options={question.options.map(({ id, text }) => ({ value: id, label: text }))}
          onChange={(next) => controller.choose({ kind: 'predict', option: next })}
        />
      )}
    </QuestionCard>
  );
}
