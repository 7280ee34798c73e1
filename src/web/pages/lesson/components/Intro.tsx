/** A lesson's opening: a short description, the live figure, and tasks to try in it, one at a time. */

import { type PointerEvent, type ReactNode, useEffect, useRef } from 'react';
import type { Task } from '#/course/schema/lesson';
import type { FigureTask } from '#/web/figure';
import { toSavedRun } from '#/web/player';
import { getProgressStore } from '#/web/progress/use-progress';
import { attachUnits, CheckIcon, ChevronRightIcon, cx, IconButton } from '#/web/ui';
import { useLesson } from '../LessonContext';
import { RunFigure } from '../lesson-figure/RunFigure';
import { useNarration } from '../lesson-figure/use-narration';
import { useOpeningAnimation } from '../lesson-figure/use-opening-animation';
import { TaskText } from '../tasks/TaskText';
import { getTaskControls } from '../tasks/task-controls';
import { useTasks } from '../tasks/use-tasks';
import styles from './Intro.module.css';
import { NarrationText } from './NarrationText';

const STATUS_NOTES = {
  open: '',
  answered: '',
  missed: 'This run doesn’t answer the question yet.',
  diverged: 'You changed something else. Press Reset to return to the task.',
};

interface TaskListProps {
  tasks: readonly Task[];
  active: number;
  done: readonly number[];
  /** Stands under the active task. */
  feedback: ReactNode;
  onStart: (index: number) => void;
}

/** A button for each task, and the text of the active one. The others stay hidden, because each needs its set-up. */
function TaskList({ tasks, active, done, feedback, onStart }: TaskListProps) {
  return (
    <div className={styles.tasks} data-part="tasks">
      <nav aria-label="Tasks" className={styles.taskButtons}>
        <span aria-hidden="true">Tasks</span>
        {tasks.map((_, i) => (
          <button
            // biome-ignore lint/suspicious/noArrayIndexKey: the tasks never change.
            key={i}
            type="button"
            className={cx(done.includes(i) && styles.done)}
            aria-label={`Task ${i + 1}${done.includes(i) ? ', done' : ''}`}
            aria-current={i === active ? 'step' : undefined}
            onClick={() => onStart(i)}
          >
            <span>{done.includes(i) ? <CheckIcon size={16} /> : i + 1}</span>
          </button>
        ))}
      </nav>
      <div
        className={styles.taskTexts}
        aria-live="polite"
        onPointerOver={highlightControl}
        onPointerLeave={({ pointerType }) => pointerType === 'mouse' && clearHighlight()}
      >
        {tasks.map(({ text, answer }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the tasks never change.
          <p key={i} className={cx(i !== active && styles.inactive)} data-part="task-text">
            <TaskText text={text} />
            {/* The hidden answer keeps its room, so that nothing moves when it appears. */}
            {(i === active && feedback) || (
              <span className={cx(styles.answer, styles.inactive)}>{answer}</span>
            )}
          </p>
        ))}
      </div>
    </div>
  );
}

function clearHighlight(): void {
  document.querySelector('[data-highlighted]')?.removeAttribute('data-highlighted');
}

/** Outlines the control whose name is under the pointer, or the menu that holds it. */
function highlightControl({ target }: PointerEvent): void {
  clearHighlight();
  const name = (target as Element).closest<HTMLElement>('[data-control-name]')?.dataset.controlName;
  if (name === undefined) return;
  const find = (selector: string) => [...document.querySelectorAll<HTMLElement>(`#the-intro ${selector}`)];
  const control =
    find('[data-control]').find(({ dataset }) => dataset.control === name) ??
    find('[data-menu]').find(({ dataset }) => dataset.menu?.split('|').includes(name));
  control?.setAttribute('data-highlighted', '');
}

/** A figure that is higher than the screen shows its end, where the task is. */
function revealFigure(): void {
  const figure = document.querySelector('#the-intro figure');
  figure?.scrollIntoView({ block: figure.clientHeight > innerHeight ? 'end' : 'nearest' });
}

function goToArticle(): void {
  const article = document.getElementById('the-article');
  const heading = article?.querySelector('h2');
  heading?.setAttribute('tabindex', '-1');
  heading?.focus({ preventScroll: true });
  article?.scrollIntoView();
}

export interface IntroProps {
  /** A description of the figure. */
  children: ReactNode;
}

export function Intro({ children }: IntroProps) {
  const { introPlayer, data } = useLesson();
  const { runner, active, done, status, isAnswerStale, startCount } = useTasks();
  const prediction = useNarration(introPlayer);
  useOpeningAnimation(introPlayer);
  useSaveIntroRun();

  function start(index: number): void {
    runner.start(index);
    if (index === 0) introPlayer.play();
    // The task's text and controls change the figure's height.
    requestAnimationFrame(revealFigure);
  }
  const isAnswered = status === 'answered';
  const following = (active + 1) % runner.tasks.length;
  const next =
    following === 0
      ? { label: 'Read why', go: goToArticle }
      : { label: 'Next task', go: () => start(following) };
  const current = active > 0 ? data.tasks[active] : undefined;
  const feedbackText = isAnswered && !isAnswerStale ? current?.answer : STATUS_NOTES[status];
  const feedback = feedbackText && (
    <span key={status} className={isAnswered ? styles.answer : styles.note}>
      {attachUnits(feedbackText)}
    </span>
  );
  const textRef = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    const box = textRef.current?.getBoundingClientRect();
    // Only a phone shows this copy. A learner who has scrolled away from it stays there.
    if (!feedbackText || !box || box.top < innerHeight / 2 || box.top > innerHeight) return;
    if (isAnswered) textRef.current?.scrollIntoView({ block: 'nearest' });
    else revealFigure();
  }, [feedbackText, isAnswered]);
  const task: FigureTask = {
    key: startCount,
    // It repeats the task list, so screen readers skip it.
    text: (
      <>
        <p ref={textRef} aria-hidden="true" data-part="current-task">
          <b className={cx(styles.taskNumber, isAnswered && styles.done)}>
            Task {active + 1}
            {isAnswered ? ' ✓' : ':'}
          </b>{' '}
          {/* A phone has no room for both, and the task can't be done until Reset anyway. */}
          {status === 'diverged' ? (
            <span key={status}>{feedbackText}</span>
          ) : (
            <span key={active}>
              <TaskText text={data.tasks[active]?.text ?? ''} />
              {feedback}
            </span>
          )}
        </p>
        <IconButton
          label={following === 0 ? 'Go to the article' : `Go to task ${following + 1}`}
          className={styles.skip}
          icon={<ChevronRightIcon />}
          onClick={next.go}
        />
      </>
    ),
    controls: current ? getTaskControls(current, data.scenario) : null,
    isAnswered,
    reset: () => runner.reset(),
    // A learner who has left the story may go on too.
    next: isAnswered || active === 0 ? next : null,
  };
  return (
    <div className={styles.intro} data-part="intro">
      <div className={styles.description}>{children}</div>
      <div className={styles.figure} onPointerDown={clearHighlight} id="the-intro" data-lesson-figure="">
        <RunFigure player={introPlayer} prediction={prediction} task={task} />
      </div>
      <div className={styles.instructions}>
        <TaskList tasks={data.tasks} active={active} done={done} feedback={feedback} onStart={start} />
      </div>
      <NarrationText />
    </div>
  );
}

/** Saves the intro run as it changes, and records that the learner has interacted with it. */
function useSaveIntroRun(): void {
  const { introPlayer, updateProgress } = useLesson();
  useEffect(() => {
    let { index, revision } = introPlayer.store.getState();
    let isTouched = false;
    let lastSavedJson = '';
    return introPlayer.store.subscribe((state, previous) => {
      const { index: nextIndex, revision: nextRevision, mode } = state;
      if (nextIndex === index && nextRevision === revision) return;
      [index, revision] = [nextIndex, nextRevision];
      if (state.isAnimatingOpening || previous.isAnimatingOpening) return;
      if (!isTouched) {
        isTouched = true;
        updateProgress((lesson) => (lesson.isIntroTouched ? lesson : { ...lesson, isIntroTouched: true }));
      }
      if (mode !== 'paused' || state.isPreviewing || introPlayer.isEndless) return;
      const savedRun = toSavedRun(introPlayer);
      const json = JSON.stringify(savedRun);
      if (json !== lastSavedJson && savedRun.steps.length > 0)
        getProgressStore().saveRun(introPlayer.scenario.name, savedRun);
      lastSavedJson = json;
    });
  }, [introPlayer, updateProgress]);
}
