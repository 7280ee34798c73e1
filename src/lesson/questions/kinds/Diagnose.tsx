/** Which of these worlds could it have been, as far as one node can tell? Who marks several says that it can't know which. */

import { gradeDiagnose, type QuestionOf } from '#/course/verify/answer-key';
import { Checkbox } from '#/ui';
import { useLesson } from '../../page/LessonContext';
import card from '../../parts/Card.module.css';
import { QuestionFrame } from '../QuestionFrame';
import { useQuestion } from '../use-question';
import styles from './Diagnose.module.css';

const nothingMarked = { worlds: [] as string[], unknowable: false };

export function Diagnose({ question }: { question: QuestionOf<'diagnose'> }) {
  const { lab } = useLesson();
  const asked = useQuestion(question);
  const { worlds, unknowable } = asked.answer?.kind === 'diagnose' ? asked.answer : nothingMarked;

  function mark(id: string, on: boolean): void {
    const others = worlds.filter((world) => world !== id);
    const marked = on ? [...others, id] : others;
    asked.choose({ kind: 'diagnose', worlds: marked, unknowable: marked.length > 1 });
  }

  return (
    <QuestionFrame
      question={question}
      asked={asked}
      task="Mark all that fit"
      locks
      missing={worlds.length === 0 ? 'Mark at least one answer.' : null}
      world={question.variant}
      feedback={(heading) => {
        const key = lab.key(question);
        const grade = gradeDiagnose(key, { worlds, unknowable });
        return (
          <>
            <h3 ref={heading} tabIndex={-1} className={card.heading}>
              {grade.right ? 'These, and no rule tells them apart' : 'The runs say otherwise'}
            </h3>
            <ul className={styles.verdicts}>
              {question.worlds.map(({ id, text, because }) => {
                const fits = key.worlds.find((world) => world.id === id)?.fits;
                const missed = grade.missed.includes(id);
                const wrong = grade.wrong.includes(id);
                return (
                  <li key={id}>
                    <b>{text}</b> {fits ? 'It fits.' : 'It doesn’t fit.'} {because}
                    {missed && ' You left it out.'}
                    {wrong && ' You marked it.'}
                  </li>
                );
              })}
            </ul>
            {unknowable !== key.unknowable && (
              <p>
                {key.unknowable
                  ? 'More than one fits, so you can’t know from here which it is.'
                  : 'Only one fits, so you can know from here which it is.'}
              </p>
            )}
            <p>{question.reason}</p>
          </>
        );
      }}
    >
      <fieldset className={styles.group} disabled={asked.revealed}>
        <legend className={card.question}>{question.question}</legend>
        {question.worlds.map(({ id, text }) => (
          <Checkbox key={id} label={text} checked={worlds.includes(id)} onChange={(on) => mark(id, on)} />
        ))}
      </fieldset>
    </QuestionFrame>
  );
}
