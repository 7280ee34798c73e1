/**
 * Validates and executes commands. A rejected command is recorded with the reason and changes nothing.
 * Rejection messages are part of the digest.
 */

import { reanchor } from '../clocks/physical-clock';
import type { Command, LinkRef, LinkRules, MessageRef } from '../faults/command';
import { validateClock, validateDuration, validateLinkRules } from '../faults/validation';
import { formatSuggestion } from '../name-suggestion';
import { freezeDeep, type Micros } from '../values';
import { type Core, createTask } from './core';
import { remove } from './heap';
import {
  dropAllOnLink,
  dropMessage,
  duplicateMessage,
  findMessage,
  formatMessageRef,
  getMessageName,
  getProgress,
  queueMessage,
  removeMessage,
} from './network';
import type { NodeRuntime } from './node-runtime';
import { copyMessage, type InFlightMessage, type LinkState, type QueueItem } from './state';
import { isStoppedByUser } from './user-faults';

/** Returns the reason a command would have no effect in the current state, or null if it is valid. */
export function validateCommand(core: Core, command: Command, isFromUser = false): string | null {
  if (isFromUser && takesOverCrash(core, command)) return null;
  switch (command.verb) {
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
      return validateMessageCommand(core, command.verb, command.message);
    case 'delay':
      return (
        validateDuration('A delay', command.byUs) ??
        validateMessageCommand(core, command.verb, command.message)
      );
    case 'cut':
    case 'heal':
      return validateLinks(core, command.links);
    case 'rule':
      return validateLinks(core, command.links) ?? validateLinkRules(command.rules);
    case 'set':
      return validateParam(core, command.param, command.value);
    case 'repair':
      return null;
    default:
      return validateNodeCommand(core, command);
  }
}

/**
 * A user may crash a node that is already down to lose its disk, or to keep it down after a scripted restart.
 */
function takesOverCrash(core: Core, command: Command): boolean {
  if (command.verb !== 'crash' || command.afterEffect !== undefined) return false;
  const node = core.state.nodes[core.indexOf(command.node)];
  if (node?.status !== 'crashed') return false;
  const losesData = command.disk === 'lost' && Object.keys(node.durable).length > 0;
  return losesData || !isStoppedByUser(core.state.userFaults, command.node);
}

const formatUnknownNode = (core: Core, name: string): string =>
  `There is no node called ${name}.${formatSuggestion(name, core.names)}`;

function validateMessageCommand(core: Core, verb: string, ref: MessageRef): string | null {
  for (const name of [ref.from, ref.to]) if (core.indexOf(name) < 0) return formatUnknownNode(core, name);
  const message = findMessage(core, ref);
  const isHeld = message !== null && message.heldAt >= 0;
  if (verb === 'release') return isHeld ? null : `${formatMessageRef(ref)} is not being held.`;
  if (verb === 'hold' && isHeld) return `${formatMessageRef(ref)} is held already.`;
  if (verb === 'delay' && isHeld) return `${formatMessageRef(ref)} is held; release it first.`;
  return message ? null : `${formatMessageRef(ref)} is not in flight now.`;
}

function validateLinks(core: Core, links: readonly LinkRef[]): string | null {
  for (const { from, to } of links) {
    for (const name of [from, to]) if (core.indexOf(name) < 0) return formatUnknownNode(core, name);
    if (core.link(core.indexOf(from), core.indexOf(to)) === null)
      return `No link goes from ${from} to ${to}.`;
  }
  return links.length > 0 ? null : 'No link is named.';
}

function validateParam(core: Core, param: string, value: unknown): string | null {
  if (!Object.hasOwn(core.protocol.params, param)) {
    return `There is no parameter called ${param}.${formatSuggestion(param, Object.keys(core.protocol.params))}`;
  }
  const expectedType = typeof core.protocol.params[param];
  const isValid = typeof value === expectedType && (expectedType !== 'number' || Number.isFinite(value));
  return isValid ? null : `${param} must be a ${expectedType}.`;
}

function validateNodeCommand(core: Core, command: Extract<Command, { node: unknown }>): string | null {
  const nodeState = core.state.nodes[core.indexOf(command.node)];
  if (!nodeState) return formatUnknownNode(core, command.node);
  const { node } = command;
  switch (command.verb) {
    case 'crash': {
      const { afterEffect = 0 } = command;
      if (nodeState.status === 'crashed') return `${node} is down already.`;
      const isValid = Number.isInteger(afterEffect) && afterEffect >= 0;
      return isValid ? null : 'A crash cuts a handler after a whole number of effects, 0 or more.';
    }
    case 'disarm':
      return nodeState.armed === null ? `No crash is armed at ${node}.` : null;
    case 'restart':
      return nodeState.status === 'crashed' ? null : `${node} is not down.`;
    case 'pause':
      return nodeState.status === 'running' ? null : `${node} is ${nodeState.status} already.`;
    case 'resume':
      return nodeState.status === 'paused' ? null : `${node} is not paused.`;
    case 'slow': {
      const isValid = Number.isInteger(command.factor) && command.factor >= 1 && command.factor <= 1000;
      return isValid ? null : 'A node can be slowed by a whole factor from 1 to 1000.';
    }
    case 'clock':
      return validateClock(command);
    case 'invoke':
      return null;
  }
}

/**
 * Executes a command and emits the resulting trace entries.
 * @returns The reason it was rejected, or null.
 */
export function applyCommand(
  core: Core,
  nodes: NodeRuntime,
  command: Command,
  isFromUser = false,
): string | null {
  const rejection = validateCommand(core, command, isFromUser);
  if (core.freezesValues) freezeDeep(command);
  const node = 'node' in command ? core.indexOf(command.node) : -1;
  const cause = core.emit('command', node, -1, { command, rejection });
  if (rejection === null) execute(core, nodes, command, cause);
  return rejection;
}

function execute(core: Core, nodes: NodeRuntime, command: Command, cause: number): void {
  switch (command.verb) {
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
    case 'delay':
      executeOnMessage(core, command, cause);
      break;
    case 'cut':
    case 'heal':
    case 'rule':
      executeOnLinks(core, command, cause);
      break;
    case 'set':
      core.state.params = { ...core.state.params, [command.param]: command.value };
      break;
    case 'repair':
      break;
    default:
      executeOnNode(core, nodes, command, cause);
  }
}

function executeOnMessage(core: Core, command: Extract<Command, { message: unknown }>, cause: number): void {
  const { state } = core;
  if (command.verb === 'duplicate') {
    const message = findMessage(core, command.message);
    // A copy of a held message starts from where the original is held.
    if (message)
      duplicateMessage(core, message.heldAt < 0 ? message : withHoldTimeAdded(message, state.now), cause);
    return;
  }
  const message = removeMessage(core, command.message);
  if (message === null) return;
  const name = getMessageName(core, message);
  switch (command.verb) {
    case 'drop':
      dropMessage(core, message, 'dropped manually', getProgress(message, state.now), cause);
      break;
    case 'hold':
      core.emit('held', -1, cause, name);
      message.heldAt = state.now;
      state.held.push(message);
      break;
    case 'release': {
      core.emit('released', -1, cause, name);
      const resumed = withHoldTimeAdded(message, state.now);
      if (core.link(message.from, message.to)?.cut) resumed.dropReason = 'cut';
      queueMessage(core, resumed);
      break;
    }
    case 'delay':
      core.emit('delayed', -1, cause, { ...name, byUs: command.byUs });
      queueMessage(core, withDelay(message, state.now, command.byUs));
      break;
    default:
      command satisfies never;
  }
}

/** Returns a copy of a held message with its times shifted by how long it was held. */
function withHoldTimeAdded(message: InFlightMessage, now: Micros): InFlightMessage {
  const resumed = copyMessage(message);
  resumed.leftAt += now - message.heldAt;
  resumed.arrivesAt += now - message.heldAt;
  resumed.heldAt = -1;
  return resumed;
}

/** Returns a copy that arrives `byUs` later. `leftAt` is adjusted so that its current progress is unchanged. */
function withDelay(message: InFlightMessage, now: Micros, byUs: Micros): InFlightMessage {
  const progress = getProgress(message, now);
  const delayed = copyMessage(message);
  delayed.arrivesAt = Math.max(message.arrivesAt, now) + byUs;
  if (progress < 1) delayed.leftAt = Math.floor((now - progress * delayed.arrivesAt) / (1 - progress));
  return delayed;
}

function executeOnLinks(core: Core, command: Extract<Command, { links: unknown }>, cause: number): void {
  for (const ref of command.links) {
    const from = core.indexOf(ref.from);
    const to = core.indexOf(ref.to);
    const link = core.link(from, to) as LinkState;
    if (command.verb === 'rule') {
      const addedUs = (command.rules.delayUs ?? 0) - link.rules.delayUs;
      link.rules = { ...link.rules, ...(command.rules as LinkRules) };
      if (addedUs > 0 && !core.isUntimed) delayAllOnLink(core, from, to, addedUs, cause);
    } else link.cut = command.verb === 'cut';
    if (command.verb === 'cut') dropAllOnLink(core, from, to, cause);
  }
}

/** Delays the messages in flight on a link direction, keeping their order. */
function delayAllOnLink(core: Core, from: number, to: number, byUs: Micros, cause: number): void {
  const link = core.link(from, to) as LinkState;
  const isOnLink = (item: QueueItem) => item.type === 'arrive' && item.from === from && item.to === to;
  for (const message of remove(core.state.queue, isOnLink) as InFlightMessage[]) {
    const delayed = withDelay(message, core.state.now, byUs);
    core.emit('delayed', -1, cause, { ...getMessageName(core, message), byUs });
    if (link.rules.fifo) link.lastArrival = Math.max(link.lastArrival, delayed.arrivesAt);
    queueMessage(core, delayed);
  }
}

function executeOnNode(
  core: Core,
  nodes: NodeRuntime,
  command: Extract<Command, { node: unknown }>,
  cause: number,
): void {
  const node = core.indexOf(command.node);
  const nodeState = nodes.state(node);
  switch (command.verb) {
    case 'crash': {
      const { disk, afterEffect, on: trigger = null } = command;
      if (afterEffect === undefined) nodes.crash(node, disk, null, cause);
      else nodeState.armed = { disk, afterEffect, on: trigger, entry: cause };
      break;
    }
    case 'disarm':
      nodeState.armed = null;
      break;
    case 'restart':
      nodes.restart(node, cause);
      break;
    case 'pause':
      nodeState.status = 'paused';
      core.emit('paused', node, cause, {});
      break;
    case 'resume':
      nodes.resume(node, cause);
      break;
    case 'slow':
      reanchor(nodeState.clock, core.state.now);
      nodeState.clock.factor = command.factor;
      core.emit('slowed', node, cause, { factor: command.factor });
      nodes.rescheduleTimers(node);
      break;
    case 'clock':
      nodes.changeClock(node, command, cause);
      break;
    case 'invoke':
      nodes.invoke(
        createTask('invoke', node, { call: { f: command.op.f, value: command.op.value ?? null } }),
        cause,
      );
      break;
    default:
      command satisfies never;
  }
}
