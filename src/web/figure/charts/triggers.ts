/** Finds the triggers of a run: the faults and parameter changes that are marked on its charts. */

import { formatCommand } from '#/engine/presentation/format-command';
import type { FormatContext } from '#/engine/presentation/labels';
import { collapseRepairs } from '#/engine/runs/repair';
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
  return Object.values(scenario.moments ?? {}).find(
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
