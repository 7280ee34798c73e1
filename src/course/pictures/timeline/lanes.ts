/** Reads the lanes of a timeline from a run: their names, their messages, and their crashes and pauses. */

import { getDisplay } from '#/engine/presentation/displays';
import { type Entry, type EntryOf, formatSuggestion } from '#/engine/sim';
import type { PictureIcon } from '../cards';
import { type Dynamic, resolve } from '../definition';
import type { PictureRun } from '../picture-run';
import type { TimelineLane, TimelineMessage } from './drawing';

/** A node's id. The label defaults to its name, and the icon to that in the scenario's display. */
export type LaneOptions =
  | string
  | { readonly node: string; readonly label?: string; readonly icon?: PictureIcon };

/** The kinds of message to draw. `true` takes the figure's wording. A function can return null to hide a message. */
export type MessageOptions = Readonly<Record<string, true | Dynamic<string | null, [EntryOf<'sent'>]>>>;

export const getLaneNode = (lane: LaneOptions): string => (typeof lane === 'string' ? lane : lane.node);

function getDisplayContext({ finished }: PictureRun) {
  const getName = (id: string) => finished.nodes.find((node) => node.id === id)?.label ?? id;
  return { params: finished.view.params, getName };
}

export function describeLanes(lanes: readonly LaneOptions[], run: PictureRun): readonly TimelineLane[] {
  const { scenario, module } = run.runner;
  const { view } = run.finished;
  const { getName } = getDisplayContext(run);
  const { icons = {} } = getDisplay(scenario, module);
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

export interface TimedMessage extends Omit<TimelineMessage, 'from' | 'until' | 'isFuture'> {
  readonly start: Entry;
  /** Null while it is in flight. */
  readonly end: Entry | null;
}

/** Returns the messages between the lanes' nodes, in the order of sending. */
export function findMessages(
  run: PictureRun,
  nodes: readonly string[],
  options: MessageOptions | undefined,
): readonly TimedMessage[] {
  const { scenario, module } = run.runner;
  const display = getDisplay(scenario, module);
  const context = getDisplayContext(run);
  const originals = new Map<string, EntryOf<'sent'>>();
  const messages = new Map<string, TimedMessage>();
  for (const entry of run.finished.trace) {
    // A message has reached a paused node, even if that node never resumes to handle it.
    if (entry.type === 'queued')
      for (const [key, message] of messages)
        if (message.start.id === entry.cause)
          messages.set(key, { ...message, end: entry, fate: 'delivered', reach: 1 });
    if (!('copy' in entry)) continue;
    const [sender, receiver] = [nodes.indexOf(entry.from), nodes.indexOf(entry.to)];
    const wording = options ? options[entry.kind] : true;
    if (sender < 0 || receiver < 0 || sender === receiver || wording === undefined) continue;
    const name = `${entry.from} ${entry.to} ${entry.kind} ${entry.nth}`;
    const key = `${name} ${entry.copy}`;
    if (entry.type === 'sent') originals.set(name, entry);
    const [original, message] = [originals.get(name), messages.get(key)];
    if (original && (entry.type === 'sent' || entry.type === 'duplicated')) {
      const { label, isReply } = { ...module.labels.getMessage(entry.kind), ...scenario.kinds?.[entry.kind] };
      const text =
        wording === true ? (display.formatMessage?.(original, context) ?? label) : resolve(wording, original);
      const usualTone = isReply ? 'plain' : 'ok';
      const tone = display.isRefusal?.(original) ? 'waiting' : usualTone;
      if (text !== null)
        messages.set(key, {
          text,
          tone,
          sender,
          receiver,
          start: entry,
          end: null,
          fate: 'in flight',
          reach: 0.7,
        });
    } else if (message && entry.type === 'delivered') {
      messages.set(key, { ...message, end: entry, fate: 'delivered', reach: 1 });
    } else if (message && entry.type === 'dropped') {
      // Even a message that is lost at once needs room for its label.
      messages.set(key, {
        ...message,
        end: entry,
        fate: 'lost',
        reach: entry.reason === 'receiver down' ? 0.86 : 0.7,
      });
    }
  }
  return [...messages.values()];
}

const OUTAGES = [
  { start: 'crashed', end: 'restarted', text: 'crashed', tone: 'harm' },
  { start: 'paused', end: 'resumed', text: 'paused', tone: 'waiting' },
] as const;

/** Returns the periods in which a lane's node is crashed or paused. `end` is null if it stays so. */
export function findOutages({ finished }: PictureRun, nodes: readonly string[]) {
  const entries = finished.trace.filter(({ type }) =>
    OUTAGES.some(({ start, end }) => type === start || type === end),
  );
  return entries.flatMap((start, i) => {
    const outage = OUTAGES.find((other) => other.start === start.type);
    const row = nodes.indexOf(start.node ?? '');
    if (!outage || row < 0) return [];
    const end = entries.slice(i + 1).find(({ node }) => node === start.node) ?? null;
    return [{ text: outage.text, tone: outage.tone, row, start, end }];
  });
}

/**
 * Returns the periods in which the network is split between the lane `row` and the next lane. `end` is null if it
 * stays so. Lanes without a cut link, such as clients, may be on either side. A one-way cut is no partition.
 */
export function findPartitions({ finished }: PictureRun, nodes: readonly string[]) {
  const cutLinks = new Set<string>();
  const isCut = (a: string, b: string) => cutLinks.has(`${a} ${b}`) && cutLinks.has(`${b} ${a}`);
  const isAffected = (a: string) => nodes.some((b) => isCut(a, b));
  const isSplitAfter = (row: number) => {
    const above = nodes.slice(0, row + 1).filter(isAffected);
    const below = nodes.slice(row + 1).filter(isAffected);
    return above.length > 0 && below.length > 0 && above.every((a) => below.every((b) => isCut(a, b)));
  };
  const partitions: { row: number; start: Entry; end: Entry | null }[] = [];
  for (const entry of finished.trace) {
    if (entry.type !== 'command') continue;
    const { command } = entry;
    if (command.verb !== 'cut' && command.verb !== 'heal') continue;
    for (const { from, to } of command.links)
      cutLinks[command.verb === 'cut' ? 'add' : 'delete'](`${from} ${to}`);
    const row = nodes.findIndex((_, i) => isSplitAfter(i));
    const open = partitions.find(({ end }) => !end);
    if (open?.row === row) continue;
    if (open) open.end = entry;
    if (row >= 0) partitions.push({ row, start: entry, end: null });
  }
  return partitions;
}
