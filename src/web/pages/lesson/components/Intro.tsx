/** A lesson's opening: a short description, the live figure, and a list of tasks to try in it. */

import { Children, isValidElement, type PointerEvent, type ReactNode, useEffect } from 'react';
import { toSavedRun } from '#/web/player';
import { getProgressStore } from '#/web/progress/use-progress';
import { cx } from '#/web/ui';
import { useLesson } from '../LessonContext';
import { RunFigure } from '../lesson-figure/RunFigure';
import { useNarration } from '../lesson-figure/use-narration';
import { useOpeningAnimation } from '../lesson-figure/use-opening-animation';
import styles from './Intro.module.css';
import { NarrationText } from './NarrationText';
import { useDoneTasks } from './use-done-tasks';

interface TasksProps {
  /** The indexes of the tasks that are done. */
  done: readonly number[];
  children: ReactNode;
}

const listTasks = (children: ReactNode) =>
  Children.toArray(children).filter(isValidElement<{ children: ReactNode }>);

/** A finger scrolls the page unless a tool is picked, so these gestures need one. */
const DRAG_TOOLS = [
  [/\bpull\b|\bdrag\b[^.]*\bhand\b/i, 'Delay'],
  [/\bdraw (a line|lines)\b/i, 'Partition'],
] as const;

function TouchNote({ task }: { task: ReactNode }) {
  const tool = DRAG_TOOLS.find(([pattern]) => pattern.test(getText(task)))?.[1];
  return (
    tool && (
      <span className={styles.touchNote}>
        {' '}
        Tap <b>{tool}</b> first.
      </span>
    )
  );
}

/** The first task after the story that is still open. It repeats the list, so screen readers skip it. */
function CurrentTask({ done, children }: TasksProps) {
  const tasks = listTasks(children);
  const current = tasks.findIndex((_, i) => !done.includes(i) && (i > 0 || done.length === 0));
  return (
    <p aria-hidden="true" data-part="current-task">
      <b className={styles.taskNumber}>{current < 0 ? 'Done.' : `Task ${current + 1}:`}</b>{' '}
      {tasks[current]?.props.children ?? 'Break something else, or read on.'}
      <TouchNote task={tasks[current]?.props.children} />
    </p>
  );
}

/** A numbered list of tasks. Each is ticked once it has been done. */
function TaskList({ done, children }: TasksProps) {
  return (
    <ol
      className={styles.tasks}
      data-part="tasks"
      onPointerOver={highlightControl}
      onPointerLeave={({ pointerType }) => pointerType === 'mouse' && clearHighlight()}
    >
      {listTasks(children).map((item, i) => {
        const isDone = done.includes(i);
        return (
          <li key={item.key} className={cx(isDone && styles.done)} data-number={i + 1}>
            <span>
              {isDone && <span className="visually-hidden">Done: </span>}
              {markControlNames(item.props.children)}
              <TouchNote task={item.props.children} />
            </span>
          </li>
        );
      })}
    </ol>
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

/** Keeps each control's name in an attribute, where a browser's translation leaves it alone. */
const markControlNames = (nodes: ReactNode): ReactNode =>
  Children.map(nodes, (node) =>
    isValidElement<{ children: ReactNode }>(node) && node.type === 'strong' ? (
      <strong data-control-name={getText(node.props.children)}>{node.props.children}</strong>
    ) : (
      node
    ),
  );

const getText = (node: ReactNode): string =>
  Children.toArray(node)
    .map((child) =>
      isValidElement<{ children: ReactNode }>(child) ? getText(child.props.children) : String(child),
    )
    .join('');

export interface IntroProps {
  /** A description, followed by a numbered list of tasks. */
  children: ReactNode;
}

export function Intro({ children }: IntroProps) {
  const { introPlayer, data } = useLesson();
  const done = useDoneTasks(introPlayer, data.tasks);
  const prediction = useNarration(introPlayer);
  useOpeningAnimation(introPlayer);
  useSaveIntroRun();
  const nodes = Children.toArray(children);
  const taskList = nodes.find((node) => isValidElement(node) && node.type === 'ol');
  const tasks = isValidElement<{ children: ReactNode }>(taskList) && taskList.props.children;
  return (
    <div className={styles.intro} data-part="intro">
      <div className={styles.description}>{nodes.filter((node) => node !== taskList)}</div>
      <div className={styles.figure} onPointerDown={clearHighlight} id="the-intro" data-lesson-figure="">
        {/* The targets of the links in "Left to do in this lesson". */}
        <div id="the-story" />
        <div id="the-prediction" />
        <RunFigure
          player={introPlayer}
          prediction={prediction}
          task={<CurrentTask done={done}>{tasks}</CurrentTask>}
        />
      </div>
      {tasks && (
        <div className={styles.instructions}>
          <TaskList done={done}>{tasks}</TaskList>
        </div>
      )}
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
      if (mode === 'playing' || mode === 'seeking' || introPlayer.isEndless) return;
      const savedRun = toSavedRun(introPlayer);
      const json = JSON.stringify(savedRun);
      if (json !== lastSavedJson && savedRun.steps.length > 0)
        getProgressStore().saveRun(introPlayer.scenario.name, savedRun);
      lastSavedJson = json;
    });
  }, [introPlayer, updateProgress]);
}
