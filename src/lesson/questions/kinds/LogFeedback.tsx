/** After logs have been filled in: row by row what is right, what became of what was written, and where it would be right. */

import type { RefObject } from 'react';
import type { QuestionOf } from '#/course/verify/answer-key';
import type { LogRowGrade } from '#/course/verify/kinds/fill-log';
import card from '../../parts/Card.module.css';
import { Because } from '../Because';
import styles from './kinds.module.css';
import { cellWords } from './log-words';

interface LogFeedbackProps {
  heading: RefObject<HTMLHeadingElement | null>;
  question: QuestionOf<'fill-log'>;
  grades: readonly LogRowGrade[];
  name: (node: string) => string;
}

export function LogFeedback({ heading, question, grades, name }: LogFeedbackProps) {
  const decoys = [...new Set(grades.map(({ decoy }) => decoy))].flatMap((at) => question.decoys[at] ?? []);
  return (
    <>
      <h3 ref={heading} tabIndex={-1} className={card.heading}>
        {grades.every(({ right }) => right) ? 'That is what the logs say' : 'The logs say otherwise'}
      </h3>
      <ul className={styles.verdicts}>
        {grades.map(({ node, right, wrong }) => (
          <li key={node}>
            <b>{name(node)}:</b> {right ? 'right.' : wrong.map((cell) => cellWords(cell, name)).join(' ')}
          </li>
        ))}
      </ul>
      {decoys.map(({ because, elsewhere, misconception }) => (
        <div key={because} className={styles.history}>
          <Because of={{ because, misconception }} />
          <p className={card.said}>
            {'none' in elsewhere
              ? `No change would make your answer right: ${elsewhere.none}`
              : `Your answer would be right if one thing were different: ${elsewhere.differs}.`}
          </p>
        </div>
      ))}
      <p>{question.reason}</p>
    </>
  );
}
