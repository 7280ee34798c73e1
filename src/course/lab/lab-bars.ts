/** The fault bars of a run in the Lab: the scenario's own faults, and then the learner's. */

import { greatest, groups, sort } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import { formatCommand, getCommandNames } from '#/engine/presentation/format-command';
import { createFormatContext, type FormatContext, formatNode } from '#/engine/presentation/labels';
import type { RunSetup } from '#/engine/runs/record-run';
import {
  type Command,
  type Entry,
  formatFaultBar,
  formatTarget,
  getCommandRole,
  type NodeId,
} from '#/engine/sim';
import { capitalize, formatList } from '#/engine/text';
import { type FaultBar, listMoveBars, listScriptedBars } from '../puzzles/fault-bars';
import { getSpan, isInstant } from '../puzzles/fault-spans';
import { isLasting, type LiveMove } from '../puzzles/live-moves';
import type { LiveSystem } from '../schema/live-system';
import { endsFault } from './read-moves';

type Cut = Extract<LiveMove, { type: 'cut' | 'lose' }>;

export const isCut = (move: LiveMove): move is Cut => move.type === 'cut';

/** Names a lasting fault by the state that it causes, and any other command by what it does. */
function formatLabel(move: Extract<LiveMove, { type: 'command' }>, context: FormatContext): string {
  const { command } = move;
  const target = formatTarget(command, getCommandNames(context));
  if (!isInstant(move)) return formatFaultBar(command, target);
  if (command.verb !== 'invoke') return formatCommand(command, context);
  return `${target}: ${context.labels.formatOperation({ value: null, ...command.op })}`;
}

/** Returns the servers that some cuts separate from the largest group. Clients pass no messages on. */
export function findSeparated(
  { scenario }: LiveSystem,
  { clientRole }: ProtocolModule,
  cuts: readonly Cut[],
): NodeId[] {
  const servers = scenario.nodes.filter(({ role, host }) => role !== clientRole && !host).map(({ id }) => id);
  const sides = new Map(servers.map((id) => [id, [id]]));
  for (const { between } of scenario.links) {
    const [first, second] = between.map((id) => sides.get(id));
    if (!first || !second || cuts.some(({ a, b }) => between.includes(a) && between.includes(b))) continue;
    const joined = [...new Set([...first, ...second])];
    for (const id of joined) sides.set(id, joined);
  }
  const largest = greatest(sides.values(), (side) => side.length);
  return servers.filter((id) => !largest?.includes(id));
}

/** A partition of a cluster cuts many links at once, and is moved as one bar. */
function mergeCuts(system: LiveSystem, module: ProtocolModule, bars: readonly FaultBar[]): FaultBar[] {
  const clients = system.scenario.nodes.filter(({ role }) => role === module.clientRole);
  // A client that is cut off keeps its own bar, because a partition is named after its servers.
  const isOfClient = (cuts: readonly Cut[]) =>
    clients.some(({ id }) => {
      const count = system.scenario.links.filter(({ between }) => between.includes(id)).length;
      return cuts.filter(({ a, b }) => a === id || b === id).length === count;
    });
  const cutBars = bars.filter(({ moves }) => moves.every(isCut) && !isOfClient(moves));
  const getKey = (bar: FaultBar) => (cutBars.includes(bar) ? JSON.stringify(bar.span) : bars.indexOf(bar));
  return groups(bars, getKey).map(([, group]) => {
    const first = group[0] as FaultBar;
    if (group.length === 1) return first;
    const moves = group.flatMap((bar) => bar.moves).filter(isCut);
    const { fromUs, toUs } = first.span;
    const others = cutBars
      .filter((bar) => !group.includes(bar))
      .filter(({ span }) => span.fromUs <= fromUs && (toUs ?? Infinity) <= (span.toUs ?? Infinity))
      .flatMap((bar) => bar.moves.filter(isCut));
    const before = findSeparated(system, module, others);
    const separated = findSeparated(system, module, [...others, ...moves]).filter(
      (id) => !before.includes(id),
    );
    const names = formatList(separated.map((id) => formatNode(system.scenario, id)));
    const areApart = moves.some(({ a, b }) => separated.includes(a) && separated.includes(b));
    const label =
      separated.length > 0
        ? capitalize(`${names} cut off${areApart ? ' separately' : ''}`)
        : `${moves.length} links cut`;
    return { ...first, label, moves };
  });
}

/** Leaves out the learner's faults and what they cause. Their repairs stay, because one may end a scripted fault. */
function omitOwnFaults(trace: readonly Entry[], { commands }: RunSetup): Entry[] {
  const isFault = (command: Command) => ['instant', 'lasting'].includes(getCommandRole(command));
  const own = new Set(commands.map(({ command }) => command).filter(isFault));
  const ids = new Set(
    trace.filter((entry) => entry.type === 'command' && own.has(entry.command)).map(({ id }) => id),
  );
  return trace.filter(({ id, cause }) => !ids.has(id) && !ids.has(cause));
}

/** The repair of a scripted fault also ends a fault that the learner has since put before it. */
function endAtRepair(bar: FaultBar, { commands }: RunSetup): FaultBar {
  const { fromUs, toUs } = bar.span;
  const repair = commands
    .filter(({ at }) => fromUs < at && at < (toUs ?? Infinity))
    .find(({ command }) => bar.moves.every((move) => isLasting(move) && endsFault(command, move)));
  return repair ? { ...bar, span: { fromUs, toUs: repair.at } } : bar;
}

/** @param trace That of `setup`'s whole run. */
export function listLabBars(
  system: LiveSystem,
  module: ProtocolModule,
  moves: readonly LiveMove[],
  setup: RunSetup,
  trace: readonly Entry[],
): FaultBar[] {
  const context = createFormatContext(system.scenario, module);
  const commandBars = moves
    .filter((move) => move.type === 'command')
    .map((move): FaultBar => {
      // A command on a message stays with that message.
      const editing = 'message' in move.command ? 'none' : 'whole';
      const label = capitalize(formatLabel(move, context));
      return {
        label,
        span: getSpan(system, moves, move),
        editing: isInstant(move) ? editing : 'ends',
        moves: [move],
      };
    });
  const own = [...mergeCuts(system, module, listMoveBars(system, module, moves, trace)), ...commandBars].map(
    (bar) => endAtRepair(bar, setup),
  );
  return [
    ...listScriptedBars(system.scenario, module, omitOwnFaults(trace, setup)),
    ...sort(own, (bar) => moves.indexOf(bar.moves[0] as LiveMove)),
  ];
}
