/** The quiz's last step: the takeaways, what to revisit, what is left to do, the next lesson, and optional extras. */

import { createContext, type ReactNode, useContext } from 'react';
import { flushSync } from 'react-dom';
import { getHeadingId } from '#/course/heading-id';
import { formatCount } from '#/engine/text';
import { MarkIcon } from '#/web/progress/MarkIcon';
import { getRemainingActivities, restartQuiz } from '#/web/progress/progress';
import { useLessonProgress } from '#/web/progress/use-progress';
import { Button, CheckIcon, ResetIcon } from '#/web/ui';
import { useLesson } from '../LessonContext';
import styles from './Quiz.module.css';
import { isLeftToDo, type QuizStep } from './use-quiz-steps';

export const RecapContext = createContext<{ takeaways: readonly string[]; nextLesson: ReactNode }>({
  takeaways: [],
  nextLesson: null,
});

export interface SectionLink {
  readonly id: string;
  readonly heading: ReactNode;
}

/** The sections after the quiz. */
export const OptionalSectionsContext = createContext<readonly SectionLink[]>([]);

interface RecapProps {
  steps: readonly QuizStep[];
  onSelect: (index: number) => void;
}

function LessonStatus({ steps, onSelect }: RecapProps) {
  const { slug, taskRunner, introPlayer } = useLesson();
  const progress = useLessonProgress(slug);
  const leftCount = steps.filter(isLeftToDo).length;
  if (progress.isDone) {
    return (
      <p className={styles.finished}>
        <CheckIcon size={18} />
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
  const showStepLeft = () => onSelect(steps.findIndex(isLeftToDo));
  return (
    <nav aria-labelledby="left-to-do" className={styles.remaining}>
      <b id="left-to-do">Left to do</b>
      {getRemainingActivities(progress, true).length > 0 && (
        <Button onClick={playStory}>
          {progress.isStoryFinished && !progress.prediction ? 'Make a prediction' : 'Play the story'}
        </Button>
      )}
      {leftCount > 0 && (
        <Button onClick={showStepLeft}>{`Finish ${formatCount(leftCount, 'quiz step')}`}</Button>
      )}
    </nav>
  );
}

function StepsToRevisit({ steps, onSelect }: RecapProps) {
  if (!steps.some(({ mark }) => mark === 'revisit')) return null;
  return (
    <div className={styles.revisit} data-part="to-revisit">
      <p>
        <b>To revisit.</b> On another day, do a step without a hint or a miss to earn its tick.
      </p>
      {steps.map(
        ({ kind, id, title, mark, section }, i) =>
          mark === 'revisit' && (
            <div key={`${kind} ${id}`}>
              <Button
                variant="quiet"
                icon={<MarkIcon mark={mark} />}
                onClick={() => onSelect(i)}
              >{`Step ${i + 1}: ${title}`}</Button>
              {section && (
                <span>
                  Reread: <a href={`#${getHeadingId(section)}`}>{section}</a>
                </span>
              )}
            </div>
          ),
      )}
    </div>
  );
}

function OptionalExtras({ steps, onSelect }: RecapProps) {
  const sections = useContext(OptionalSectionsContext);
  if (sections.length === 0 && !steps.some(({ isOptional }) => isOptional)) return null;
  return (
    <nav aria-labelledby="optional-extras" className={styles.extras}>
      <b id="optional-extras">Optional, if you want more</b>
      {steps.map(
        ({ id, title, isOptional }, i) =>
          isOptional && (
            <Button key={id} onClick={() => onSelect(i)}>
              {title}
            </Button>
          ),
      )}
      {sections.map(({ id, heading }) => (
        <a key={id} href={`#${id}`}>
          {heading}
        </a>
      ))}
    </nav>
  );
}

export function Recap({ steps, onSelect }: RecapProps) {
  const { takeaways, nextLesson } = useContext(RecapContext);
  const { updateProgress } = useLesson();

  function restart(): void {
    updateProgress(restartQuiz);
    onSelect(steps.findIndex(({ kind }) => kind === 'question'));
  }

  return (
    <>
      <h3>What to remember</h3>
      <ul>
        {takeaways.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      <div className={styles.actions}>
        {nextLesson}
        <StepsToRevisit steps={steps} onSelect={onSelect} />
        <LessonStatus steps={steps} onSelect={onSelect} />
        {steps.some(({ kind, isPlayed }) => kind === 'question' && isPlayed) && (
          <Button variant="quiet" icon={<ResetIcon size={16} />} onClick={restart}>
            Answer the questions again
          </Button>
        )}
        <OptionalExtras steps={steps} onSelect={onSelect} />
      </div>
    </>
  );
}
