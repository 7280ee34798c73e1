/** Builds `View` snapshots from the simulation state. */

import { getRemainingSlew, getTimeAtTicks, monotonicAt, offsetAt, wallAt } from '../clocks/physical-clock';
import type { Description } from '../protocol';
import { clonePlain, type Json, type Micros, type NodeId } from '../values';
import type { LinkView, MessageLedger, MessageView, NodeView, View } from '../view';
import type { Core } from './core';
import { getProgress } from './network';
import { type InFlightMessage, isMessage, type NodeState, type SimulationState } from './state';

/**
 * Computes the message counts. In-flight and held messages are counted from the queues, not derived from the
 * other counts, so that `isBalanced` is a real check.
 */
export function computeLedger(state: SimulationState): MessageLedger {
  let inFlight = 0;
  for (const item of state.queue) if (isMessage(item)) inFlight++;
  for (const node of state.nodes) for (const item of node.inbox) if (isMessage(item)) inFlight++;
  const { sent, duplicated, delivered, dropped } = state.counts;
  return { sent, duplicated, delivered, dropped, inFlight, held: state.held.length };
}

function createSlewView({ clock }: NodeState, now: Micros): Pick<NodeView, 'slew'> {
  const leftUs = getRemainingSlew(clock, now);
  return leftUs === 0 || clock.slew === null ? {} : { slew: { leftUs, ppm: clock.slew.ppm } };
}

function createNodeView(core: Core, i: number): NodeView {
  const node = core.state.nodes[i] as NodeState;
  const config = core.config.nodes[i] as { id: NodeId; role: string };
  const { now } = core.state;
  const role = core.roles[i];
  const description: Partial<Description> | undefined =
    node.status === 'crashed'
      ? role?.describeDisk?.(node.durable)
      : role?.describe?.(node.state, node.durable);
  return {
    id: config.id,
    role: config.role,
    status: node.status,
    armed: node.armed && { disk: node.armed.disk, afterEffect: node.armed.afterEffect, on: node.armed.on },
    label: node.status === 'crashed' ? 'down' : (description?.label ?? config.role),
    facts: description?.facts ?? [],
    state: clonePlain(node.state as Json),
    // Durable values are immutable, so a shallow copy is enough.
    durable: { ...node.durable },
    hasDiskData: Object.keys(node.durable).some((key) => !core.protocol.configKeys?.includes(key)),
    timers: node.timers.map((t) => ({
      name: t.name,
      setAt: t.setAt,
      dueAt: core.isUntimed ? now : getTimeAtTicks(node.clock, t.deadline, 0),
    })),
    wall: wallAt(node.clock, now),
    monotonic: monotonicAt(node.clock, now),
    offsetUs: offsetAt(node.clock, now),
    driftPpm: node.clock.driftPpm,
    slowdown: node.clock.factor,
    open: node.open && {
      id: node.open.id,
      f: node.open.f,
      value: node.open.value,
      invokedAt: node.open.invokedAt,
    },
    queuedCalls: node.queuedCalls.length,
    // Last, because V8 adds each property that follows a spread on a slow path.
    ...(description?.log && { log: description.log }),
    ...createSlewView(node, now),
  };
}

function createMessageView(core: Core, message: InFlightMessage, status: MessageView['status']): MessageView {
  return {
    from: core.names[message.from] as NodeId,
    to: core.names[message.to] as NodeId,
    kind: message.kind,
    nth: message.nth,
    copy: message.copy,
    body: message.body,
    entry: message.sentEntry,
    sentAt: message.sentAt,
    leftAt: message.leftAt,
    arrivesAt: message.arrivesAt,
    status,
    progress: getProgress(message, core.state.now),
  };
}

export function createView(core: Core): View {
  const { state } = core;
  const links: LinkView[] = [];
  core.names.forEach((from, i) => {
    core.names.forEach((to, j) => {
      const link = core.link(i, j);
      if (link) links.push({ from, to, cut: link.cut, rules: link.rules, recentLosses: link.recentLosses });
    });
  });
  const messages = [
    ...state.queue.filter(isMessage).map((message) => createMessageView(core, message, 'in flight')),
    ...state.held.map((message) => createMessageView(core, message, 'held')),
    ...state.nodes.flatMap((node) =>
      node.inbox.filter(isMessage).map((message) => createMessageView(core, message, 'waiting')),
    ),
  ].sort((a, b) => a.entry - b.entry);
  return {
    index: state.index,
    at: state.now,
    entries: state.entries,
    digest: state.digest,
    nodes: core.names.map((_, i) => createNodeView(core, i)),
    links,
    messages,
    hasScriptedCall: state.queue.some((item) => item.type === 'script' && item.command?.verb === 'invoke'),
    params: state.params,
    ledger: computeLedger(state),
    graceEndsAt: state.graceEndsAt,
  };
}
