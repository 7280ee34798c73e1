/** Feedback on a prediction: the verdict, the explanation and the general rule. */

import type { RefObject } from 'react';
import { gradePredict, type QuestionOf } from '#/course/grading/answer-key';
import { useLesson } from '../page/LessonContext';
import styles from './Card.module.css';
import { Explanation } from './Explanation';

export interface PredictFeedbackProps {
  question: QuestionOf<'predict'>;
  chosenId: string;
  headingRef?: RefObject<HTMLHeadingElement | null>;
}

export function PredictFeedback({ question, chosenId, headingRef }: PredictFeedbackProps) {
  const { simulator } = useLesson();
  const { isCorrect } = gradePredict(simulator.getAnswerKey(question), chosenId);
  const option = question.options.find((candidate) => candidate.id === chosenId);
  if (!option) return null;
  const { counterfactual } = option;
  return (
    <>
      <h3 ref={headingRef} tabIndex={-1} className={styles.heading}>
        {isCorrect ? 'Right.' : 'Not quite.'}
      </h3>
      {!isCorrect && (
        <p>
          The right answer:{' '}
          <b>
            {
              question.options.find(({ id }) => gradePredict(simulator.getAnswerKey(question), id).isCorrect)
                ?.text
            }
          </b>
        </p>
      )}
      <Explanation answer={isCorrect ? { because: option.because } : option} />
      {!isCorrect && counterfactual && 'none' in counterfactual && <p>{counterfactual.none}</p>}
      {question.reason !== option.because && <p>{question.reason}</p>}
    </>
  );
}
