/** Reduces a trace to what lanes show, for the timeline and for pictures. Knows no sizes. */

import type { Labels, Tone } from '#/engine/contracts';
import type { Entry, EntryOf, LinkRef, MessageName, MessageView, Micros, NodeId } from '#/engine/sim';

interface TracedMessage {
  /** The entry that put the message on its link. */
  readonly start: EntryOf<'sent' | 'duplicated'>;
  /** The same as `start`, except for a copy. */
  readonly sent: EntryOf<'sent'>;
  readonly isReply: boolean;
  readonly tone: Tone;
  /** Null if the message is still on its link when the trace ends. */
  end: EntryOf<'delivered' | 'dropped' | 'queued'> | null;
  endAt: Micros;
  /** How far the message gets, from 0 at the sender to 1 at the receiver. */
  progress: number;
}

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

/**
 * Returns every message and copy, in the order of sending.
 * @param pending The messages that are still on a link at the end of the trace.
 */
export function readMessages(
  labels: Labels,
  trace: readonly Entry[],
  pending: readonly MessageView[],
): TracedMessage[] {
  const byKey = new Map<string, TracedMessage>();
  const byEntry = new Map<number, TracedMessage>();
  const finish = (
    flight: TracedMessage | undefined,
    end: NonNullable<TracedMessage['end']>,
    progress: number,
  ) => {
    if (flight && !flight.end) Object.assign(flight, { end, endAt: end.at, progress });
  };
  for (const entry of trace) {
    if (entry.type === 'sent' || entry.type === 'duplicated') {
      const sent = entry.type === 'sent' ? entry : byKey.get(getMessageKey(entry, entry.sourceCopy))?.sent;
      if (!sent) continue;
      const { isReply = false, isRefusal } = labels.getMessage(sent.kind);
      const usualTone = isReply ? 'plain' : 'ok';
      const tone = isRefusal?.(sent.body) ? 'waiting' : usualTone;
      const flight: TracedMessage = {
        start: entry,
        sent,
        isReply,
        tone,
        end: null,
        endAt: entry.at,
        progress: 0,
      };
      byKey.set(getMessageKey(entry, entry.copy), flight);
      byEntry.set(entry.id, flight);
    } else if (entry.type === 'delivered' || entry.type === 'dropped') {
      finish(byKey.get(getMessageKey(entry, entry.copy)), entry, 'progress' in entry ? entry.progress : 1);
    } else if (entry.type === 'queued' && entry.itemType === 'message') {
      // The message has arrived, although the paused node handles it later.
      finish(byEntry.get(entry.cause), entry, 1);
    }
  }
  for (const { entry, status, arrivesAt, progress } of pending) {
    const flight = byEntry.get(entry);
    if (!flight || flight.end) continue;
    const isHeld = status === 'held';
    flight.endAt = isHeld ? (trace.at(-1)?.at ?? arrivesAt) : arrivesAt;
    flight.progress = isHeld ? progress : 1;
  }
  return [...byEntry.values()];
}

const openPeriod = (start: Entry): Period => ({ start, end: null, endAt: Number.POSITIVE_INFINITY });

function closePeriod(period: Period, end: Entry): void {
  if (!period.end) Object.assign(period, { end, endAt: end.at });
}

/** A crash is grey, because red is for what a fault harms. */
const SPAN_TONES: Readonly<Record<NodeSpan['kind'], Tone>> = {
  crashed: 'plain',
  paused: 'waiting',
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
