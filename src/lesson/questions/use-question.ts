/** One question in a component: its machine, the verdict of the run, and what is kept of every try. */

import { useMachine } from '@xstate/react';
import { useEffect } from 'react';
import type { Question } from '#/course/schema/quiz';
import { useLesson } from '../page/LessonContext';
import { useLessonProgress } from '../progress/use-progress';
import type { Answer, Attempt, Confidence } from './answer';
import { isRight } from './judge';
import { questionMachine } from './question-machine';

export type QuestionState = 'unanswered' | 'hinted' | 'locked' | 'right' | 'wrong' | 'retried';

export interface Asked {
  readonly state: QuestionState;
  readonly answer: Answer | null;
  readonly hints: number;
  readonly attempts: readonly Attempt[];
  /** Whether the run has spoken. */
  readonly revealed: boolean;
  choose(answer: Answer): void;
  hint(): void;
  /** Locks the answer that is chosen, or the one given, and lets the run speak. How sure one is is kept with it. */
  lock(answer?: Answer, confidence?: Confidence): void;
  retry(): void;
}

/** Whether this answers the question as it is now: lessons are rewritten, and what people have answered is kept. */
function isTo(question: Question, { answer }: Attempt): boolean {
  if (answer.kind !== question.kind) return false;
  return (
    question.kind !== 'predict' ||
    question.options.some(({ id }) => answer.kind === 'predict' && id === answer.option)
  );
}

/** `right`: who says whether an answer is, where that is not the key of the lesson's runs. */
export function useQuestion(question: Question, right?: (answer: Answer) => boolean): Asked {
  const { lab, slug, data, did, keptLesson } = useLesson();
  const [at, send, actor] = useMachine(questionMachine);
  const kept = useLessonProgress(slug).answers[question.id];

  useEffect(() => {
    const attempts = kept?.filter((attempt) => isTo(question, attempt)) ?? [];
    if (attempts.length > 0) send({ type: 'RESTORE', attempts });
  }, [kept, question, send]);

  function lock(given?: Answer, confidence?: Confidence): void {
    if (given) send({ type: 'CHOOSE', answer: given });
    send({ type: 'LOCK' });
    const { value, context } = actor.getSnapshot();
    if (value !== 'locked' || context.answer === null) return;
    const says = right ? right(context.answer) : isRight(lab, question, context.answer);
    send({ type: 'REVEAL', right: says });
    const made = actor.getSnapshot().context.attempts.at(-1);
    if (!made) return;
    const attempt: Attempt = confidence ? { ...made, confidence } : made;
    const { answers } = keptLesson();
    const all = data.quiz.every(({ id }) => id === question.id || (answers[id]?.length ?? 0) > 0);
    // Only this try is added: another tab may have kept others meanwhile.
    did({ type: all ? 'LAST_ANSWER' : 'ANSWER' }, (lesson) => ({
      ...lesson,
      answers: { ...lesson.answers, [question.id]: [...(lesson.answers[question.id] ?? []), attempt] },
    }));
  }

  return {
    state: at.value,
    ...at.context,
    revealed: at.value === 'right' || at.value === 'wrong',
    choose: (answer) => send({ type: 'CHOOSE', answer }),
    hint: () => send({ type: 'HINT' }),
    lock,
    retry: () => send({ type: 'RETRY' }),
  };
}
