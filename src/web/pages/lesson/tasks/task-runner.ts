/** Sets up the tasks of a lesson's opening, and decides when one is done. */

import { createStore } from 'zustand/vanilla';
import type { Task } from '#/course/schema/lesson';
import { getFaultDefaults } from '#/engine/scenario/faults';
import type { Command } from '#/engine/sim';
import type { Player, PlayerState } from '#/web/player';

type CommandGoal = NonNullable<Task['commands']>[number];

export interface TaskProgress {
  /** The index of the task that the learner is at. Task 0 is the story. */
  readonly active: number;
  readonly done: readonly number[];
}

/** The commands whose moment matters. A task that asks for one waits for it. */
const TIMED_VERBS = ['crash', 'cut', 'drop', 'invoke'];

function listTargets(command: Command): readonly (readonly string[])[] {
  if ('links' in command) return command.links.map(({ from, to }) => [from, to]);
  if ('message' in command) return [[command.message.from, command.message.to]];
  return 'node' in command ? [[command.node]] : [[]];
}

const matchesGoal = (command: Command, { verb, nodes = [] }: CommandGoal): boolean =>
  command.verb === verb && listTargets(command).some((ends) => nodes.every((node) => ends.includes(node)));

const isInRange = (value: unknown, [min, max]: readonly [number, number]) =>
  typeof value === 'number' && min <= value && value <= max;

export class TaskRunner {
  /** `startCount` grows whenever a task is started. */
  readonly store = createStore<TaskProgress & { readonly startCount: number }>(() => ({
    active: 0,
    done: [],
    startCount: 0,
  }));
  private lastCheck = '';

  constructor(
    private readonly player: Player,
    readonly tasks: readonly Task[],
  ) {}

  /** Ticks the active task when its goal is met. Returns a function that stops watching. */
  watch(): () => void {
    return this.player.store.subscribe((state) => {
      const { active, done } = this.store.getState();
      if (!done.includes(active) && this.isMet(active, state))
        this.store.setState({ done: [...done, active] });
    });
  }

  /** Replaces whatever is on the stage with the task's set-up. Undo doesn't lead back into another task. */
  start(index: number): void {
    const { active, done, startCount } = this.store.getState();
    // The stage must not tick the task on its way to the set-up.
    this.store.setState({ active: -1 });
    this.setCue(index);
    if (index === 0) this.player.resetNarration();
    else this.setUp(this.tasks[index] as Task);
    if (index !== active) this.player.tries?.clearUndo();
    this.store.setState({ active: index, done, startCount: startCount + 1 });
  }

  /** Returns to the active task's set-up. A story that has been seen isn't narrated again. */
  reset(): void {
    const { active, done } = this.store.getState();
    if (active === 0 && done.includes(0)) this.player.restoreDefaults();
    else this.start(active);
  }

  /** Goes on with a task whose run is already on the stage, after a reload. */
  resume({ active, done }: TaskProgress): void {
    this.setCue(active);
    this.store.setState(({ startCount }) => ({ active, done, startCount: startCount + 1 }));
  }

  private getCue(task: Task | undefined) {
    const goal = task?.commands?.find(({ verb }) => TIMED_VERBS.includes(verb));
    const at = task?.atUs ?? getFaultDefaults(this.player.scenario).atUs;
    return goal ? { at, matches: (command: Command) => matchesGoal(command, goal) } : null;
  }

  private setCue(index: number): void {
    this.player.tries?.setCue(this.getCue(this.tasks[index]));
  }

  private setUp(task: Task): void {
    const { player } = this;
    const { setup: knobs = {}, faults: commands = [] } = task;
    // A task that asks for a setting starts at the end, which its result then replaces.
    if (player.tries) return player.tries.show({ knobs, commands }, this.getCue(task)?.at);
    player.restoreDefaults();
    const atUs = task.atUs ?? player.now();
    player.recording.advance(atUs);
    player.seek(atUs);
    player.setKnobs(knobs);
    player.dispatch({ verb: 'repair' });
    player.playAfterChange();
  }

  /** A try counts when its end is on the stage, also during a drag, and a steady run at any time. */
  private isMet(index: number, { hasEnded, mode, narrationStop, at }: PlayerState): boolean {
    const { player } = this;
    if (index === 0) return narrationStop === player.narrationStops.length - 1;
    const task = this.tasks[index];
    if (!task || mode === 'seeking' || !(player.isEndless || hasEnded)) return false;
    const steps = player.userCommands();
    // Judging heavy traffic at every update would cost frames.
    const check = `${Math.floor(at / player.scenario.playbackUsPerSecond)} ${steps.length}`;
    if (player.isEndless && player.scene.sampleEvery && check === this.lastCheck) return false;
    this.lastCheck = check;
    const given = steps.slice(steps.findLastIndex(({ command }) => command.verb === 'repair') + 1);
    const { knobs = {}, commands = [], numbers = {} } = task;
    return (
      Object.entries(knobs).every(([id, wanted]) =>
        Array.isArray(wanted) ? isInRange(player.getKnob(id), wanted) : player.getKnob(id) === wanted,
      ) &&
      commands.every((goal) => given.some((step) => step.at <= at && matchesGoal(step.command, goal))) &&
      Object.entries(numbers).every(([name, range]) => isInRange(player.result().numbers[name], range))
    );
  }
}
