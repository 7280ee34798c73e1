/** Reads the lanes of a timeline from a run: their names, their messages, and their crashes and pauses. */

import type { Tone } from '#/engine/contracts';
import { getMessageText } from '#/engine/contracts/labels';
import { getLabels } from '#/engine/presentation/labels';
import { type MessageFate, readMessages, readPartitions, readSpans } from '#/engine/presentation/read-trace';
import { getScene } from '#/engine/presentation/scenes';
import { type Entry, type EntryOf, formatSuggestion, type LinkRef } from '#/engine/sim';
import type { PictureIcon } from '../cards';
import { type Dynamic, resolve } from '../definition';
import type { PictureRun } from '../picture-run';
import type { TimelineLane, TimelineMessage } from './drawing';

/** A node's id. The label defaults to its name, and the icon to that in the protocol's labels. */
export type LaneOptions =
  | string
  | { readonly node: string; readonly label?: string; readonly icon?: PictureIcon };

/** The kinds of message to draw. `true` takes the protocol's text. A function can return null to hide a message. */
export type MessageOptions = Readonly<Record<string, true | Dynamic<string | null, [EntryOf<'sent'>]>>>;

export const getLaneNode = (lane: LaneOptions): string => (typeof lane === 'string' ? lane : lane.node);

function getLabelContext({ finished }: PictureRun) {
  const getName = (id: string) => finished.nodes.find((node) => node.id === id)?.label ?? id;
  return { params: finished.view.params, getName };
}

export function describeLanes(lanes: readonly LaneOptions[], run: PictureRun): readonly TimelineLane[] {
  const { view } = run.finished;
  const { getName } = getLabelContext(run);
  const { icons } = run.runner.module.labels;
  return lanes.map((lane) => {
    const node = getLaneNode(lane);
    const ids: readonly string[] = view.nodes.map(({ id }) => id);
    if (!ids.includes(node)) throw new Error(`There is no node ${node}.${formatSuggestion(node, ids)}`);
    const { role = '' } = view.nodes.find(({ id }) => id === node) ?? {};
    const { label = getName(node), icon = icons[node] ?? icons[role] ?? 'server' } =
      typeof lane === 'string' ? {} : lane;
    return { label, icon };
  });
}

interface TimedMessage extends Omit<TimelineMessage, 'from' | 'until' | 'isFuture'> {
  readonly start: Entry;
  /** Null if it is still on its link at the end. */
  readonly end: Entry | null;
  /** When it arrives or is lost. Null if that is after the run. */
  readonly endAt: number | null;
}

/** Even a message that is lost at once needs room for its label. */
const LOOKS: Readonly<Record<MessageFate, Pick<TimedMessage, 'fate' | 'reach'>>> = {
  delivered: { fate: 'delivered', reach: 1 },
  lost: { fate: 'lost', reach: 0.7 },
  'receiver down': { fate: 'lost', reach: 0.86 },
  held: { fate: 'in flight', reach: 0.7 },
  'in flight': { fate: 'in flight', reach: 0.7 },
};

/** Returns the messages between the lanes' nodes, in the order of sending, with their colours on the stage. */
export function findMessages(
  run: PictureRun,
  nodes: readonly string[],
  options: MessageOptions | undefined,
): readonly TimedMessage[] {
  const { scenario, module } = run.runner;
  const labels = getLabels(scenario, module);
  const scene = getScene(scenario, module);
  const context = { ...getLabelContext(run), history: run.finished };
  const { trace, view } = run.finished;
  return readMessages(labels, trace, view).flatMap(({ start, sent, end, endAt, fate }) => {
    const [sender, receiver] = [nodes.indexOf(sent.from), nodes.indexOf(sent.to)];
    const wording = options ? options[sent.kind] : true;
    if (sender < 0 || receiver < 0 || sender === receiver || wording === undefined) return [];
    const text = wording === true ? getMessageText(labels, sent, context) : resolve(wording, sent);
    if (text === null) return [];
    // A message can't be marked as harmed, so its tone is never `wrong`.
    const tone = (scene.drawMessage(sent, context)?.tone ?? 'plain') as Tone;
    const hasEnded = end !== null || endAt < view.at;
    return { text, tone, sender, receiver, start, end, endAt: hasEnded ? endAt : null, ...LOOKS[fate] };
  });
}

/** Returns the periods in which a lane's node is crashed or paused. `end` is null if it stays so. */
export function findOutages({ finished, runner }: PictureRun, nodes: readonly string[]) {
  return readSpans(runner.module.labels, finished.trace)
    .filter(({ kind, node }) => kind !== 'leader' && nodes.includes(node))
    .map(({ text, tone, node, start, end }) => ({ text, tone, row: nodes.indexOf(node), start, end }));
}

/**
 * Returns the periods in which the network is split between the lane `row` and the next lane. `end` is null if it
 * stays so. Lanes without a cut link, such as clients, may be on either side. A one-way cut is no partition.
 */
export function findPartitions({ finished }: PictureRun, nodes: readonly string[]) {
  const partitions: { row: number; start: Entry; end: Entry | null }[] = [];
  for (const { links, start, end } of readPartitions(finished.trace)) {
    const row = findSplitRow(links, nodes);
    const previous = partitions.at(-1);
    if (previous?.row === row && previous.end?.at === start.at) previous.end = end;
    else if (row >= 0) partitions.push({ row, start, end });
  }
  return partitions;
}

/** Returns the lane after which the cut links split the network, or -1. */
function findSplitRow(cutLinks: readonly LinkRef[], nodes: readonly string[]): number {
  const isCutFrom = (a: string, b: string) => cutLinks.some(({ from, to }) => from === a && to === b);
  const isCut = (a: string, b: string) => isCutFrom(a, b) && isCutFrom(b, a);
  const isAffected = (a: string) => nodes.some((b) => isCut(a, b));
  return nodes.findIndex((_, row) => {
    const above = nodes.slice(0, row + 1).filter(isAffected);
    const below = nodes.slice(row + 1).filter(isAffected);
    return above.length > 0 && below.length > 0 && above.every((a) => below.every((b) => isCut(a, b)));
  });
}
