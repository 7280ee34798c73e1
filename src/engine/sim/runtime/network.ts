/**
 * The network model. Loss, cut links and full queues are decided when a message is sent, and the receiver's
 * status is checked on arrival. A message that will be lost stays in flight until halfway. Cutting a link
 * drops the messages on it. Each random draw depends only on the link direction and its send count.
 */

import { second } from '#/engine/units';
import { SimulationError } from '../errors';
import type { MessageRef } from '../faults/command';
import { sampleLatency } from '../faults/latency';
import { bernoulli, draw, Purpose } from '../rng';
import type { DropReason, MessageName } from '../trace/entry';
import { freezeDeep, type Json, type Micros, type NodeId } from '../values';
import type { Core } from './core';
import { remove } from './heap';
import { copyMessage, type InFlightMessage, isMessage, type LinkState, type QueueItem } from './state';

export const formatMessageRef = (message: MessageRef): string =>
  `${message.kind} ${message.nth}${message.copy ? `, copy ${message.copy},` : ''} from ${message.from} to ${message.to}`;

/** Returns a predicate that matches the referenced message. */
export function matchesRef(core: Core, ref: MessageRef): (item: QueueItem) => item is InFlightMessage {
  const from = core.indexOf(ref.from);
  const to = core.indexOf(ref.to);
  const copy = ref.copy ?? 0;
  return (item): item is InFlightMessage =>
    isMessage(item) &&
    item.from === from &&
    item.to === to &&
    item.nth === ref.nth &&
    item.copy === copy &&
    item.kind === ref.kind;
}

/** Finds a message that is held, in flight or in a paused node's inbox. Returns null if there is none. */
export function findMessage(core: Core, ref: MessageRef): InFlightMessage | null {
  const isMatch = matchesRef(core, ref);
  const { held, queue, nodes } = core.state;
  return (
    held.find(isMatch) ?? queue.find(isMatch) ?? nodes[core.indexOf(ref.to)]?.inbox.find(isMatch) ?? null
  );
}

/** Removes a message from wherever it is and returns it, or returns null if there is none. */
export function removeMessage(core: Core, ref: MessageRef): InFlightMessage | null {
  const found = findMessage(core, ref);
  if (found === null) return null;
  const isMatch = (item: QueueItem) => item === found;
  if (found.heldAt >= 0) core.state.held = core.state.held.filter((message) => message !== found);
  else if (remove(core.state.queue, isMatch).length === 0) {
    const receiver = core.state.nodes[found.to];
    if (receiver) receiver.inbox = receiver.inbox.filter((item) => item !== found);
  }
  return found;
}

/** Returns all remaining copies of a message, including the message itself. */
function findCopies(core: Core, message: InFlightMessage): InFlightMessage[] {
  const isCopy = (item: QueueItem): item is InFlightMessage =>
    isMessage(item) &&
    item.from === message.from &&
    item.to === message.to &&
    item.nth === message.nth &&
    item.kind === message.kind;
  const { held, queue, nodes } = core.state;
  return [
    ...queue.filter(isCopy),
    ...held.filter(isCopy),
    ...(nodes[message.to]?.inbox.filter(isCopy) ?? []),
  ];
}

export const getMessageName = (core: Core, message: InFlightMessage): MessageName => ({
  from: core.names[message.from] as NodeId,
  to: core.names[message.to] as NodeId,
  kind: message.kind,
  nth: message.nth,
  copy: message.copy,
});

/** Returns the time at which a bandwidth-limited link finishes transmitting, or −1 if its queue is full. */
function transmit(link: LinkState, now: Micros, bytes: number): Micros {
  const { bandwidth } = link.rules;
  if (bandwidth === null) return now;
  while (link.backlog.length > 0 && (link.backlog[0] as number) <= now) link.backlog.shift();
  if (link.backlog.length >= bandwidth.queueLimit) return -1;
  const transmitUs = Math.ceil((bytes * second) / bandwidth.bytesPerSecond);
  link.busyUntil = Math.max(now, link.busyUntil) + transmitUs;
  link.backlog.push(link.busyUntil);
  return link.busyUntil;
}

/**
 * Sends a message between two nodes, given by index.
 * @throws {SimulationError} If no link joins them.
 */
export function sendMessage(
  core: Core,
  from: number,
  to: number,
  kind: string,
  body: Json,
  bytes: number,
  cause: number,
): void {
  const { state } = core;
  const link = core.mutableLink(from, to);
  if (link === null) {
    throw new SimulationError(
      `${core.names[from]} sends ${kind} to ${core.names[to]}, but no link joins them.`,
    );
  }
  if (core.freezesValues) freezeDeep(body);
  const nth = (link.sentByKind[kind] ?? 0) + 1;
  link.sentByKind[kind] = nth;
  const { now } = state;
  const message: InFlightMessage = {
    at: now,
    seq: 0,
    type: 'arrive',
    from,
    to,
    kind,
    body,
    nth,
    copy: 0,
    maxCopy: 0,
    sendIndex: link.sent++,
    sentEntry: 0,
    sentAt: now,
    leftAt: now,
    arrivesAt: now,
    dropReason: null,
    heldAt: -1,
  };
  message.sentEntry = core.emitMessage('sent', from, cause, message);
  state.counts.sent++;
  if (core.isUntimed) queueMessage(core, message);
  else scheduleDelivery(core, link, message, bytes);
}

/** Samples a message's latency, loss and duplication, and queues it. */
function scheduleDelivery(core: Core, link: LinkState, message: InFlightMessage, bytes: number): void {
  const { rules } = link;
  const { seed } = core.config;
  const { sendIndex } = message;
  const stream = core.linkStreams[message.from * core.nodeCount + message.to] as number;
  const departsAt = transmit(link, message.sentAt, bytes);
  if (departsAt < 0) {
    dropMessage(core, message, 'queue full', 0, message.sentEntry);
    return;
  }
  let arrivesAt =
    departsAt + rules.delayUs + sampleLatency(rules.latency, seed, Purpose.latency, stream, sendIndex);
  if (rules.reorder > 0 && bernoulli(draw(seed, Purpose.reorder, stream, sendIndex), rules.reorder)) {
    arrivesAt += sampleLatency(rules.latency, seed, Purpose.reorderLatency, stream, sendIndex);
  }
  if (rules.fifo) {
    arrivesAt = Math.max(arrivesAt, link.lastArrival);
    link.lastArrival = arrivesAt;
  }
  message.arrivesAt = arrivesAt;
  const lossIndex = core.drawsLossByTime ? message.sentAt : sendIndex;
  if (link.cut) message.dropReason = 'cut';
  else if (rules.loss > 0 && bernoulli(draw(seed, Purpose.loss, stream, lossIndex), rules.loss))
    message.dropReason = 'lost';
  queueMessage(core, message);
  if (rules.duplicate > 0 && bernoulli(draw(seed, Purpose.duplicate, stream, sendIndex), rules.duplicate)) {
    // A new message has no other copies, so skip the search for them.
    duplicateMessage(core, message, message.sentEntry, [message]);
  }
}

/** Queues a message's arrival, or its loss at the halfway point. The queue holds the object itself. */
export function queueMessage(core: Core, message: InFlightMessage): void {
  message.type = message.dropReason === null ? 'arrive' : 'lose';
  const at =
    message.dropReason === null
      ? message.arrivesAt
      : message.leftAt + Math.floor((message.arrivesAt - message.leftAt) / 2);
  core.enqueue(Math.max(at, core.state.now), message);
}

/** Queues a copy of a message that arrives one latency sample after it. */
export function duplicateMessage(
  core: Core,
  message: InFlightMessage,
  cause = message.sentEntry,
  copies = findCopies(core, message),
): void {
  const link = core.link(message.from, message.to) as LinkState;
  const copy = message.maxCopy + 1;
  for (const sibling of copies) sibling.maxCopy = copy;
  const clone = copyMessage(message, copy);
  clone.maxCopy = copy;
  clone.heldAt = -1;
  clone.sentEntry = core.emit('duplicated', message.from, cause, {
    ...getMessageName(core, clone),
    sourceCopy: message.copy,
  });
  core.state.counts.duplicated++;
  if (!core.isUntimed) {
    const stream = core.linkStreams[message.from * core.nodeCount + message.to] as number;
    // Derive the RNG counter from the original's, so that an extra copy does not change other messages'
    // draws.
    const drawCount = message.sendIndex * 64 + copy;
    clone.arrivesAt += sampleLatency(
      link.rules.latency,
      core.config.seed,
      Purpose.duplicateLatency,
      stream,
      drawCount,
    );
  }
  clone.dropReason = link.cut ? 'cut' : null;
  queueMessage(core, clone);
}

/** Returns how far along its link a message is, from 0 to 1. */
export function getProgress(message: InFlightMessage, now: Micros): number {
  const span = message.arrivesAt - message.leftAt;
  const until = message.heldAt >= 0 ? message.heldAt : now;
  return span <= 0 ? 1 : Math.min(1, Math.max(0, (until - message.leftAt) / span));
}

/** Bounds the cost of a run under load, which may lose many thousands of messages. */
const MAX_RECENT_LOSSES = 64;

/** Records a message as dropped. The caller removes it from the queue. */
export function dropMessage(
  core: Core,
  message: InFlightMessage,
  reason: DropReason,
  progress: number,
  cause: number,
): void {
  core.state.counts.dropped++;
  if (core.keepsLosses) {
    const link = core.link(message.from, message.to) as LinkState;
    const { kind, body, sentAt } = message;
    const loss = { kind, body, sentAt, lostAt: core.state.now, reason };
    link.recentLosses = [...link.recentLosses.slice(1 - MAX_RECENT_LOSSES), loss];
  }
  // Not a spread, because V8 adds each property that follows one on a slow path.
  const { from, to, kind, nth, copy } = getMessageName(core, message);
  core.emit('dropped', -1, cause, { from, to, kind, nth, copy, reason, progress });
}

/** Drops all messages in flight on a link direction, in arrival order. */
export function dropAllOnLink(core: Core, from: number, to: number, cause: number): void {
  const isOnLink = (item: QueueItem) => isMessage(item) && item.from === from && item.to === to;
  for (const message of remove(core.state.queue, isOnLink) as InFlightMessage[]) {
    dropMessage(core, message, 'cut', getProgress(message, core.state.now), cause);
  }
}
