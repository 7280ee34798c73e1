/** Formats repairs and branches. */

import { describeCommand, formatCommand, getCommandNames } from '#/engine/scenario/format-command';
import type { FormatContext } from '#/engine/scenario/labels';
import type { Branch, Command, Entry } from '#/engine/sim';
import { capitalize, formatList, formatTime } from '#/engine/text';

/** Says what one command of a repair has achieved. */
function formatRepairEffect(command: Command, context: FormatContext): string | [] {
  if (command.verb === 'set' || command.verb === 'invoke') return [];
  if (command.verb === 'heal' || command.verb === 'rule') return 'the network works again';
  return describeCommand(command, getCommandNames(context)).effect;
}

/** Says what the latest repair among the entries did to nodes and links, or returns null if there was none. */
export function formatRepair(entries: readonly Entry[], context: FormatContext): string | null {
  const commands = entries.filter((entry) => entry.type === 'command');
  const repair = commands.findLast(({ command }) => command.verb === 'repair');
  if (!repair) return null;
  const effects = commands
    .filter(({ id, at }) => id > repair.id && at === repair.at)
    .flatMap(({ command }) => formatRepairEffect(command, context));
  return `Everything repaired${effects.length > 0 ? `: ${formatList([...new Set(effects)])}` : ''}.`;
}

/**
 * Names a branch after the command that created it: "Cut browser–payment at 84 ms", "Without: cut
 * browser–payment at 84 ms" or "The first run".
 */
export function formatBranch(branch: Pick<Branch, 'cause'>, context: FormatContext): string {
  const { cause } = branch;
  if (cause === null) return 'The first run';
  const description = `${formatCommand(cause.command, context)} at ${formatTime(cause.at)}`;
  return cause.isUndo ? `Without: ${description}` : capitalize(description);
}
