/** Compares the run on the stage with what a task asks for. */

import type { Task } from '#/course/schema/lesson';
import { getFaultDefaults } from '#/engine/scenario/faults';
import { getInitialKnobValue } from '#/engine/scenario/knobs';
import { type Command, canonicalJson } from '#/engine/sim';
import { getLinkDelay, isArmedCrash, type Player } from '#/web/player';

type CommandGoal = NonNullable<Task['commands']>[number];
type KnobGoal = NonNullable<Task['knobs']>[string];

/** A steady run records knob changes and repairs as commands too. They are no faults. */
const HARMLESS_VERBS = ['set', 'restart', 'heal'];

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

export function getCue({ scenario }: Player, task: Task | undefined) {
  const isPull = task?.drags === 'link';
  const goal = task?.commands?.find(({ verb }) => isPull || TIMED_VERBS.includes(verb));
  const at = isPull ? 0 : (task?.atUs ?? getFaultDefaults(scenario).atUs);
  return goal ? { at, matches: (command: Command) => matchesGoal(command, goal) } : null;
}

const isAskedFor = ({ commands = [] }: Task, command: Command) =>
  commands.some((goal) => matchesGoal(command, goal));

/** True if a try has moved or removed a fault of the set-up, or has the asked fault at another moment. */
function isMistimed(player: Player, task: Task): boolean {
  if (!player.tries) return false;
  const { commands } = player.tries.current;
  const others = commands.filter(({ command }) => !isAskedFor(task, command));
  if (canonicalJson(others) !== canonicalJson(task.faults ?? [])) return true;
  const cue = getCue(player, task);
  // The answer is about a delay that lasts for the whole try.
  if (task.drags === 'link')
    return commands.some(
      ({ at, command }) => isAskedFor(task, command) && (at !== cue?.at || !getLinkDelay(command)),
    );
  const cued = commands.find(({ command }) => cue?.matches(command));
  // A drop and an armed crash happen at their message or step, whatever their time.
  if (!cued || cued.command.verb === 'drop' || isArmedCrash(cued.command)) return false;
  return cued.at !== cue?.at;
}

/** @param given The commands that count as made. */
export function compareWithTask(player: Player, task: Task, given: readonly Command[]) {
  const { setup, faults = [], knobs = {}, commands = [] } = task;
  const { scenario, tries } = player;
  const changedKnobs = scenario.knobs.filter(
    (knob) => player.getKnob(knob.id) !== getInitialKnobValue(knob, setup),
  );
  const setUpKeys = faults.map(({ command }) => canonicalJson(command));
  const added = tries
    ? tries.current.commands.flatMap(({ command }) =>
        setUpKeys.includes(canonicalJson(command)) ? [] : command,
      )
    : given.filter(({ verb }) => !HARMLESS_VERBS.includes(verb));
  const otherKnob = changedKnobs.find(({ id }) => !(id in knobs));
  const otherCommand = added.find((command) => !isAskedFor(task, command));
  const unmetKnobs = scenario.knobs.filter(
    ({ id }) => id in knobs && !matchesKnobGoal(player.getKnob(id), knobs[id]),
  );
  const unmetCommand = commands.find((goal) => !given.some((command) => matchesGoal(command, goal)));
  const hasOtherChanges = Boolean(otherKnob ?? otherCommand) || isMistimed(player, task);
  return {
    otherKnob,
    otherCommand,
    unmetKnobs,
    unmetCommand,
    /** The task's answer might be false of such a run. */
    hasOtherChanges,
    isChanged: hasOtherChanges || changedKnobs.length + added.length > 0,
    /** True if the run has exactly the changes that the task asks for. */
    followsTask: !hasOtherChanges && unmetKnobs.length === 0 && !unmetCommand,
  };
}

export type TaskComparison = ReturnType<typeof compareWithTask>;

export const hasGoalNumbers = (player: Player, { numbers = {} }: Task): boolean =>
  Object.entries(numbers).every(([name, range]) => isInRange(player.result().numbers[name], range));
