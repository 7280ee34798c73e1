/** The band above the designs: the steps, and the current one's question, prompt or conclusion. */

import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { type Guess, listTasks, type Step } from '#/course/playground/playground';
import { OptionButton } from '#/web/puzzle/controls/OptionButton';
import { attachUnits, Button, CheckIcon, cx, useAnnouncement, VisuallyHidden } from '#/web/ui';
import type { PlaygroundPlayer } from './playground-player';
import styles from './StepBand.module.css';
import type { StepProgress } from './step-tracker';

interface StepNavProps {
  steps: readonly Step[];
  /** After the last step comes free play. */
  index: number;
  doneIds: readonly string[];
  onSelect: (index: number) => void;
}

export function StepNav({ steps, index, doneIds, onSelect }: StepNavProps) {
  return (
    <nav className={styles.nav} aria-label="Playground steps">
      {[...steps, null].map((step, position) => (
        <button
          key={step?.id ?? ''}
          type="button"
          aria-current={position === index ? 'step' : undefined}
          onClick={() => onSelect(position)}
        >
          {step ? (
            <>
              <span className={cx(position !== index && 'visually-hidden')}>Step </span>
              {position + 1}
              {doneIds.includes(step.id) && (
                <>
                  <CheckIcon size={14} />
                  <VisuallyHidden>, done</VisuallyHidden>
                </>
              )}
            </>
          ) : (
            'Free play'
          )}
        </button>
      ))}
    </nav>
  );
}

function describeGuess({ options, answer }: Guess, guess: number | null): string {
  if (guess === null) return `The answer is “${options[answer]}”.`;
  return guess === answer
    ? `You guessed right: “${options[guess]}”.`
    : `Not “${options[guess]}”, but “${options[answer]}”.`;
}

function formatTask(step: Step, index: number): string {
  const tasks = listTasks(step);
  const text = tasks[index]?.text ?? '';
  return tasks.length > 1 ? `Part ${index + 1} of ${tasks.length}: ${text}` : text;
}

/** The question, the challenge or the conclusion. */
export function Question({ player, intro }: { player: PlaygroundPlayer; intro: string | undefined }) {
  const progress = useStore(player.store, (state) => state.progress);
  const hasStarted = useStore(player.store, (state) => state.hasStarted);
  const ref = useAnnouncement<HTMLParagraphElement>();
  const { step } = player;
  function getTexts(): [lead: string | undefined, main: string] {
    if (!step || !progress) return [intro, 'Change anything, and compare the designs.'];
    if (progress.isDone) return [step.guess && describeGuess(step.guess, progress.guess), step.conclusion];
    return step.guess
      ? [[intro, step.guess.facts].filter(Boolean).join(' '), step.guess.question]
      : [intro, formatTask(step, progress.taskIndex)];
  }
  const [lead, main] = getTexts();
  const isRead = !progress?.isDone && (hasStarted || typeof progress?.guess === 'number');
  return (
    <p ref={ref} className={styles.question} data-part="question">
      {lead && <span className={cx(isRead && styles.wideOnly)}>{attachUnits(lead)} </span>}
      <strong>{attachUnits(main)}</strong>
    </p>
  );
}

function getPrompt(
  step: Step,
  { taskIndex, missing, isWatching, isHurrying }: StepProgress,
  isPaused: boolean,
): string {
  // A hint of the first part mustn't look like the whole step.
  if (missing) return step.guess && step.followUp ? `Part ${taskIndex + 1} of 2: ${missing}` : missing;
  if (isWatching && isPaused) return 'The run is paused. Step through it, or run it.';
  const task = listTasks(step)[taskIndex];
  // Without a range, nothing says that the slider's value is enough.
  if (step.curve && !task?.range) return formatTask(step, taskIndex);
  if (isHurrying) return 'It takes a moment to show, so the run now goes faster.';
  if (isWatching)
    return step.guess ? 'Now leave it like that, and watch.' : 'Watch what happens, or change more.';
  return step.guess ? formatTask(step, taskIndex) : '';
}

interface PromptProps {
  player: PlaygroundPlayer;
  step: Step;
  progress: StepProgress;
  /** The button that leads on. */
  next: ReactNode;
}

function TaskPrompt({ player, step, progress }: Omit<PromptProps, 'next'>) {
  const isPaused = useStore(player.store, (state) => state.isPaused);
  const [showsHint, setShowsHint] = useState(false);
  const ref = useAnnouncement<HTMLParagraphElement>();
  const hint = listTasks(step)[progress.taskIndex]?.hint;
  return (
    <>
      {!step.guess && (
        <Button pressed={showsHint} className={styles.hint} onClick={() => setShowsHint(!showsHint)}>
          Hint
        </Button>
      )}
      <p ref={ref}>{attachUnits((showsHint && hint) || getPrompt(step, progress, isPaused))}</p>
    </>
  );
}

/** The options of the guess, then what to do or what is missing, and last the way on. */
export function Prompt({
  player,
  step,
  progress,
  next,
  isGuessing,
  onGuess,
}: PromptProps & { isGuessing: boolean; onGuess: (index: number) => void }) {
  return (
    <div className={styles.prompt} data-part="prompt">
      {isGuessing && (
        <fieldset className={styles.options}>
          <legend className="visually-hidden">Your guess</legend>
          {step.guess?.options.map((option, index) => (
            <OptionButton key={option} isPicked={false} onClick={() => onGuess(index)}>
              {attachUnits(option)}
            </OptionButton>
          ))}
        </fieldset>
      )}
      {!isGuessing && !progress.isDone && (
        <TaskPrompt
          key={`${step.id} ${progress.taskIndex}`}
          player={player}
          step={step}
          progress={progress}
        />
      )}
      {next}
    </div>
  );
}
