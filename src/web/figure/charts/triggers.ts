/** Finds the triggers of a run: the faults and parameter changes that are marked on its charts. */

import { formatCommand } from '#/engine/scenario/format-command';
import type { FormatContext } from '#/engine/scenario/labels';
import { collapseRepairs, isPartOfRepair } from '#/engine/scenario/repair';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Command, Entry, Micros } from '#/engine/sim';
import { capitalize } from '#/engine/text';

export interface Trigger {
  readonly entry: number;
  readonly at: Micros;
  readonly label: string;
  readonly command: Command;
}

/** Returns the label that the scenario's `moments` give to the `nth` command with this verb, counting from 1. */
function findMomentLabel(scenario: Scenario, verb: Command['verb'], nth: number): string | undefined {
  return Object.values(scenario.moments).find(
    ({ when }) => when.type === 'command' && when.verb === verb && (when.nth ?? 1) === nth,
  )?.label;
}

function getTriggerLabel(command: Command, context: FormatContext, nth: number): string {
  if (command.verb === 'repair') return 'Everything repaired';
  const { scenario } = context;
  const commandJson = JSON.stringify(command);
  const action = scenario.actions.find((a) => JSON.stringify(a.command) === commandJson);
  return (
    findMomentLabel(scenario, command.verb, nth) ??
    action?.label ??
    capitalize(formatCommand(command, context))
  );
}

/**
 * Returns the accepted commands, except `invoke`, which is part of the load.
 * @param trace Must contain every command since the start of the run.
 */
function findCommands(trace: readonly Entry[], context: FormatContext): readonly Trigger[] {
  const triggers: Trigger[] = [];
  const counts = new Map<string, number>();
  for (const entry of trace) {
    if (entry.type !== 'command' || entry.rejection !== null || entry.command.verb === 'invoke') continue;
    const { command, at, id } = entry;
    const nth = (counts.get(command.verb) ?? 0) + 1;
    counts.set(command.verb, nth);
    triggers.push({ entry: id, at, label: capitalize(getTriggerLabel(command, context, nth)), command });
  }
  return triggers;
}

/** Like `findCommands`, with one trigger for a whole repair. */
export const findTriggers = (trace: readonly Entry[], context: FormatContext): readonly Trigger[] =>
  collapseRepairs(findCommands(trace, context), context.scenario);

/** The time from a command that starts a fault to the command that ends it. */
export interface FaultInterval extends Trigger {
  /** Infinite if the fault doesn't end. */
  readonly to: Micros;
}

const ENDING_VERBS: Readonly<Record<Command['verb'], Command['verb'] | null>> = {
  drop: null,
  hold: null,
  release: null,
  duplicate: null,
  delay: null,
  cut: 'heal',
  heal: null,
  rule: 'rule',
  crash: 'restart',
  disarm: null,
  restart: null,
  pause: 'resume',
  resume: null,
  slow: 'slow',
  clock: null,
  set: 'set',
  invoke: null,
  repair: null,
};

/** Returns the parameter, node or links that a command affects. Only a command on the same target ends a fault. */
function getCommandTarget(command: Command): string {
  if ('param' in command) return command.param;
  if ('node' in command) return String(command.node);
  return 'links' in command ? JSON.stringify(command.links) : '';
}

/** @param trace Must contain every command since the start of the run. */
export function findFaultIntervals(
  trace: readonly Entry[],
  context: FormatContext,
): readonly FaultInterval[] {
  const triggers = findCommands(trace, context);
  const endingTriggers = new Set<Trigger>();
  return triggers.flatMap((trigger, i): FaultInterval[] => {
    if (trigger.command.verb === 'repair') return [{ ...trigger, to: trigger.at }];
    if (isPartOfRepair(triggers, i, context.scenario)) return [];
    const endingVerb = ENDING_VERBS[trigger.command.verb];
    if (endingVerb === null || endingTriggers.has(trigger)) return [];
    const target = getCommandTarget(trigger.command);
    const end = triggers.slice(i + 1).find(({ command }) =>
      // A repair groups the links in its own way, and leaves design parameters as they are.
      command.verb === 'repair'
        ? 'links' in trigger.command
        : command.verb === endingVerb && getCommandTarget(command) === target,
    );
    if (end) endingTriggers.add(end);
    return [{ ...trigger, to: end?.at ?? Number.POSITIVE_INFINITY }];
  });
}
