/** Turns faults into commands, such that each fault holds for its whole span, and its repair ends no other fault. */

import { greatest, groups, sort } from 'd3-array';
import type { TimedCommand } from '#/engine/scenario/faults';
import { type Command, canonicalJson, getEndCommand, type Micros, type SimulationConfig } from '#/engine/sim';
import type { FaultSpan } from './live-moves';

export interface TimedFault extends FaultSpan {
  readonly begin: Command;
  /** Undefined if nothing undoes the fault. */
  readonly end: Command | undefined;
}

/** A lasting fault of one target. See `getTarget`. */
interface Period extends FaultSpan {
  readonly begin: Command;
  /** The learner's fault that it is a part of. Undefined for the system's own. */
  readonly fault?: TimedFault;
}

interface FaultCommand extends TimedCommand {
  readonly fault: TimedFault;
}

/** Returns one command for each direction of a link, and for each rule. */
function splitByTarget(command: Command): Command[] {
  if (!('links' in command)) return [command];
  const directions = command.links.map((link) => ({ ...command, links: [link] }));
  if (command.verb !== 'rule') return directions;
  return directions.flatMap((direction) =>
    Object.entries(command.rules).map(([rule, value]) => ({ ...direction, rules: { [rule]: value } })),
  );
}

/** Names what a fault or its repair changes. A node has one status, so a crash and a pause have the same target. */
function getTarget(command: Command): string {
  const repair = getEndCommand(command) ?? command;
  return repair.verb === 'restart' || repair.verb === 'resume'
    ? `status ${repair.node}`
    : canonicalJson(repair);
}

/** Ranks the faults of one target. While several hold, the most severe is in force. */
function getSeverity(command: Command): number {
  if (command.verb === 'rule') return Number(Object.values(command.rules)[0]);
  if (command.verb === 'slow') return command.factor;
  if (command.verb === 'crash') return command.disk === 'lost' ? 2 : 1;
  return 0;
}

/** False for an instant fault, and for a crash that waits for a handler, because its start isn't known. */
const hasPeriod = (command: Command): boolean =>
  getEndCommand(command) !== undefined && !(command.verb === 'crash' && command.afterEffect !== undefined);

/** Lists the loss and the delay that links start with, and the faults that a script causes at fixed times. */
function listSystemPeriods({ links, script = [] }: Pick<SimulationConfig, 'links' | 'script'>): Period[] {
  const initial = links
    .flatMap(({ between: [a, b], rules, back }) => [
      { link: { from: a, to: b }, ...rules },
      { link: { from: b, to: a }, ...back },
    ])
    .filter(({ loss, delayUs }) => loss || delayUs)
    .map(({ link, loss = 0, delayUs = 0 }): TimedCommand => {
      return { at: 0, command: { verb: 'rule', links: [link], rules: { loss, delayUs } } };
    });
  const scripted = script.filter((item) => 'at' in item);
  const changes = sort([...initial, ...scripted], ({ at }) => at).flatMap(({ at, command }) =>
    splitByTarget(command).map((part) => ({ at, command: part })),
  );
  return groups(changes, ({ command }) => getTarget(command)).flatMap(([, own]) =>
    own.flatMap(({ at, command }, i) =>
      hasPeriod(command) ? { begin: command, fromUs: at, toUs: own[i + 1]?.at ?? null } : [],
    ),
  );
}

/** Returns the commands that replace the fault in force on a target. Undefined stands for no fault. */
function listChanges(from: Command | undefined, to: Command | undefined): Command[] {
  if (canonicalJson(from) === canonicalJson(to)) return [];
  // Only a running node can pause. Any other fault overwrites the one before.
  const needsRepair = !to || (from?.verb === 'crash' && to.verb === 'pause');
  return [from && needsRepair ? getEndCommand(from) : undefined, to].flatMap((command) => command ?? []);
}

/**
 * Lists the commands for one target. The simulator keeps a script off a target that the learner has made faulty, so
 * from then until the target is healthy, these commands also stand in for the script's.
 */
function listTargetCommands(periods: readonly Period[]): FaultCommand[] {
  const edges = sort(new Set(periods.flatMap(({ fromUs, toUs }) => [fromUs, toUs ?? fromUs])));
  const listHolding = (at: Micros) =>
    periods.filter(({ fromUs, toUs }) => fromUs <= at && at < (toUs ?? Infinity));
  const commands: FaultCommand[] = [];
  let inForce: FaultCommand | undefined;
  for (const at of edges) {
    const holding = listHolding(at);
    const fault = holding.find((period) => period.fault)?.fault ?? inForce?.fault;
    if (!fault) continue;
    const next = greatest(holding, ({ begin }) => getSeverity(begin))?.begin;
    commands.push(...listChanges(inForce?.command, next).map((command) => ({ at, command, fault })));
    inForce = next && { at, command: next, fault };
  }
  return commands;
}

/** Joins a fault's equal commands on both directions of a link. */
function joinDirections(commands: readonly TimedCommand[]): TimedCommand[] {
  return groups(commands, ({ at, command }) => canonicalJson([at, { ...command, links: [] }])).map(
    ([, equal]) => {
      const { at, command } = equal[0] as TimedCommand;
      const links = equal.flatMap((part) => ('links' in part.command ? part.command.links : []));
      return { at, command: 'links' in command ? { ...command, links } : command };
    },
  );
}

/**
 * Lists the commands that begin and end a learner's faults, fault by fault. A target stays faulty for as long as any
 * fault holds on it, so a cut that ends during a scripted cut is healed when that one ends.
 * @param system Its links' initial rules and its script. A scripted fault that waits for an event isn't considered.
 */
export function listFaultCommands(
  faults: readonly TimedFault[],
  system: Pick<SimulationConfig, 'links' | 'script'>,
): TimedCommand[] {
  const lasting = faults.filter(({ begin, end }) => end && hasPeriod(begin));
  const own = lasting.flatMap((fault) =>
    splitByTarget(fault.begin).map((begin): Period => ({ ...fault, begin, fault })),
  );
  const commands = groups([...own, ...listSystemPeriods(system)], ({ begin }) => getTarget(begin)).flatMap(
    ([, periods]) => listTargetCommands(periods),
  );
  return faults.flatMap((fault) => {
    if (lasting.includes(fault)) return joinDirections(commands.filter((timed) => timed.fault === fault));
    const { begin, end, fromUs, toUs } = fault;
    return [{ at: fromUs, command: begin }, ...(end && toUs !== null ? [{ at: toUs, command: end }] : [])];
  });
}
