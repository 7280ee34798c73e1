/** The options of a prediction after the run has spoken: which one was chosen, and which one is right. */

import type { QuestionOf } from '#/course/verify/answer-key';
import { cx } from '#/ui';
import { useLesson } from '../page/LessonContext';
import card from '../parts/Card.module.css';
import styles from './Marked.module.css';

export function Marked({ question, chosen }: { question: QuestionOf<'predict'>; chosen: string }) {
  const { options } = useLesson().lab.key(question);
  return (
    <>
      <p className={card.question}>{question.question}</p>
      <ul className={styles.options}>
        {question.options.map(({ id, text }, i) => {
          const right = options[i]?.right === true;
          const yours = id === chosen;
          return (
            <li key={id} className={cx(styles.option, right && styles.good, yours && !right && styles.bad)}>
              <Sign right={right} yours={yours} />
              <span>{text}</span>
              <b>{right ? (yours ? 'Yours, and correct' : 'Correct') : yours && 'Your answer'}</b>
            </li>
          );
        })}
      </ul>
    </>
  );
}

function Sign({ right, yours }: { right: boolean; yours: boolean }) {
  return (
    <svg className={styles.sign} viewBox="0 0 20 20" aria-hidden="true" focusable="false">
      {right ? (
        <>
          <circle className={styles.body} cx="10" cy="10" r="9" />
          <path d="M5.8 10.4l2.9 2.9 5.5-6" />
        </>
      ) : yours ? (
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
