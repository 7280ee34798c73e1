/** Follows a learner through one step: its guess, its tasks, and what is still missing. */

import { judgeTask, PATIENCE_GAPS } from '#/course/playground/judge-task';
import { listTasks, type Playground, type Step, type Task } from '#/course/playground/playground';
import type { KeptOutcome } from '#/engine/running/endless-run';
import type { Session } from '#/engine/running/session';

/** A learner gets this long to look at a slider's value, before they are told that it isn't enough. */
const LOOK_GAPS = 2;
/** In seconds that a learner watches at the usual speed. */
const PATIENCE_SECONDS = 18;
const WATCH_SECONDS = 4;
const STUCK_TEXT = 'Nothing has met the challenge so far. Try something else, or take the hint.';

export interface StepProgress {
  /** The index of the chosen option. */
  readonly guess: number | null;
  readonly taskIndex: number;
  readonly isDone: boolean;
  /** What the learner has yet to do, once they have wandered. */
  readonly missing: string | null;
  /** True while the learner's settings may be enough, so that they only have to watch. */
  readonly isWatching: boolean;
  /** True once they have watched for a while. The run then goes faster, to catch up with its curve. */
  readonly isHurrying: boolean;
}

export class StepTracker {
  progress: StepProgress = {
    guess: null,
    taskIndex: 0,
    isDone: false,
    missing: null,
    isWatching: false,
    isHurrying: false,
  };
  /** The request that “See why” explains, and its design. */
  win: { readonly row: number; readonly outcome: KeptOutcome } | null = null;
  private fromUs: number;

  /** @param playground Narrowed to the step. */
  constructor(
    private readonly playground: Playground,
    readonly step: Step,
    private readonly session: Session,
  ) {
    this.fromUs = session.nowUs;
  }

  get task(): Task {
    return listTasks(this.step)[this.progress.taskIndex] as Task;
  }

  /** The index of the design whose outcome the task asks for. */
  get row(): number {
    return this.playground.rows.findIndex(({ id }) => id === this.task.needs[0].row);
  }

  setGuess(guess: number): void {
    this.progress = { ...this.progress, guess };
  }

  /** Judges the session as it is now. Returns true once, when the step is done. */
  update(): boolean {
    const { session, task, progress } = this;
    if (progress.isDone) return false;
    const { matches, isDone, isInRange, miss } = judgeTask(this.playground, task, session, this.fromUs);
    if (isDone) {
      const { row } = this;
      const isLast = task === listTasks(this.step).at(-1);
      const taskIndex = progress.taskIndex + Number(!isLast);
      this.fromUs = session.nowUs;
      this.progress = {
        ...progress,
        taskIndex,
        isDone: isLast,
        missing: null,
        isWatching: false,
        isHurrying: false,
      };
      // A challenge's follow-up is only its epilogue.
      if (this.step.guess || task === this.step) this.win = { row, outcome: matches[0] as KeptOutcome };
      return isLast;
    }
    const hasActed = session.changedAtUs >= this.fromUs || session.pendingAction !== null;
    const { gapUs, scenario } = session.system;
    const idleUs = session.nowUs - session.changedAtUs;
    const { cutLinks, crashedNodes } = session.settings;
    const isFaultOff =
      this.step.controls.some(({ type }) => type === 'fault') && cutLinks.length + crashedNodes.length === 0;
    const isSet = isInRange && !isFaultOff;
    const patienceUs = Math.min(PATIENCE_GAPS * gapUs, PATIENCE_SECONDS * scenario.playbackUsPerSecond);
    // Within a range, only chance decides how long it takes.
    const isStuck = isSet
      ? !task.range && matches.length === 0 && idleUs > patienceUs
      : idleUs > LOOK_GAPS * gapUs;
    const advice = this.step.guess ? task.hint : STUCK_TEXT;
    const missing = hasActed ? (miss ?? (isStuck ? advice : null)) : null;
    const isWatching = hasActed && isSet && missing === null;
    const isHurrying =
      isWatching && this.step.curve !== undefined && idleUs > WATCH_SECONDS * scenario.playbackUsPerSecond;
    if (
      missing !== progress.missing ||
      isWatching !== progress.isWatching ||
      isHurrying !== progress.isHurrying
    )
      this.progress = { ...progress, missing, isWatching, isHurrying };
    return false;
  }
}
