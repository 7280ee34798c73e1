/** Reduces a trace to what lanes show, for the timeline and for pictures. Knows no sizes. */

import type { Labels, Tone } from '#/engine/contracts';
import type { Entry, EntryOf, LinkRef, MessageName, MessageView, Micros, NodeId, View } from '#/engine/sim';

/** A message is lost within this share of the time from its sending to its link's repair. */
const LATEST_LOSS_SHARE = 0.9;

/** `lost` is lost on its link. Only a message that may still arrive is `held` or `in flight`. */
export type MessageFate = 'delivered' | 'lost' | 'receiver down' | 'held' | 'in flight';

export interface TracedMessage {
  /** The entry that put the message on its link. */
  readonly start: EntryOf<'sent' | 'duplicated'>;
  /** The same as `start`, except for a copy. */
  readonly sent: EntryOf<'sent'>;
  readonly isReply: boolean;
  /** Null if the message is still on its link when the trace ends. */
  readonly end: EntryOf<'delivered' | 'dropped' | 'queued'> | null;
  readonly fate: MessageFate;
  /** When it arrives or is lost, which may be after the trace's end. A held message ends with the trace. */
  readonly endAt: Micros;
}

type MessageEnd = NonNullable<TracedMessage['end']>;
type Ending = Pick<TracedMessage, 'fate' | 'endAt'>;

interface Period {
  readonly start: Entry;
  /** Null if the period doesn't end. `endAt` is then infinite. */
  end: Entry | null;
  endAt: Micros;
}

/** A period in which a node is crashed, paused or the leader. */
export interface NodeSpan extends Period {
  readonly kind: 'crashed' | 'paused' | 'leader';
  readonly node: NodeId;
  readonly text: string;
  readonly tone: Tone;
}

/** A period in which the same links are cut. */
export interface PartitionSpan extends Period {
  readonly links: readonly LinkRef[];
}

const getMessageKey = ({ from, to, kind, nth }: MessageName, copy: number): string =>
  `${from} ${to} ${kind} ${nth} ${copy}`;

/** Returns whether an entry begins or ends such losses on a link, or null if it does neither. */
function readLossChange(entry: Entry, link: LinkRef, reason: 'cut' | 'lost'): 'begins' | 'ends' | null {
  if (entry.type !== 'command' || entry.rejection !== null || !('links' in entry.command)) return null;
  const { command } = entry;
  if (!command.links.some(({ from, to }) => from === link.from && to === link.to)) return null;
  if (reason === 'cut' && command.verb !== 'rule') return command.verb === 'cut' ? 'begins' : 'ends';
  if (reason === 'lost' && command.verb === 'rule' && command.rules.loss !== undefined)
    return command.rules.loss > 0 ? 'begins' : 'ends';
  return null;
}

/**
 * Returns when a message that was sent into a cut or a lossy link is shown as lost. The simulator decides the loss at
 * the sending, but records it halfway, when the link may be healthy again. Every drawing shows it during the fault.
 * @param commands Entries that include all commands of the run.
 * @param droppedAt When the simulator records the loss.
 * @returns Null if the link didn't have that fault at `start`.
 */
export function findLossTime(
  commands: readonly Entry[],
  start: LinkRef & Pick<Entry, 'id' | 'at'>,
  reason: 'cut' | 'lost',
  droppedAt: Micros,
): Micros | null {
  const last = commands.findLast((entry) => entry.id < start.id && readLossChange(entry, start, reason));
  if (!last || readLossChange(last, start, reason) === 'ends') return null;
  const repair = commands.find(
    (entry) => entry.id > start.id && readLossChange(entry, start, reason) === 'ends',
  );
  return repair ? Math.min(droppedAt, start.at + LATEST_LOSS_SHARE * (repair.at - start.at)) : droppedAt;
}

/** Returns when a cut loses a message that is in flight, or null if it wasn't sent into one. */
export function findPendingLossTime(commands: readonly Entry[], message: MessageView): Micros | null {
  const { from, to, entry, sentAt, leftAt, arrivesAt, status } = message;
  if (status !== 'in flight') return null;
  return findLossTime(commands, { from, to, id: entry, at: sentAt }, 'cut', (leftAt + arrivesAt) / 2);
}

function readEnding(commands: readonly Entry[], start: TracedMessage['start'], end: MessageEnd): Ending {
  if (end.type !== 'dropped') return { fate: 'delivered', endAt: end.at };
  const { reason, at } = end;
  if (reason === 'receiver down') return { fate: reason, endAt: at };
  const lostAt = reason === 'cut' || reason === 'lost' ? findLossTime(commands, start, reason, at) : null;
  return { fate: 'lost', endAt: lostAt ?? at };
}

function predictEnding(commands: readonly Entry[], start: TracedMessage['start'], view: View): Ending {
  const message = view.messages.find(({ entry }) => entry === start.id);
  if (!message || message.status === 'held') return { fate: 'held', endAt: view.at };
  const lostAt = findPendingLossTime(commands, message);
  if (lostAt !== null) return { fate: 'lost', endAt: lostAt };
  const isDown = view.nodes.some(({ id, status }) => id === message.to && status === 'crashed');
  return { fate: isDown ? 'receiver down' : 'in flight', endAt: message.arrivesAt };
}

/**
 * Returns every message and copy, in the order of sending.
 * @param view At the end of the trace.
 */
export function readMessages(labels: Labels, trace: readonly Entry[], view: View): TracedMessage[] {
  const byKey = new Map<string, Pick<TracedMessage, 'start' | 'sent'>>();
  const endsByStart = new Map<number | undefined, MessageEnd>();
  for (const entry of trace) {
    if (entry.type === 'sent' || entry.type === 'duplicated') {
      const sent = entry.type === 'sent' ? entry : byKey.get(getMessageKey(entry, entry.sourceCopy))?.sent;
      if (sent) byKey.set(getMessageKey(entry, entry.copy), { start: entry, sent });
    } else if (entry.type === 'delivered' || entry.type === 'dropped') {
      const id = byKey.get(getMessageKey(entry, entry.copy))?.start.id;
      if (!endsByStart.has(id)) endsByStart.set(id, entry);
    } else if (entry.type === 'queued' && entry.itemType === 'message' && !endsByStart.has(entry.cause)) {
      // The message has arrived, although the paused node handles it later.
      endsByStart.set(entry.cause, entry);
    }
  }
  const commands = trace.filter(({ type }) => type === 'command');
  return Array.from(byKey.values(), ({ start, sent }) => {
    const { isReply = false } = labels.getMessage(sent.kind);
    const end = endsByStart.get(start.id) ?? null;
    const { fate, endAt } = end ? readEnding(commands, start, end) : predictEnding(commands, start, view);
    return { start, sent, isReply, end, fate, endAt };
  });
}

const openPeriod = (start: Entry): Period => ({ start, end: null, endAt: Number.POSITIVE_INFINITY });

function closePeriod(period: Period, end: Entry): void {
  if (!period.end) Object.assign(period, { end, endAt: end.at });
}

const SPAN_TONES: Readonly<Record<NodeSpan['kind'], Tone>> = {
  crashed: 'fault',
  paused: 'fault',
  leader: 'stored',
};

export function readSpans(labels: Labels, trace: readonly Entry[]): NodeSpan[] {
  const spans: NodeSpan[] = [];
  for (const entry of trace) {
    const { node, type } = entry;
    if (node === null) continue;
    const open = (kind: NodeSpan['kind'], text: string) =>
      spans.push({ kind, node, text, tone: SPAN_TONES[kind], ...openPeriod(entry) });
    const close = (...kinds: NodeSpan['kind'][]) => {
      for (const span of spans) {
        if (span.node === node && kinds.includes(span.kind)) closePeriod(span, entry);
      }
    };
    if (type === 'crashed') close('crashed', 'paused', 'leader');
    if (type === 'restarted' || type === 'resumed') close('crashed', 'paused');
    if (type === 'crashed' || type === 'paused') open(type, type);
    const leadership = entry.type === 'persisted' ? labels.lanes.formatLeadership?.(entry) : undefined;
    if (leadership !== undefined) close('leader');
    if (leadership) open('leader', leadership);
  }
  return spans;
}

export function readPartitions(trace: readonly Entry[]): PartitionSpan[] {
  const partitions: PartitionSpan[] = [];
  const cutLinks = new Map<string, LinkRef>();
  for (const entry of trace) {
    if (entry.type !== 'command' || entry.rejection !== null) continue;
    const { command } = entry;
    if (command.verb !== 'cut' && command.verb !== 'heal') continue;
    const previousCount = cutLinks.size;
    for (const link of command.links) {
      if (command.verb === 'cut') cutLinks.set(`${link.from} ${link.to}`, link);
      else cutLinks.delete(`${link.from} ${link.to}`);
    }
    if (cutLinks.size === previousCount) continue;
    const previous = partitions.at(-1);
    if (previous) closePeriod(previous, entry);
    if (cutLinks.size > 0) partitions.push({ links: [...cutLinks.values()], ...openPeriod(entry) });
  }
  return partitions.filter(({ start, endAt }) => endAt > start.at);
}
