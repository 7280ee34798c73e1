/** Reduces a trace to what lanes show, for the figure's timeline and for pictures. Knows no sizes. */

import type { Labels, Tone } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Entry, EntryOf, Json, LinkRef, MessageName, MessageView, Micros, NodeId } from '#/engine/sim';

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

export interface Flight extends TracedMessage {
  readonly isRoutine: boolean;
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

export interface OperationSpan {
  readonly start: EntryOf<'invoked'>;
  end: EntryOf<'completed'> | null;
}

/** A disk write that has a label. */
interface StateChange {
  readonly entry: Entry;
  readonly text: string;
}

export interface TraceModel {
  readonly trace: readonly Entry[];
  readonly flights: readonly Flight[];
  readonly spans: readonly NodeSpan[];
  readonly partitions: readonly PartitionSpan[];
  readonly operations: readonly OperationSpan[];
  readonly changes: readonly StateChange[];
}

interface TraceSource {
  readonly scenario: Scenario;
  readonly labels: Labels;
  isRoutine(message: { readonly kind: string; readonly body: Json }): boolean;
}

/**
 * @param pending The messages that are still on a link at the end of the trace.
 * @param end Nothing that starts after this time is included.
 */
export function readTrace(
  source: TraceSource,
  fullTrace: readonly Entry[],
  pending: readonly MessageView[],
  end: Micros,
): TraceModel {
  const trace = fullTrace.filter(({ at }) => at <= end);
  return {
    trace,
    flights: readMessages(source.labels, fullTrace, pending)
      .filter(({ start }) => start.at <= end)
      .map((message) => ({ ...message, isRoutine: source.isRoutine(message.sent) })),
    spans: readSpans(source.labels, trace),
    partitions: readPartitions(trace),
    operations: readOperations(trace),
    changes: readChanges(source, trace),
  };
}

const getMessageKey = ({ from, to, kind, nth }: MessageName, copy: number): string =>
  `${from} ${to} ${kind} ${nth} ${copy}`;

/** Returns every message and copy, in the order of sending. */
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

function readOperations(trace: readonly Entry[]): OperationSpan[] {
  const operations = new Map<string, OperationSpan>();
  for (const entry of trace) {
    if (entry.type === 'invoked') operations.set(entry.op, { start: entry, end: null });
    if (entry.type !== 'completed') continue;
    const operation = operations.get(entry.op);
    if (operation) operation.end = entry as EntryOf<'completed'>;
  }
  return [...operations.values()];
}

function readChanges({ scenario, labels }: TraceSource, trace: readonly Entry[]): StateChange[] {
  const { groundTruth } = scenario;
  const previousValues = new Map<string, Json>();
  let effectCount = 0;
  return trace.flatMap((entry) => {
    if (entry.type !== 'persisted') return [];
    if (groundTruth && entry.node === groundTruth.server && entry.key === groundTruth.key) {
      effectCount++;
      return [{ entry, text: `${effectCount} ${groundTruth.unit}${effectCount === 1 ? '' : 's'}` }];
    }
    const key = `${entry.node} ${entry.key}`;
    const text = labels.lanes.change?.(entry, previousValues.get(key));
    previousValues.set(key, entry.value);
    return text ? [{ entry, text }] : [];
  });
}
