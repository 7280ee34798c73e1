/** Turns gestures on the stage into the moves of a try. Doing a fault again while it holds repairs it. */

import { getDefaultStartUs, hasFixedDuration } from '#/course/puzzles/fault-spans';
import {
  addMoves,
  type Fault,
  getLiveMoveId,
  type LastingFault,
  type LiveMove,
  removeMoves,
  type ToolFaultType,
} from '#/course/puzzles/live-moves';
import { formatNode } from '#/engine/presentation/labels';
import { getFaultDefaults, listLinksToIsolate } from '#/engine/scenario/faults';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Micros, NodeId } from '#/engine/sim';
import { clamp } from '#/web/drawing/geometry';
import type { Player } from '#/web/player';
import type { FaultEditor, StageAction } from '#/web/stage/gestures/fault-editor';
import { formatLink, type StageLink, type StageModel } from '#/web/stage/model/stage-model';
import { createFaultTiming, type Edit, type PlayedTry } from './create-fault-timing';
import { formatSent, isSameMessage, listLinkMessages } from './link-messages';

export interface EditedTry extends PlayedTry {
  readonly player: Player;
  /** @param fromUs Where playback goes on. Defaults to the start. */
  play(moves: readonly LiveMove[], fromUs?: Micros): void;
  /** Null ends the preview. */
  preview(moves: readonly LiveMove[] | null): void;
}

/** Lists a menu's actions in the order given. Every fault needs an entry, which is empty if the menu doesn't offer it. */
const toMenu = (actions: Record<ToolFaultType, StageAction | StageAction[]>) => Object.values(actions).flat();

/** Returns the amount of a new delay, in whole milliseconds. Its slider then changes it. */
export const getSuggestedDelayUs = (scenario: Scenario): Micros =>
  1000 * Math.floor(getFaultDefaults(scenario).delayUs / 1000);

const toCut = ({ a, b }: StageLink): LastingFault => ({ type: 'cut', a, b });

/** A cluster doesn't draw its clients' links, so a partition of its servers leaves them alone. */
export function omitHidden(links: readonly StageLink[]): readonly StageLink[] {
  const visible = links.filter(({ isQuiet }) => !isQuiet);
  return visible.length > 0 ? visible : links;
}

/** Returns the nearest stop of the slider that sets a node's clock offset, or null if it has no such slider. */
export function findClockStop({ knobs }: Scenario, node: NodeId, offsetUs: Micros) {
  for (const { id, bind, kind } of knobs) {
    if (!('clock' in bind) || bind.clock !== 'offset' || bind.node !== node) continue;
    if (typeof kind !== 'object' || !('step' in kind)) continue;
    const { scale = 1 } = bind;
    // Adding 0 turns −0 into 0.
    const value = clamp(Math.round(offsetUs / scale / kind.step) * kind.step, kind.min, kind.max) + 0;
    return { id, value, offsetUs: value * scale };
  }
  return null;
}

export function createMoveEditor(edited: EditedTry): FaultEditor {
  const { system, player, moves, play, preview } = edited;
  const { slider } = system;
  const { scenario } = player;
  const delayUs = getSuggestedDelayUs(system.scenario);
  const timing = createFaultTiming(edited);
  const canRepair = !hasFixedDuration(system);

  function toDelay(link: StageLink): LastingFault {
    const [a, b] = link.outward > 0 ? [link.a, link.b] : [link.b, link.a];
    return { type: 'delay', a, b, delayUs };
  }

  const toAction = (tool: StageAction['tool'], label: string, getEdit: () => Edit): StageAction => ({
    tool,
    label,
    apply: () => play(...getEdit()),
  });
  /** @param labels To begin the faults, and to end them. */
  function toggle(
    tool: StageAction['tool'],
    labels: readonly [string, string],
    faults: readonly LastingFault[],
  ) {
    if (!timing.hasAll(faults)) return toAction(tool, labels[0], () => timing.begin(faults));
    return toAction(tool, canRepair ? labels[1] : `Undo: ${labels[0]}`, () => timing.end(faults));
  }

  function listNodeActions(model: StageModel, node: NodeId): StageAction[] {
    const name = formatNode(scenario, node);
    const links = listLinksToIsolate(scenario, player.module.clientRole, node, model.links);
    return toMenu({
      crash: toggle('crash', [`Crash ${name}`, `Restart ${name}`], [{ type: 'crash', node }]),
      cut: toggle('partition', [`Cut off ${name}`, `Reconnect ${name}`], links.map(toCut)),
      delay: toggle(
        'delay',
        [`Delay the links of ${name}`, `Remove the delay of ${name}`],
        links.map(toDelay),
      ),
      drop: [],
      lose: [],
    });
  }

  function listDrops(model: StageModel, link: StageLink): StageAction[] {
    const fromUs = timing.getFromUs();
    const coming = listLinkMessages(
      player,
      model,
      link,
      fromUs > getDefaultStartUs(system, moves) ? fromUs : 0,
    );
    // A link that has nothing left to carry would otherwise ignore the tap.
    const messages = coming.length > 0 ? coming : listLinkMessages(player, model, link, 0);
    const names = messages.map((sent) => formatSent(player, model, sent));
    return messages.map((sent, i) => {
      const { at, from, to, kind, nth } = sent;
      const isOver = at < fromUs && !model.view.messages.some((other) => isSameMessage(other, sent));
      const resumeUs = isOver ? undefined : timing.getResumeUs();
      const isRepeat = names.slice(0, i).some((earlier) => earlier === names[i]);
      const name = isRepeat ? `${names[i]}, number ${nth}` : names[i];
      const move: Fault = { type: 'drop', message: { from, to, kind, nth } };
      const id = getLiveMoveId(move);
      const action = moves.map(getLiveMoveId).includes(id)
        ? toAction('drop', `Deliver ${name}`, () => [removeMoves(moves, [move]), resumeUs])
        : toAction('drop', `Drop ${name}`, () => [addMoves(moves, [move]), resumeUs]);
      return { ...action, id };
    });
  }

  function listLinkActions(model: StageModel, link: StageLink): StageAction[] {
    const name = formatLink(player, link);
    return toMenu({
      crash: [],
      cut: toggle('partition', [`Cut ${name}`, `Repair ${name}`], [toCut(link)]),
      delay: toggle('delay', [`Delay ${name}`, `Remove the delay of ${name}`], [toDelay(link)]),
      drop: listDrops(model, link),
      lose: toggle(
        'drop',
        [`Lose half of the messages on ${name}`, `Stop losing messages on ${name}`],
        [{ type: 'lose', a: link.a, b: link.b }],
      ),
    });
  }

  const bind = scenario.knobs.find(({ id }) => id === slider)?.bind;
  return {
    canRepair,
    asksForNodeFault: moves.some(({ type }) => type === 'action'),
    // Only the slider can set a clock.
    turnableClocks: bind !== undefined && 'clock' in bind && bind.clock === 'offset' && bind.node,
    listActions(model, target) {
      switch (target.type) {
        case 'node':
          return listNodeActions(model, target.node.id);
        case 'link':
          return listLinkActions(model, target.link);
        case 'message': {
          const dropped = addMoves(moves, [{ type: 'drop', message: target.message }]);
          const label = `Drop ${formatSent(player, model, target.message)}`;
          return [{ tool: 'drop', label, apply: () => play(dropped, player.now()) }];
        }
        case 'crack': {
          const label = canRepair ? 'Repair the partition' : 'Undo the partition';
          return [toAction('partition', label, () => timing.end(target.crack.links.map(toCut)))];
        }
        case 'button':
          return [{ tool: 'crash', label: 'Press the button', apply: () => play(moves) }];
      }
    },
    cut(links) {
      if (links.length > 0) play(...timing.begin(omitHidden(links).map(toCut)));
    },
    dragClock(node, wantedUs) {
      const stop = findClockStop(scenario, node, wantedUs);
      const changed = stop ? addMoves(moves, [{ type: 'slider', value: stop.value }]) : moves;
      return {
        offsetUs: stop?.offsetUs ?? 0,
        showResult: () => preview(changed),
        finish: () => play(changed),
      };
    },
    cancelDrag: () => preview(null),
  };
}
