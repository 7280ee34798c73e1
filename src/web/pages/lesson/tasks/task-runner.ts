/** Sets up the tasks of a lesson's opening, and decides when one is done. */

import { createStore } from 'zustand/vanilla';
import type { Task } from '#/course/schema/lesson';
import type { Player, PlayerState, Try } from '#/web/player';
import { explainMiss, type Miss } from './explain-miss';
import { compareWithTask, getCue, hasGoalNumbers } from './task-goal';

/**
 * `answered`: a run has given the task's answer since the task was started.
 * `missed`: the learner's run doesn't meet the goal, or has changes that the task didn't ask for.
 */
type TaskStatus = 'open' | 'answered' | 'missed';

interface TaskState {
  /** The index of the task that the learner is at. Task 0 is the story. */
  readonly active: number;
  /** Of the active task. */
  readonly status: TaskStatus;
  /** Null unless the status is `missed`. */
  readonly miss: Miss | null;
  /** True if the task was answered, but the learner has gone on to a run that the answer isn't about. */
  readonly isAnswerStale: boolean;
  /** Grows whenever a task is started. */
  readonly startCount: number;
}

/** How long a steady run plays after a change before it can answer, in seconds at normal speed. */
const SETTLING_SECONDS = 4;
/** How long it plays after a change before that counts as a miss. It can still answer later. */
const MISS_SECONDS = 12;

/** The set-up of a steady run's task ends with a repair. */
const getStepsSinceRepair = (steps: Try['commands']) =>
  steps.slice(steps.findLastIndex(({ command }) => command.verb === 'repair') + 1);

export class TaskRunner {
  readonly store = createStore<TaskState>(() => ({
    active: 0,
    status: 'open',
    miss: null,
    isAnswerStale: false,
    startCount: 0,
  }));
  private lastCheck = '';

  constructor(
    private readonly player: Player,
    readonly tasks: readonly Task[],
  ) {}

  /** Keeps the active task's status up to date. Returns a function that stops watching. */
  watch(): () => void {
    return this.player.store.subscribe((state) => this.update(state));
  }

  /** Replaces whatever is on the stage with the task's set-up. Nothing on it leads back into another task. */
  start(index: number): void {
    const { active, startCount } = this.store.getState();
    // The stage must not tick the task on its way to the set-up.
    this.store.setState({ active: -1, status: 'open', miss: null, isAnswerStale: false });
    this.setCue(index);
    if (index !== active) this.player.tries?.restorePlayed([]);
    if (index === 0) this.player.resetNarration();
    else this.setUp(this.tasks[index] as Task);
    if (index !== active) this.player.tries?.clearUndo();
    this.store.setState({ active: index, status: 'open', startCount: startCount + 1 });
  }

  /** Returns to the active task's set-up. A story that has been seen isn't narrated again. */
  reset(): void {
    const { active, status } = this.store.getState();
    if (active === 0 && status === 'answered') this.player.restoreDefaults();
    else this.start(active);
  }

  /** Goes on with a task whose run is already on the stage, after a reload. */
  resume(active: number, isAnswered: boolean): void {
    if (!isAnswered) this.setCue(active);
    this.store.setState(({ startCount }) => ({
      active,
      status: isAnswered ? 'answered' : 'open',
      startCount: startCount + 1,
    }));
    this.update(this.player.store.getState());
  }

  /** Plays the learner's false fix under the fault that breaks it. */
  breakFalseFix(): void {
    const { tries } = this.player;
    const { setup, faults } = this.tasks[this.store.getState().active]?.falseFix ?? {};
    tries?.play({ knobs: { ...tries.current.knobs, ...setup }, commands: faults ?? tries.current.commands });
  }

  private setCue(index: number): void {
    this.player.tries?.setCue(getCue(this.player, this.tasks[index]));
  }

  /** Undefined for a task that asks for a setting or a pull. That starts at the end, which its result then replaces. */
  private getWaitTime(task: Task) {
    return task.drags === 'link' ? undefined : getCue(this.player, task)?.at;
  }

  private setUp(task: Task): void {
    const { player } = this;
    const { setup: knobs = {}, faults: commands = [] } = task;
    if (player.tries) return player.tries.show({ knobs, commands }, this.getWaitTime(task));
    player.restoreDefaults();
    const atUs = task.atUs ?? player.now();
    player.recording.advance(atUs);
    player.seek(atUs);
    player.setKnobs(knobs);
    player.dispatch({ verb: 'repair' });
    player.playAfterChange();
  }

  private update(state: PlayerState): void {
    const { active, status: previous, miss: lastMiss, isAnswerStale } = this.store.getState();
    // A drag replaces the run that a miss was about.
    const verdict = state.isPreviewing && lastMiss ? 'open' : this.judge(active, state);
    if (verdict === null) return;
    const [status, miss] = typeof verdict === 'string' ? [verdict, null] : (['missed', verdict] as const);
    if (previous === 'answered') {
      if (active === 0) return;
      // A run that is still playing can't restore the answer, but other changes withdraw it at once.
      const isUndecided = status === 'open' && !state.hasEnded;
      const isStale = isUndecided ? isAnswerStale || !this.followsTask(active) : status !== 'answered';
      if (isStale !== isAnswerStale) this.store.setState({ isAnswerStale: isStale });
      return;
    }
    // From here on the learner plays freely, so each fault acts when it is made.
    if (status === 'answered') this.player.tries?.setCue(null);
    if (status !== previous || miss?.text !== lastMiss?.text) this.store.setState({ status, miss });
  }

  /** Judges a try when it has been played to its end, and a steady run at any time. Returns null to skip an update. */
  private judge(
    index: number,
    { hasEnded, isPreviewing, mode, narrationStop, at }: PlayerState,
  ): 'open' | 'answered' | Miss | null {
    const { player } = this;
    if (index === 0) return narrationStop === player.narrationStops.length - 1 ? 'answered' : 'open';
    const task = this.tasks[index];
    if (!task || mode === 'seeking' || isPreviewing) return null;
    if (!player.isEndless && !hasEnded) return 'open';
    const steps = player.userCommands();
    // Judging heavy traffic at every update would cost frames.
    const check = `${Math.floor(at / player.scenario.playbackUsPerSecond)} ${steps.length}`;
    if (player.isEndless && player.scene.sampleEvery && check === this.lastCheck) return null;
    this.lastCheck = check;
    const given = getStepsSinceRepair(steps)
      .filter((step) => step.at <= at)
      .map(({ command }) => command);
    const comparison = compareWithTask(player, task, given);
    if (comparison.hasOtherChanges) return explainMiss(player, task, comparison);
    const hasPlayed = (seconds: number) =>
      !player.isEndless || at >= (steps.at(-1)?.at ?? 0) + seconds * player.scenario.playbackUsPerSecond;
    if (hasPlayed(SETTLING_SECONDS) && comparison.followsTask && hasGoalNumbers(player, task))
      return 'answered';
    const hasPassedCue = !player.isEndless && at > (this.getWaitTime(task) ?? at);
    const isMissed = (comparison.isChanged || hasPassedCue) && hasPlayed(MISS_SECONDS);
    return isMissed ? explainMiss(player, task, comparison) : 'open';
  }

  /** True if the run has exactly the changes that the task asks for, counting faults that are still to come. */
  private followsTask(index: number): boolean {
    const task = this.tasks[index] as Task;
    const steps = this.player.tries?.current.commands ?? this.player.userCommands();
    const planned = getStepsSinceRepair(steps).map(({ command }) => command);
    return compareWithTask(this.player, task, planned).followsTask;
  }
}
