/** Asks the learner to order events. Any order consistent with happens-before is correct. */

import { useId, useState } from 'react';
import { gradeOrderAnswer, type QuestionOf } from '#/course/grading/answer-key';
import { ChevronRightIcon, IconButton } from '#/ui';
import { useLesson } from '../page/LessonContext';
import card from './Card.module.css';
import { shuffleEvents } from './grading';
import styles from './Order.module.css';
import { QuestionCard } from './QuestionCard';
import { useQuestion } from './use-question';

const UpIcon = () => <ChevronRightIcon className={styles.up} />;
const DownIcon = () => <ChevronRightIcon className={styles.down} />;

export function Order({ question }: { question: QuestionOf<'order'> }) {
  const { simulator } = useLesson();
  const controller = useQuestion(question);
  const id = useId();
  const [announcement, setAnnouncement] = useState('');
  const [initialOrder] = useState(() => shuffleEvents(simulator, question));
  const order = controller.answer?.kind === 'order' ? controller.answer.events : initialOrder;
  const getEventText = (event: string) =>
    question.events.find((candidate) => candidate.id === event)?.text ?? event;

  function move(from: number, direction: 1 | -1): void {
    const to = from + direction;
    if (to < 0 || to >= order.length) return;
    const events = [...order];
    const [event = ''] = events.splice(from, 1);
    events.splice(to, 0, event);
    controller.choose({ kind: 'order', events });
    setAnnouncement(`${getEventText(event)} Now place ${to + 1} of ${events.length}.`);
  }

  return (
    <QuestionCard
      question={question}
      controller={controller}
      task="Put in order"
      prompt={
        <p id={id} className={card.question}>
          {question.question}
        </p>
      }
      asksConfidence
      validationError={
        controller.answer === null ? 'Move at least one event; the order shown cannot have happened.' : null
      }
      variant={question.variant}
      feedback={(headingRef) => {
        const grade = gradeOrderAnswer(simulator.getAnswerKey(question), order);
        return (
          <>
            <h3 ref={headingRef} tabIndex={-1} className={card.heading}>
              {grade.isCorrect ? 'It could have happened so' : 'It cannot have happened so'}
            </h3>
            {!grade.isCorrect && 'first' in grade && (
              <p>
                You put “{getEventText(grade.second)}” before “{getEventText(grade.first)}” In every order of
                this run the second comes first: it is among the causes of the other.
              </p>
            )}
            <p>{question.reason}</p>
          </>
        );
      }}
    >
      <ol className={styles.list} aria-labelledby={id}>
        {order.map((event, i) => (
          <li key={event} className={styles.event}>
            <span className={styles.position}>{i + 1}</span>
            <span>{getEventText(event)}</span>
            {!controller.isRevealed && (
              <span className={styles.moveButtons}>
                <IconButton
                  label={`Earlier: ${getEventText(event)}`}
                  icon={<UpIcon />}
                  unavailable={i === 0}
                  onClick={() => move(i, -1)}
                />
                <IconButton
                  label={`Later: ${getEventText(event)}`}
                  icon={<DownIcon />}
                  unavailable={i === order.length - 1}
                  onClick={() => move(i, 1)}
                />
              </span>
            )}
          </li>
        ))}
      </ol>
      <p role="status" className="visually-hidden">
        {announcement}
      </p>
    </QuestionCard>
  );
}
