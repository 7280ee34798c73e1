/** A multiple-choice question about the outcome of a run. */

import { gradePredict, type QuestionOf } from '#/course/grading/answer-key';
import { cx, RadioGroup } from '#/ui';
import { useLesson } from '../page/LessonContext';
import card from './Card.module.css';
import styles from './Predict.module.css';
import { PredictFeedback } from './PredictFeedback';
import { QuestionFrame } from './QuestionFrame';
import { useQuestion } from './use-question';

/** Lists the options after grading, marking the chosen one and the correct one. */
function GradedOptions({ question, chosen }: { question: QuestionOf<'predict'>; chosen: string }) {
  const { options } = useLesson().simulator.getAnswerKey(question);
  return (
    <>
      <p className={card.question}>{question.question}</p>
      <ul className={styles.options}>
        {question.options.map(({ id, text }, i) => {
          const isCorrect = options[i]?.isCorrect === true;
          const isChosen = id === chosen;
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
          <circle className={styles.body} cx="10" cy="10" r="9" />
          <path d="M5.8 10.4l2.9 2.9 5.5-6" />
        </>
      ) : isChosen ? (
        <>
          <path className={styles.body} d="M10 0L20 10L10 20L0 10z" />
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
  const chosen = controller.answer?.kind === 'predict' ? controller.answer.option : null;
  const option = question.options.find(({ id }) => id === chosen);
  const isCorrect =
    controller.isRevealed &&
    chosen !== null &&
    gradePredict(simulator.getAnswerKey(question), chosen).isCorrect;
  const counterfactual = option?.counterfactual;
  const alternative =
    !isCorrect && counterfactual && 'variant' in counterfactual
      ? { variant: counterfactual.variant, difference: counterfactual.difference }
      : undefined;
  return (
    <QuestionFrame
      question={question}
      controller={controller}
      asksConfidence
      validationError={chosen === null ? 'Choose what you think will happen.' : null}
      variant={question.variant}
      alternative={alternative}
      feedback={(heading) =>
        chosen !== null && <PredictFeedback question={question} chosen={chosen} heading={heading} />
      }
    >
      {controller.isRevealed && chosen !== null ? (
        <GradedOptions question={question} chosen={chosen} />
      ) : (
        <RadioGroup
          legend={question.question}
          value={chosen}
          options={question.options.map(({ id, text }) => ({ value: id, label: text }))}
          onChange={(next) => controller.choose({ kind: 'predict', option: next })}
        />
      )}
    </QuestionFrame>
  );
}
