/** Recall: a few questions, one at a time, whose key is the simulation. No points; a right answer gets its reason as well. */

import { useEffect, useMemo, useState } from 'react';
import type { Question } from '#/course/schema/quiz';
import { cx } from '#/ui';
import { useLesson } from '../page/LessonContext';
import { useTurn } from '../page/use-turn';
import { createPlayer } from '../players/use-player';
import { useLessonProgress } from '../progress/use-progress';
import { LateQuestion } from '../questions/LateQuestion';
import { Order } from '../questions/Order';
import { Predict } from '../questions/Predict';
import { QuizPlace } from '../questions/quiz-place';
import styles from './Quiz.module.css';
import { useFocusWhen } from './use-focus';

export function Quiz() {
  const { data, slug } = useLesson();
  const answers = useLessonProgress(slug).answers;
  const [chosen, choose] = useState<number | null>(null);
  // Where somebody comes back, the first that is open. Once it is touched it stays: its answer has to be read.
  const [touched, touch] = useState<number | null>(null);
  const first = Math.max(
    0,
    data.quiz.findIndex(({ id }) => !answers[id]?.length),
  );
  const at = chosen ?? touched ?? first;
  const here = useFocusWhen<HTMLLIElement>(chosen);
  const ref = useFreshRun(chosen);
  return (
    <ol ref={ref} data-part="quiz" className={styles.list} onFocus={() => touch(at)}>
      {data.quiz.map((question, i) => {
        const next = i + 1 < data.quiz.length ? () => choose(i + 1) : null;
        return (
          <li
            key={question.id}
            ref={i === at ? here : undefined}
            tabIndex={-1}
            className={cx(styles.question, i !== at && styles.later)}
          >
            <QuizPlace value={{ place: `Question ${i + 1} of ${data.quiz.length}`, next }}>
              <Asked question={question} />
            </QuizPlace>
          </li>
        );
      })}
    </ol>
  );
}

/** With each next question the figure starts again: the run of the last one would contradict it. */
function useFreshRun(question: number | null) {
  const { scenario, module } = useLesson().lab;
  const turn = useMemo(
    () => (question === null ? null : { player: createPlayer({ scenario, module, opening: { atUs: 0 } }) }),
    [question, scenario, module],
  );
  const { ref, show } = useTurn<HTMLOListElement>(turn);
  useEffect(() => {
    if (!turn) return;
    show();
    return () => turn.player.pause();
  }, [turn, show]);
  return ref;
}

/** One question, by its kind. */
export function Asked({ question }: { question: Question }) {
  const { kinds } = useLesson();
  switch (question.kind) {
    case 'predict':
      return <Predict question={question} />;
    case 'order':
      return <Order question={question} />;
    default: {
      const kind = kinds[question.kind];
      if (!kind) throw new Error(`Questions of kind ${question.kind} were not loaded: see prepareLesson.`);
      return <LateQuestion question={question} kind={kind} />;
    }
  }
}
