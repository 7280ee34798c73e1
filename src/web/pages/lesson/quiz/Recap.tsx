/** A lesson's ending: whether it is finished, its takeaways, the bug beside its fix, and the next lesson. */

import { createContext, type ReactNode, useContext } from 'react';
import { flushSync } from 'react-dom';
import { formatCount } from '#/engine/text';
import { getRemainingActivities, restartQuiz } from '#/web/progress/progress';
import { useLessonProgress } from '#/web/progress/use-progress';
import { attachUnits, CheckIcon } from '#/web/ui';
import { useLesson } from '../LessonContext';
import styles from './Recap.module.css';
import { isLeftToDo, type QuizStep, useQuizSteps } from './use-quiz-steps';

/** Search and the lessons link to it. */
export const RECAP_ID = 'what-to-remember';

export const RecapContext = createContext<{ takeaways: readonly string[]; nextLesson: ReactNode }>({
  takeaways: [],
  nextLesson: null,
});

function LessonStatus({ steps }: { steps: readonly QuizStep[] }) {
  const { slug, taskRunner, introPlayer, quizRef } = useLesson();
  const progress = useLessonProgress(slug);
  const leftCount = steps.filter(isLeftToDo).length;
  if (progress.isDone) {
    return (
      <p className={styles.finished}>
        <CheckIcon size={32} />
        <span>You have finished this lesson.</span>
      </p>
    );
  }

  function playStory(): void {
    flushSync(() => {
      taskRunner.start(0);
      introPlayer.play();
    });
    const intro = document.getElementById('the-intro');
    intro?.scrollIntoView();
    intro?.querySelector<HTMLElement>('[data-control=Play]')?.focus({ preventScroll: true });
  }

  return (
    <p className={styles.line}>
      <span>To finish:</span>
      {getRemainingActivities(progress, true).length > 0 && (
        <button type="button" onClick={playStory}>
          {progress.isStoryFinished && !progress.prediction ? 'Make a prediction' : 'Play the story'}
        </button>
      )}
      {leftCount > 0 && (
        <button type="button" onClick={() => quizRef.current?.goTo(steps.findIndex(isLeftToDo))}>
          {`Do ${formatCount(leftCount, 'quiz step')}`}
        </button>
      )}
    </p>
  );
}

function MorePractice({ steps }: { steps: readonly QuizStep[] }) {
  const { updateProgress, quizRef } = useLesson();
  const revisitCount = steps.filter(({ mark }) => mark === 'revisit').length;
  const isExtra = ({ isOptional, mark }: QuizStep) => isOptional && mark === 'open';
  const goToFirst = (matches: (step: QuizStep) => boolean) => quizRef.current?.goTo(steps.findIndex(matches));

  function restart(): void {
    updateProgress(restartQuiz);
    goToFirst(({ kind }) => kind === 'question');
  }

  return (
    <p className={styles.line} data-part="more-practice">
      {revisitCount > 0 && (
        <button type="button" onClick={() => goToFirst(({ mark }) => mark === 'revisit')}>
          {`${formatCount(revisitCount, 'step')} to revisit another day`}
        </button>
      )}
      {steps.some(({ kind, isPlayed }) => kind === 'question' && isPlayed) && (
        <button type="button" onClick={restart}>
          Restart the questions
        </button>
      )}
      {steps.some(isExtra) && (
        <button type="button" onClick={() => goToFirst(isExtra)}>
          Play an extra puzzle
        </button>
      )}
    </p>
  );
}

export function Recap({ children }: { children: ReactNode }) {
  const { takeaways, nextLesson } = useContext(RecapContext);
  const { slug, data } = useLesson();
  const steps = useQuizSteps(slug, data.quiz);
  return (
    <section
      id={RECAP_ID}
      tabIndex={-1}
      aria-label="Recap"
      className={styles.recap}
      data-part="recap"
      data-wide=""
    >
      <div className={styles.header}>
        <h2>What to remember</h2>
        <LessonStatus steps={steps} />
      </div>
      <ol className={styles.takeaways}>
        {takeaways.map((line) => (
          <li key={line}>{attachUnits(line)}</li>
        ))}
      </ol>
      <div className={styles.fix}>{children}</div>
      <div className={styles.next}>
        {nextLesson}
        <MorePractice steps={steps} />
      </div>
    </section>
  );
}
