/**
 * What comes after a prediction: right or not, then why, then the rule. The run plays beside it; where the answer would be
 * right in another run, that one is a press away.
 */

import type { RefObject } from 'react';
import { gradePredict, type QuestionOf } from '#/course/verify/answer-key';
import { useLesson } from '../page/LessonContext';
import styles from '../parts/Card.module.css';
import { Because } from './Because';

export interface FeedbackProps {
  question: QuestionOf<'predict'>;
  /** The id of the option that was chosen. */
  chosen: string;
  heading?: RefObject<HTMLHeadingElement | null>;
}

export function Feedback({ question, chosen, heading }: FeedbackProps) {
  const { lab } = useLesson();
  const { right } = gradePredict(lab.key(question), chosen);
  const option = question.options.find((each) => each.id === chosen);
  if (!option) return null;
  const { elsewhere } = option;
  return (
    <>
      <h3 ref={heading} tabIndex={-1} className={styles.heading}>
        {right ? 'Right.' : 'Not quite.'}
      </h3>
      {!right && (
        <p>
          The right answer:{' '}
          <b>{question.options.find(({ id }) => gradePredict(lab.key(question), id).right)?.text}</b>
        </p>
      )}
      <Because of={right ? { because: option.because } : option} />
      {!right && elsewhere && 'none' in elsewhere && <p>{elsewhere.none}</p>}
      {question.reason !== option.because && <p>{question.reason}</p>}
    </>
  );
}
