/** One puzzle on the whole screen, for a lecture. It stays playable at every step, and saves nothing. */

import { useEffect, useEffectEvent, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { describeSolution } from '#/course/puzzles/describe-solution';
import { getHarderGoal, toLoadedGoal } from '#/course/puzzles/harder-goal';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { LivePuzzle, Puzzle } from '#/course/schema/puzzle';
import { stripTerms } from '#/course/term-markup';
import { attachUnits, Button, CloseIcon, IconButton, ToastProvider, useAnnouncement } from '#/web/ui';
import styles from './Presentation.module.css';
import { UnsavedPuzzle } from './UnsavedPuzzle';

/** A dilemma gets the same question as any Defend, or that would give it away. */
const VOTE_QUESTIONS: Readonly<Record<Puzzle['kind'], string>> = {
  live: 'Which fault reaches the goal, and where?',
  break: 'Which message would you deliver first, and which would you hold back?',
  defend: 'Which choice reaches the goal, if any does?',
  brief: 'Which cards would you use, and in which order?',
};

/** A harder goal brings its own faults. */
const HARDER_GOAL_QUESTION = 'What would you drag to reach the goal, and where to?';

const KEY_DIRECTIONS: Readonly<Record<string, number>> = {
  PageDown: 1,
  ArrowRight: 1,
  ArrowDown: 1,
  PageUp: -1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

function listSteps(loaded: LoadedPuzzle, goalId: string | undefined) {
  const harderGoal = getHarderGoal(loaded.puzzle);
  const goal = harderGoal?.id === goalId ? harderGoal : undefined;
  const shown = goal ? toLoadedGoal(loaded as LoadedPuzzle<LivePuzzle>, goal) : loaded;
  const { kind, title, situation = '', concept } = shown.puzzle;
  const { answer, reason } = describeSolution(shown);
  const question = goal ? HARDER_GOAL_QUESTION : VOTE_QUESTIONS[kind];
  return [
    {
      name: 'Goal',
      heading: title,
      text: stripTerms(situation),
      showsSolution: false,
    },
    { name: 'Vote', heading: 'Your vote', text: question, showsSolution: false },
    // The other kinds name their moves in the frame.
    { name: 'Solution', heading: 'The solution', text: kind === 'live' ? answer : '', showsSolution: true },
    { name: 'Explanation', heading: concept, text: reason, showsSolution: true },
  ];
}

/** Opens a modal dialog, and shows its content in full screen where the browser allows it. */
function useFullScreenDialog(onClose: () => void) {
  const dialogRef = useRef<HTMLDialogElement>(null);
  const screenRef = useRef<HTMLDivElement>(null);
  // In full screen, the browser takes Escape for itself.
  const onFullscreenChange = useEffectEvent(() => {
    if (!document.fullscreenElement) onClose();
  });
  useLayoutEffect(() => {
    const [dialog, screen] = [dialogRef.current, screenRef.current];
    const opener = document.activeElement;
    dialog?.showModal();
    screen?.focus();
    screen?.requestFullscreen?.().catch(() => {});
    screen?.addEventListener('fullscreenchange', onFullscreenChange);
    return () => {
      screen?.removeEventListener('fullscreenchange', onFullscreenChange);
      dialog?.close();
      // The page is inert until the full-screen element has gone.
      requestAnimationFrame(() => opener instanceof HTMLElement && opener.focus());
    };
  }, []);
  return { dialogRef, screenRef };
}

/** Page Down and Page Up always step, even from a slider. The arrows step unless the focused control uses them. */
function useClicker(step: (direction: number) => void): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const { key, altKey, ctrlKey, metaKey, repeat, defaultPrevented, target } = event;
    const direction = KEY_DIRECTIONS[key];
    if (!direction || altKey || ctrlKey || metaKey) return;
    if (key.startsWith('Arrow') && (defaultPrevented || target instanceof HTMLInputElement)) return;
    event.preventDefault();
    event.stopPropagation();
    if (!repeat) step(direction);
  });
  useEffect(() => {
    const listeners = new AbortController();
    const { signal } = listeners;
    addEventListener('keydown', (event) => event.key.startsWith('Page') && onKeyDown(event), {
      signal,
      capture: true,
    });
    addEventListener('keydown', (event) => onKeyDown(event), { signal });
    return () => listeners.abort();
  }, []);
}

interface PresentationProps {
  loaded: LoadedPuzzle;
  /** Begins with this harder goal. */
  initialGoalId?: string | undefined;
  onClose: () => void;
}

export function Presentation({ loaded, initialGoalId, onClose }: PresentationProps) {
  const { dialogRef, screenRef } = useFullScreenDialog(onClose);
  const [goalId, setGoalId] = useState(initialGoalId);
  const steps = useMemo(() => listSteps(loaded, goalId), [loaded, goalId]);
  const [index, setIndex] = useState(0);
  const { heading, text, showsSolution } = steps[index] as (typeof steps)[number];
  const captionRef = useAnnouncement<HTMLDivElement>();
  useClicker((direction) => {
    if (steps[index + direction]) setIndex(index + direction);
    // The focused control may be about to go.
    screenRef.current?.focus();
  });

  /** Returns to the first step, or the new goal would open with its solution. */
  function selectGoal(id: string | undefined): void {
    setGoalId(id);
    setIndex(0);
  }

  return createPortal(
    <dialog
      ref={dialogRef}
      className={styles.dialog}
      aria-label={`Presenting: ${loaded.puzzle.title}`}
      onClose={() => dialogRef.current?.open || onClose()}
    >
      <div ref={screenRef} className={styles.screen} tabIndex={-1} data-part="presentation">
        <ToastProvider>
          <div ref={captionRef} className={styles.caption} data-part="step-caption">
            <h2>{heading}</h2>
            <p>{attachUnits(text)}</p>
          </div>
          <div className={styles.puzzle}>
            <UnsavedPuzzle
              key={String(showsSolution)}
              loaded={loaded}
              goalSelection={{ goalId, select: selectGoal }}
              isInArticle
              startsWithSolution={showsSolution}
            />
          </div>
          <div className={styles.steps}>
            <Button unavailable={index === 0} onClick={() => setIndex(index - 1)}>
              Back
            </Button>
            <ol aria-label="Steps">
              {steps.map(({ name }, i) => (
                <li key={name} aria-current={i === index ? 'step' : undefined}>
                  {name}
                </li>
              ))}
            </ol>
            <Button
              variant="primary"
              unavailable={index === steps.length - 1}
              onClick={() => setIndex(index + 1)}
            >
              Next
            </Button>
            <IconButton label="Stop presenting" icon={<CloseIcon />} onClick={onClose} />
          </div>
        </ToastProvider>
      </div>
    </dialog>,
    document.body,
  );
}
