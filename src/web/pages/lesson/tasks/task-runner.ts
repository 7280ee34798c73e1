/** Sets up the tasks of a lesson's opening, and decides when one is done. */

import { createStore } from 'zustand/vanilla';
import type { Task } from '#/course/schema/lesson';
import { getFaultDefaults } from '#/engine/scenario/faults';
import { getInitialKnobValue } from '#/engine/scenario/knobs';
import { type Command, canonicalJson } from '#/engine/sim';
import { getLinkDelay, isArmedCrash, type Player, type PlayerState, type Try } from '#/web/player';

type CommandGoal = NonNullable<Task['commands']>[number];
type KnobGoal = NonNullable<Task['knobs']>[string];

/**
 * `answered`: a run has given the task's answer since the task was started.
 * `missed`: the learner's try has ended without meeting the goal.
 * `diverged`: the run has changes that the task didn't ask for, so the answer might not be true of it.
 */
export type TaskStatus = 'open' | 'answered' | 'missed' | 'diverged';

interface TaskState {
  /** The index of the task that the learner is at. Task 0 is the story. */
  readonly active: number;
  /** Of the active task. */
  readonly status: TaskStatus;
  /** True if the task was answered, but the learner has gone on to a run that the answer isn't about. */
  readonly isAnswerStale: boolean;
  /** Grows whenever a task is started. */
  readonly startCount: number;
}

/** A steady run records knob changes and repairs as commands too. They are no faults. */
const HARMLESS_VERBS = ['set', 'restart', 'heal'];

/** How long a steady run plays after a change before it can answer, in seconds at normal speed. */
const SETTLING_SECONDS = 4;

/** The commands whose moment matters. A task that asks for one waits for it. */
const TIMED_VERBS = ['crash', 'cut', 'drop', 'invoke'];

function listTargets(command: Command): readonly (readonly string[])[] {
  if ('links' in command) return command.links.map(({ from, to }) => [from, to]);
  if ('message' in command) return [[command.message.from, command.message.to]];
  return 'node' in command ? [[command.node]] : [[]];
}

export const matchesGoal = (command: Command, { verb, nodes = [] }: CommandGoal): boolean =>
  command.verb === verb && listTargets(command).some((ends) => nodes.every((node) => ends.includes(node)));

const isInRange = (value: unknown, [min, max]: readonly [number, number]) =>
  typeof value === 'number' && min <= value && value <= max;

export const matchesKnobGoal = (value: unknown, wanted: KnobGoal | undefined): boolean =>
  Array.isArray(wanted) ? isInRange(value, wanted) : value === wanted;

/** The set-up of a steady run's task ends with a repair. */
const getStepsSinceRepair = (steps: Try['commands']) =>
  steps.slice(steps.findLastIndex(({ command }) => command.verb === 'repair') + 1);

export class TaskRunner {
  readonly store = createStore<TaskState>(() => ({
    active: 0,
    status: 'open',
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
    this.store.setState({ active: -1, status: 'open', isAnswerStale: false });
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
    if (isAnswered) this.update(this.player.store.getState());
  }

  private getCue(task: Task | undefined) {
    const isPull = task?.drags === 'link';
    const goal = task?.commands?.find(({ verb }) => isPull || TIMED_VERBS.includes(verb));
    const at = isPull ? 0 : (task?.atUs ?? getFaultDefaults(this.player.scenario).atUs);
    return goal ? { at, matches: (command: Command) => matchesGoal(command, goal) } : null;
  }

  private setCue(index: number): void {
    this.player.tries?.setCue(this.getCue(this.tasks[index]));
  }

  private setUp(task: Task): void {
    const { player } = this;
    const { setup: knobs = {}, faults: commands = [] } = task;
    // A task that asks for a setting or a pull starts at the end, which its result then replaces.
    const waitsAt = task.drags === 'link' ? undefined : this.getCue(task)?.at;
    if (player.tries) return player.tries.show({ knobs, commands }, waitsAt);
    player.restoreDefaults();
    const atUs = task.atUs ?? player.now();
    player.recording.advance(atUs);
    player.seek(atUs);
    player.setKnobs(knobs);
    player.dispatch({ verb: 'repair' });
    player.playAfterChange();
  }

  private update(state: PlayerState): void {
    const { active, status: previous, isAnswerStale } = this.store.getState();
    const status = this.judge(active, state);
    if (status === null) return;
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
    if (status !== previous) this.store.setState({ status });
  }

  /** Judges a try when it has been played to its end, and a steady run at any time. Returns null to skip an update. */
  private judge(
    index: number,
    { hasEnded, isPreviewing, mode, narrationStop, at }: PlayerState,
  ): TaskStatus | null {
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
    if (this.hasOtherChanges(task, given)) return 'diverged';
    if (player.isEndless) {
      const settledAt = (steps.at(-1)?.at ?? 0) + SETTLING_SECONDS * player.scenario.playbackUsPerSecond;
      return at >= settledAt && this.meetsGoal(task, given) ? 'answered' : 'open';
    }
    if (this.meetsGoal(task, given)) return 'answered';
    const isChanged = this.listChangedKnobs(task).length > 0 || given.length > (task.faults?.length ?? 0);
    return isChanged ? 'missed' : 'open';
  }

  /** True if the run has exactly the changes that the task asks for, counting faults that are still to come. */
  private followsTask(index: number): boolean {
    const task = this.tasks[index] as Task;
    const steps = this.player.tries?.current.commands ?? this.player.userCommands();
    const planned = getStepsSinceRepair(steps).map(({ command }) => command);
    return this.hasAskedChanges(task, planned) && !this.hasOtherChanges(task, planned);
  }

  private listChangedKnobs({ setup }: Task) {
    const { player } = this;
    return player.scenario.knobs.filter(
      (knob) => player.getKnob(knob.id) !== getInitialKnobValue(knob, setup),
    );
  }

  private hasOtherChanges(task: Task, given: readonly Command[]): boolean {
    const { knobs = {} } = task;
    return this.listChangedKnobs(task).some(({ id }) => !(id in knobs)) || this.hasOtherFaults(task, given);
  }

  /** True if a fault was added that the task doesn't ask for, or one of the task's was moved or removed. */
  private hasOtherFaults(task: Task, given: readonly Command[]): boolean {
    const { commands: goals = [], faults = [] } = task;
    const isAskedFor = (command: Command) => goals.some((goal) => matchesGoal(command, goal));
    const { tries } = this.player;
    if (!tries)
      return given.some((command) => !isAskedFor(command) && !HARMLESS_VERBS.includes(command.verb));
    const { commands } = tries.current;
    const others = commands.filter(({ command }) => !isAskedFor(command));
    if (canonicalJson(others) !== canonicalJson(faults)) return true;
    const cue = this.getCue(task);
    // The answer is about a delay that lasts for the whole try.
    if (task.drags === 'link')
      return commands.some(
        ({ at, command }) => isAskedFor(command) && (at !== cue?.at || !getLinkDelay(command)),
      );
    const cued = commands.find(({ command }) => cue?.matches(command));
    // A drop and an armed crash happen at their message or step, whatever their time.
    if (!cued || cued.command.verb === 'drop' || isArmedCrash(cued.command)) return false;
    return cued.at !== cue?.at;
  }

  private hasAskedChanges({ knobs = {}, commands = [] }: Task, given: readonly Command[]): boolean {
    return (
      Object.entries(knobs).every(([id, wanted]) => matchesKnobGoal(this.player.getKnob(id), wanted)) &&
      commands.every((goal) => given.some((command) => matchesGoal(command, goal)))
    );
  }

  private meetsGoal(task: Task, given: readonly Command[]): boolean {
    const { numbers = {} } = task;
    return (
      this.hasAskedChanges(task, given) &&
      Object.entries(numbers).every(([name, range]) => isInRange(this.player.result().numbers[name], range))
    );
  }
}
