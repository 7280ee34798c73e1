/**
 * Serializes an untimed state to a string that is equal exactly for equal states. Nodes and messages have
 * their own keys, so that the model checker can intern them separately.
 */

import {
  type InFlightMessage,
  isMessage,
  type NodeState,
  type SimulationState,
  type Task,
} from '../runtime/state';
import { canonicalJson } from '../values';

/** Length-prefixes a name so that it cannot be confused with the text that follows. */
const withLengthPrefix = (name: string): string => `${name.length}:${name}`;

/** Identifies a message by sender, receiver, kind and body. */
export const getMessageKey = (message: InFlightMessage): string =>
  `${message.from}>${message.to}>${withLengthPrefix(message.kind)}${canonicalJson(message.body)}`;

/** Serializes a node, excluding its pending calls. */
export function getNodeKey(node: NodeState): string {
  const timers = node.timers.map((t) => withLengthPrefix(t.name) + canonicalJson(t.data)).sort();
  const open = node.open ? withLengthPrefix(node.open.id) : '';
  return `${node.status}${canonicalJson(node.state)}${canonicalJson(node.durable)}[${timers}]${open}`;
}

/** Serializes a node's pending calls, starting with those queued at the node. */
export function getCallsKey(state: SimulationState, node: number): string {
  const { queuedCalls } = state.nodes[node] as NodeState;
  const scheduledCalls = state.queue.filter((p): p is Task => p.type === 'invoke' && p.node === node);
  if (scheduledCalls.length + queuedCalls.length === 0) return '';
  scheduledCalls.sort((a, b) => a.at - b.at || a.seq - b.seq);
  return [...queuedCalls, ...scheduledCalls].map((c) => canonicalJson(c.call)).join();
}

/**
 * @param ignoresDuplicates Ignore how many copies of a message are in flight, as when messages can be
 * redelivered.
 */
export function getStateKey(state: SimulationState, ignoresDuplicates: boolean): string {
  const nodes = state.nodes.map((node, i) => `${getNodeKey(node)}[${getCallsKey(state, i)}]`);
  const messages = state.queue.filter(isMessage).map(getMessageKey).sort();
  const inFlight = ignoresDuplicates ? [...new Set(messages)] : messages;
  const { lost, duplicated, crashes } = state.faultsUsed;
  return `${nodes.join('|')}|${inFlight.join()}|${lost},${duplicated},${crashes}`;
}
