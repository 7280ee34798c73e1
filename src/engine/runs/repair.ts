/** Ends every fault of a run and lets a copy of it go on, to find out whether its harm stays. */

import type { ProtocolModule } from '#/engine/contracts';
import { createKnobCommand, readKnobValue } from '#/engine/scenario/knobs';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { getRecoveryPeriod } from '#/engine/scenario/time-limit';
import {
  type Command,
  canonicalJson,
  getCommandRole,
  type HistoryEvent,
  type Json,
  listRepairs,
  type Micros,
  type RunCheckpoint,
  Simulation,
  SizeLimitError,
  type View,
} from '#/engine/sim';

/** Bounds the work of a repaired run that never settles. */
const MAX_RECOVERY_EVENTS = 1_000_000;

/**
 * Returns the commands that end every fault, to be applied in order and at one time, or none if no fault is
 * active. Design settings stay, and so does a lost disk.
 */
export function getRepairCommands(
  scenario: Scenario,
  view: View,
  history: readonly HistoryEvent[],
): readonly Command[] {
  const commands = [
    ...endScriptedFaults(scenario, view, history),
    ...resetFailureKnobs(scenario, view),
    ...listRepairs(view),
  ];
  return commands.length === 0 ? [] : [{ verb: 'repair' }, ...commands];
}

/** Ends the timed faults that a view doesn't reveal as faults: parameters, calls, latency and bandwidth. */
function endScriptedFaults(
  { script = [] }: Scenario,
  view: View,
  history: readonly HistoryEvent[],
): Command[] {
  const timedFaults = script.filter((item) => 'endCommand' in item);
  if (timedFaults.length === 0) return [];
  const toKey = (command: unknown) => canonicalJson(command as Json);
  const applied = history.flatMap((item) => (item.type === 'command' ? toKey(item.command) : []));
  const endCommands = timedFaults.flatMap(({ command, endCommand }): Command[] => {
    // A knob may have changed the fault's value, so a parameter is compared with its healthy value instead.
    if (endCommand.verb === 'set')
      return view.params[endCommand.param] === endCommand.value ? [] : [endCommand];
    if (endCommand.verb !== 'invoke' && endCommand.verb !== 'rule') return [];
    const isActive = applied.lastIndexOf(toKey(command)) > applied.lastIndexOf(toKey(endCommand));
    return isActive ? [endCommand as Command] : [];
  });
  return [...new Map(endCommands.map((command) => [toKey(command), command])).values()];
}

/** Knobs of the script, of link failures and of clocks need no command of their own. */
const resetFailureKnobs = ({ knobs }: Scenario, view: View): Command[] =>
  knobs.flatMap((knob) => {
    const { bind, healthy } = knob;
    if (healthy === undefined || 'scripted' in bind || 'rule' in bind || 'clock' in bind) return [];
    const command = createKnobCommand(knob, healthy, view);
    const isHealthy =
      command.verb === 'set'
        ? view.params[command.param] === command.value
        : readKnobValue(knob, view) === healthy;
    return isHealthy ? [] : [command];
  });

/** Whether a command is of a kind that `getRepairCommands` returns after its leading `repair`. */
function endsFault(command: Command, { script = [], knobs }: Scenario): boolean {
  if (getCommandRole(command) === 'repair') return true;
  return [
    ...script.flatMap((item) => ('endCommand' in item ? [item.endCommand] : [])),
    ...knobs.flatMap((knob) =>
      'param' in knob.bind && knob.healthy !== undefined ? [createKnobCommand(knob, knob.healthy)] : [],
    ),
  ].some((other) => canonicalJson(other as Json) === canonicalJson(command as Json));
}

/** A step, a timed command or a trace entry. */
type TimedItem = { readonly at: Micros; readonly command?: Command };

/** Whether `items[index]` is one of the commands that follow a `repair`. To the user, they are all one command. */
function isPartOfRepair(items: readonly TimedItem[], index: number, scenario: Scenario): boolean {
  const item = items[index];
  if (!item?.command) return false;
  for (let i = index; items[i]?.at === item.at; i--) {
    const command = items[i]?.command;
    if (command?.verb === 'repair') return i < index;
    if (command && !endsFault(command, scenario)) return false;
  }
  return false;
}

/** Leaves only the leading `repair` of each repair. */
export const collapseRepairs = <Item extends TimedItem>(items: readonly Item[], scenario: Scenario): Item[] =>
  items.filter((_, index) => !isPartOfRepair(items, index, scenario));

export interface RepairedRun {
  readonly view: View;
  /** The whole history, from the start of the original run. */
  readonly history: readonly HistoryEvent[];
}

/**
 * Applies `commands` to a copy of a finished run, right after its last event, and simulates until no event is
 * left or its grace period is over. The original run is unchanged.
 * @returns Null if the repair releases more work than the size limit allows.
 */
export function continueAfterRepair(
  scenario: Scenario,
  { protocol }: ProtocolModule,
  { config, state }: RunCheckpoint,
  earlierHistory: readonly HistoryEvent[],
  commands: readonly Command[],
): RepairedRun | null {
  const stop = {
    ...config.stop,
    graceUs: getRecoveryPeriod(scenario),
    events: state.index + MAX_RECOVERY_EVENTS,
  };
  const history: HistoryEvent[] = [];
  const simulation = new Simulation({ ...config, stop }, protocol, { trace: null, history }).restore(state);
  // Starting the nodes may have recorded something, which the earlier history has already.
  history.length = 0;
  try {
    for (const command of commands.length > 0 ? commands : [{ verb: 'repair' } as const])
      simulation.apply(command);
    simulation.run();
  } catch (error) {
    if (error instanceof SizeLimitError) return null;
    throw error;
  }
  return { view: simulation.view(), history: earlierHistory.concat(history) };
}
