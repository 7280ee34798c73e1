/** Adds the Lab's further faults to the puzzles' editor, and lets it repair a scenario's own faults too. */

import { findSeparated, isCut } from '#/course/lab/lab-bars';
import { endsFault } from '#/course/lab/read-moves';
import { getSpan, getSpanFrom, isInstant, placeFaults } from '#/course/puzzles/fault-spans';
import { setUpTry } from '#/course/puzzles/live';
import {
  addMoves,
  getDirections,
  isLasting,
  type LastingFault,
  type LiveMove,
} from '#/course/puzzles/live-moves';
import type { LiveSystem } from '#/course/schema/live-system';
import { formatNode } from '#/engine/presentation/labels';
import { getFaultDefaults, listLinksToIsolate, type TimedCommand } from '#/engine/scenario/faults';
import type { Command, FaultVerb, MessageName, Micros, NodeId } from '#/engine/sim';
import { formatDuration, formatList } from '#/engine/text';
import { createFaultTiming, type Edit } from '#/web/puzzle/live/create-fault-timing';
import {
  createMoveEditor,
  type EditedTry,
  findClockStop,
  omitHidden,
} from '#/web/puzzle/live/create-move-editor';
import { formatSent, isSameMessage } from '#/web/puzzle/live/link-messages';
import type { FaultEditor, StageAction, StageTool, Target } from '#/web/stage/gestures/fault-editor';
import {
  formatLink,
  isDirectionCut,
  joins,
  type StageLink,
  type StageModel,
} from '#/web/stage/model/stage-model';
import { findCrashPoints } from './find-crash-points';

const SLOW_FACTOR = 4;

/** A menu's actions, in order. Every fault of its target needs an entry, which is false if the menu doesn't offer it. */
type Menu<Verb extends string> = Record<Verb, StageAction | StageAction[] | false>;

const listMenu = (menu: Menu<string>): StageAction[] =>
  Object.values(menu).flatMap((actions) => actions || []);

/**
 * Adds a command at a time. One that meets another instant command follows it by a microsecond, to keep their order.
 * @returns Also the time that it got.
 */
export function addCommand(
  system: LiveSystem,
  moves: readonly LiveMove[],
  { at, command }: TimedCommand,
): readonly [moves: readonly LiveMove[], atUs: Micros] {
  const fault = { type: 'command', command } as const;
  const isTaken = moves.some(
    (move) => move.type === 'command' && isInstant(move) && getSpan(system, moves, move).fromUs === at,
  );
  if (isTaken) return addCommand(system, moves, { at: at + 1, command });
  return [placeFaults(system, moves, [fault], getSpanFrom(system, fault, at)), at];
}

function listCutDirections(move: LiveMove) {
  if (move.type === 'cut') return getDirections(move);
  return move.type === 'command' && move.command.verb === 'cut' ? move.command.links : [];
}

export function createLabEditor(edited: EditedTry): FaultEditor {
  const { system, player, moves, play, preview } = edited;
  const { scenario, module } = player;
  const base = createMoveEditor(edited);
  const timing = createFaultTiming(edited);
  const { delayUs } = getFaultDefaults(system.scenario);
  const { getFromUs } = timing;

  const fault = (label: string, command: Command, getAtUs = getFromUs): StageAction => ({
    tool: 'menu',
    label,
    apply: () => play(...addCommand(system, moves, { at: getAtUs(), command })),
  });

  function holdsNow(move: LastingFault): boolean {
    const { fromUs, toUs } = getSpan(system, moves, move);
    return fromUs <= timing.getNow() && timing.getNow() < (toUs ?? Infinity);
  }

  /** Ends the learner's faults that the command would end. Only the scenario's own need the command itself. */
  function endFaults(command: Command): Edit {
    const at = timing.getNow();
    const own = moves.filter(isLasting).filter((move) => endsFault(command, move) && holdsNow(move));
    if (own.length === 0) return addCommand(system, moves, { at, command });
    const [ended] = timing.end(own);
    const ownLinks = own.flatMap(listCutDirections);
    const scripted = (command.verb === 'heal' ? command.links : [])
      .filter((link) => isDirectionCut(player.view(), link))
      .filter((link) => !ownLinks.some(({ from, to }) => from === link.from && to === link.to));
    if (scripted.length === 0) return [ended, at];
    return addCommand(system, ended, { at, command: { verb: 'heal', links: scripted } });
  }

  const repair = (tool: StageTool, label: string, command: Command): StageAction => ({
    tool,
    label,
    apply: () => play(...endFaults(command)),
  });
  const heal = (label: string, links: readonly StageLink[]) =>
    repair('partition', label, { verb: 'heal', links: links.flatMap(getDirections) });

  /** Each takes the place of the puzzles' action for its tool. */
  function listOverrides(model: StageModel, target: Target): StageAction[] {
    if (target.type === 'crack') return [heal('Repair the partition', target.crack.links)];
    if (target.type === 'link' && target.link.isCut)
      return [heal(`Repair ${formatLink(player, target.link)}`, [target.link])];
    // A puzzle's drop can't name the copy of a message.
    if (target.type === 'message' && target.message.copy) {
      const { from, to, kind, nth, copy } = target.message;
      const message = { from, to, kind, nth, copy };
      const label = `Drop ${formatSent(player, model, message)}`;
      return [{ ...fault(label, { verb: 'drop', message }, timing.getNow), tool: 'drop' }];
    }
    if (target.type !== 'node') return [];
    const { id: node, status } = target.node;
    const name = formatNode(scenario, node);
    const links = listLinksToIsolate(scenario, module.clientRole, node, model.links);
    return [
      status === 'paused' && repair('menu', `Resume ${name}`, { verb: 'resume', node }),
      status === 'crashed' && repair('crash', `Restart ${name}`, { verb: 'restart', node }),
      links.length > 0 && omitHidden(links).every(({ isCut }) => isCut) && heal(`Reconnect ${name}`, links),
    ].filter((action) => action !== false);
  }

  /** Offers to put a server on the side of those that are cut off already, from the start of their partition. */
  function listJoinedCuts({ links }: StageModel, node: NodeId): StageAction[] {
    const cuts = moves.filter(isCut).filter(holdsNow);
    const [first] = cuts;
    const separated = findSeparated(system, module, cuts);
    const isClient = scenario.nodes.some(({ id, role }) => id === node && role === module.clientRole);
    if (!system.isContinuous || !first || isClient || separated.length === 0 || separated.includes(node))
      return [];
    const side = [...separated, node];
    const isInside = ({ a, b }: Pick<StageLink, 'a' | 'b'>) => side.includes(a) && side.includes(b);
    const added = omitHidden(listLinksToIsolate(scenario, module.clientRole, node, links))
      .filter((link) => !isInside(link))
      .map(({ a, b }) => ({ type: 'cut', a, b }) as const);
    const kept = moves.filter((move) => !cuts.some((cut) => cut === move && isInside(cut)));
    const span = getSpan(system, moves, first);
    const label = `Cut off ${formatList(side.map((id) => formatNode(scenario, id)))} together`;
    const apply = () => play(placeFaults(system, kept, added, span), span.fromUs);
    return [{ tool: 'partition', label, isAlternative: true, apply }];
  }

  function listNodeFaults({ view }: StageModel, node: NodeId): StageAction[] {
    const name = formatNode(scenario, node);
    const { status, slowdown = 1, hasDiskData = false } = view.nodes.find(({ id }) => id === node) ?? {};
    const menu: Menu<FaultVerb<'node'>> = {
      pause: status === 'running' && fault(`Pause ${name}`, { verb: 'pause', node }),
      slow:
        slowdown > 1
          ? repair('menu', `Give ${name} its full speed`, { verb: 'slow', node, factor: 1 })
          : fault(`Make ${name} ${SLOW_FACTOR}× slower`, { verb: 'slow', node, factor: SLOW_FACTOR }),
      // At the start, there would be nothing on the disk yet.
      crash:
        hasDiskData &&
        fault(`Crash ${name} and wipe its disk`, { verb: 'crash', node, disk: 'lost' }, timing.getNow),
      clock: [
        fault(`Set its clock ${formatDuration(delayUs)} forward`, { verb: 'clock', node, stepUs: delayUs }),
        fault(`Set its clock ${formatDuration(delayUs)} back`, { verb: 'clock', node, stepUs: -delayUs }),
      ],
    };
    return listMenu(menu);
  }

  function listMessageFaults(model: StageModel, { from, to, kind, nth, copy }: MessageName): StageAction[] {
    const message = { from, to, kind, nth, copy };
    const name = formatSent(player, model, message);
    const isHeld = model.view.messages.some(
      (other) => isSameMessage(other, message) && other.status === 'held',
    );
    const menu: Menu<FaultVerb<'message'>> = {
      // The puzzles' editor offers it.
      drop: false,
      delay: fault(`Delay only ${name}`, { verb: 'delay', message, byUs: delayUs }, timing.getNow),
      duplicate: fault(`Duplicate ${name}`, { verb: 'duplicate', message }, timing.getNow),
      hold: fault(`Hold ${name}`, { verb: 'hold', message }, timing.getNow),
    };
    const actions = isHeld
      ? [repair('menu', `Release ${name}`, { verb: 'release', message })]
      : listMenu(menu);
    return actions.map((action) => ({ ...action, id: `${action.label} ${kind} ${nth} ${copy}` }));
  }

  function listLinkFaults(model: StageModel, link: StageLink): StageAction[] {
    const cuts = getDirections(link)
      .filter((direction) => !isDirectionCut(model.view, direction))
      .map((direction) => {
        const way = `from ${formatNode(scenario, direction.from)} to ${formatNode(scenario, direction.to)}`;
        return fault(link.isCut ? `Also cut ${way}` : `Cut only ${way}`, { verb: 'cut', links: [direction] });
      });
    // The puzzles' editor offers loss and delay.
    const menu: Menu<FaultVerb<'links'>> = { cut: cuts, rule: false };
    // The keyboard reaches a message through its link.
    const messages = model.scene.sampleEvery
      ? []
      : model.view.messages.filter((message) => joins(link, message));
    return [...listMenu(menu), ...messages.flatMap((message) => listMessageFaults(model, message))];
  }

  function listFurtherFaults(model: StageModel, target: Target): StageAction[] {
    if (target.type === 'node')
      return [...listJoinedCuts(model, target.node.id), ...listNodeFaults(model, target.node.id)];
    if (target.type === 'link') return listLinkFaults(model, target.link);
    return target.type === 'message' ? listMessageFaults(model, target.message) : [];
  }

  /** Sets a clock for the whole run, with its slider if it has one. */
  function setClock(node: NodeId, offsetUs: number) {
    const stop = findClockStop(scenario, node, offsetUs);
    if (stop)
      return { ...stop, moves: addMoves(moves, [{ type: 'setting', id: stop.id, value: stop.value }]) };
    const others = moves.filter(
      (move) => !(move.type === 'command' && move.command.verb === 'clock' && move.command.node === node),
    );
    const command = { verb: 'clock', node, offsetUs: Math.round(offsetUs) } as const;
    return { offsetUs, moves: offsetUs === 0 ? others : addCommand(system, others, { at: 0, command })[0] };
  }

  return {
    ...base,
    turnableClocks: true,
    listActions(model, target) {
      const overrides = listOverrides(model, target);
      const usual = base
        .listActions(model, target)
        .filter(({ tool }) => !overrides.some((other) => other.tool === tool))
        .map((action) => {
          if (target.type !== 'node' || action.tool !== 'partition') return action;
          const links = listLinksToIsolate(scenario, module.clientRole, target.node.id, model.links);
          return { ...action, apply: () => base.cut(links) };
        });
      return [...overrides, ...usual, ...listFurtherFaults(model, target)];
    },
    listCrashPoints: (node) =>
      findCrashPoints(player, setUpTry(system, module, moves), node, getFromUs()).map((point) => ({
        tool: 'crash',
        label: point.label,
        apply: () => play(addCommand(system, moves, point)[0], getFromUs()),
      })),
    dragClock(node, wantedUs) {
      const set = setClock(node, wantedUs);
      return { offsetUs: set.offsetUs, showResult: () => preview(set.moves), finish: () => play(set.moves) };
    },
  };
}
