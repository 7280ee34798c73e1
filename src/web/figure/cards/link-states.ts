/** Summarizes the faults and traffic of each link, for drawing. */

import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Command, LinkView, NodeView, View } from '#/engine/sim';
import { formatNode } from '../format/names';
import { formatTime } from '../format/time';
import { measureText } from './card-canvas';
import { type Box, centerBox, minBy, moveInside, sumOverlaps } from './geometry';
import type { LinkLayout, StageLayout } from './stage-layout';
import type { StageMessage } from './stage-messages';

type LinkFault = 'cut' | 'delayed' | 'lost';

export interface LinkState {
  readonly link: LinkLayout;
  readonly fault: LinkFault | null;
  /** Such as "cut" or "+60 ms". Empty without a fault. */
  readonly faultText: string;
  /** The number of messages on the link. Under load, the number per second. */
  readonly traffic: number;
  /** True under load, while requests on the link are refused. */
  readonly isOverloaded: boolean;
  /** The place of the fault's icon and text, or null if they are left out. */
  readonly tag: Box | null;
}

/** With more faulty links, the tags would hide the drawing. The chips still name every fault. */
const MAX_TAGS = 3;

function getFault(
  { a, b }: LinkLayout,
  view: View,
  scenario: Scenario,
): Pick<LinkState, 'fault' | 'faultText'> {
  const directions = view.links.filter(
    ({ from, to }) => (from === a && to === b) || (from === b && to === a),
  );
  /** Names the receiver, if only one direction has the fault. */
  const formatDirection = ([first, second]: readonly LinkView[]) =>
    first && !second ? ` to ${formatNode(scenario, first.to)}` : '';
  const cuts = directions.filter(({ cut }) => cut);
  if (cuts.length > 0) return { fault: 'cut', faultText: `cut${formatDirection(cuts)}` };
  const delayUs = Math.max(...directions.map(({ rules }) => rules.delayUs));
  if (delayUs > 0) return { fault: 'delayed', faultText: `+${formatTime(delayUs)}` };
  const loss = Math.max(...directions.map(({ rules }) => rules.loss));
  const suffix = formatDirection(directions.filter(({ rules }) => rules.loss > 0));
  if (loss > 0) return { fault: 'lost', faultText: `${Math.round(loss * 100) || '<1'} % lost${suffix}` };
  return { fault: null, faultText: '' };
}

/** @param hasCrack True if a partition is drawn, which explains the cut links. */
export function getLinkStates(
  layout: StageLayout,
  view: View,
  scenario: Scenario,
  messages: readonly StageMessage[],
  hasCrack: boolean,
): readonly LinkState[] {
  const states = layout.links.map((link) => ({ link, ...getFault(link, view, scenario) }));
  const tagged = states.filter(({ fault }) => fault !== null && !(fault === 'cut' && hasCrack));
  const taken = [...layout.boxes];
  return states.map((state) => {
    const { a, b, handle } = state.link;
    const own = messages.filter(
      ({ from, to, style }) => style !== 'lost' && [a, b].includes(from) && [a, b].includes(to),
    );
    const traffic = own.reduce((sum, { count }) => sum + count, 0);
    const isOverloaded = own.some(({ isRate, style }) => isRate && style === 'refusal');
    if (!tagged.includes(state) || tagged.length > MAX_TAGS)
      return { ...state, traffic, isOverloaded, tag: null };
    const size = { width: measureText(state.faultText, { isBold: true }) + 18, height: 16 };
    const side = size.width / 2 + 6;
    const candidates = [
      [0, -22],
      [0, 22],
      [side, 0],
      [-side, 0],
    ].map(([x = 0, y = 0]) => moveInside(centerBox({ x: handle.x + x, y: handle.y + y }, size), layout));
    const box = minBy(candidates, (candidate) => sumOverlaps(candidate, taken)) as Box;
    const tag = sumOverlaps(box, taken) < 40 ? box : null;
    if (tag) taken.push(tag);
    return { ...state, traffic, isOverloaded, tag };
  });
}

/** Returns a view in which node and link faults appear to be applied. It is only for drawing a preview. */
export const previewCommands = (view: View, commands: readonly Command[]): View =>
  commands.reduce(previewCommand, view);

function previewCommand(view: View, command: Command): View {
  if (command.verb === 'crash' || command.verb === 'pause') {
    const status: NodeView['status'] = command.verb === 'crash' ? 'crashed' : 'paused';
    return {
      ...view,
      nodes: view.nodes.map((node) => (node.id === command.node ? { ...node, status } : node)),
    };
  }
  if (command.verb !== 'cut' && command.verb !== 'heal' && command.verb !== 'rule') return view;
  const links = view.links.map((link) => {
    if (!command.links.some(({ from, to }) => from === link.from && to === link.to)) return link;
    if (command.verb !== 'rule') return { ...link, cut: command.verb === 'cut' };
    return { ...link, rules: { ...link.rules, ...command.rules } };
  });
  return { ...view, links };
}
