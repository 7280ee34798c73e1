/** A lesson's opening: a short description, the live figure, and tasks to try in it, one at a time. */

import { type PointerEvent, type ReactNode, useEffect } from 'react';
import type { FigureTask } from '#/web/figure';
import { toSavedRun } from '#/web/player';
import { getProgressStore } from '#/web/progress/use-progress';
import { CheckIcon, ChevronRightIcon, cx, IconButton } from '#/web/ui';
import { useLesson } from '../LessonContext';
import { RunFigure } from '../lesson-figure/RunFigure';
import { useNarration } from '../lesson-figure/use-narration';
import { useOpeningAnimation } from '../lesson-figure/use-opening-animation';
import { TaskText } from '../tasks/TaskText';
import { useTasks } from '../tasks/use-tasks';
import styles from './Intro.module.css';
import { NarrationText } from './NarrationText';

/** A finger scrolls the page unless a tool is picked, so these drags need one. */
const TOUCH_TOOLS = { link: 'delay', hand: 'delay', line: 'partition' } as const;

interface TaskListProps {
  texts: readonly string[];
  active: number;
  done: readonly number[];
  onStart: (index: number) => void;
}

/** A button for each task, and the text of the active one. The others stay hidden, because each needs its set-up. */
function TaskList({ texts, active, done, onStart }: TaskListProps) {
  return (
    <div className={styles.tasks} data-part="tasks">
      <nav aria-label="Tasks" className={styles.taskButtons}>
        <span aria-hidden="true">Tasks</span>
        {texts.map((_, i) => (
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
        {texts.map((text, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the tasks never change.
          <p key={i} className={cx(i !== active && styles.inactive)} data-part="task-text">
            <TaskText text={text} />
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

export interface IntroProps {
  /** A description of the figure. */
  children: ReactNode;
}

export function Intro({ children }: IntroProps) {
  const { introPlayer, data } = useLesson();
  const { runner, active, done, startCount } = useTasks(introPlayer, data.tasks);
  const prediction = useNarration(introPlayer);
  useOpeningAnimation(introPlayer);
  useSaveIntroRun();
  const texts = data.tasks.map(({ text }) => text);

  function start(index: number): void {
    runner.start(index);
    if (index === 0) introPlayer.play();
    document.querySelector('#the-intro figure')?.scrollIntoView({ block: 'nearest' });
  }
  const isDone = done.includes(active);
  const following = (active + 1) % runner.tasks.length;
  const drags = runner.tasks[active]?.drags;
  const task: FigureTask = {
    key: startCount,
    // It repeats the task list, so screen readers skip it.
    text: (
      <>
        <p aria-hidden="true" data-part="current-task">
          <b className={cx(styles.taskNumber, isDone && styles.done)}>
            Task {active + 1}
            {isDone ? ' ✓' : ':'}
          </b>{' '}
          <TaskText text={texts[active] ?? ''} />
        </p>
        <IconButton
          label={`Go to task ${following + 1}`}
          className={styles.skip}
          icon={<ChevronRightIcon />}
          onClick={() => start(following)}
        />
      </>
    ),
    touchTool: drags ? TOUCH_TOOLS[drags] : null,
    reset: () => runner.reset(),
    startNext: isDone && active + 1 < texts.length ? () => start(active + 1) : null,
  };
  return (
    <div className={styles.intro} data-part="intro">
      <div className={styles.description}>{children}</div>
      <div className={styles.figure} onPointerDown={clearHighlight} id="the-intro" data-lesson-figure="">
        {/* The targets of the links in "Left to do in this lesson". */}
        <div id="the-story" />
        <div id="the-prediction" />
        <RunFigure player={introPlayer} prediction={prediction} task={task} />
      </div>
      <div className={styles.instructions}>
        <TaskList texts={texts} active={active} done={done} onStart={start} />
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
