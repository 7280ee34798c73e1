/**
 * Tells which positions a search may merge: those with the same future, and the same history as far as a goal can
 * read it. That is each node's own order of writes and crashes, and the order of all calls and their answers.
 */

import type { HistoryEvent } from '#/engine/sim';
import { isMessage, type NodeState, type SimulationState } from '#/engine/sim/runtime/state';
import { isCompletion, type Position } from './manual-network';

export interface PositionKey {
  readonly text: string;
  /** The parts of `text` that a move may leave as they are, as interned strings. The lists are by node. */
  readonly nodes: readonly number[];
  readonly histories: readonly number[];
  readonly calls: number;
  readonly historyLength: number;
}

const serializeNode = (node: NodeState): string =>
  JSON.stringify([
    node.status,
    node.state,
    node.durable,
    Object.values(node.clock),
    node.timers.map(({ name, data, deadline }) => [name, data, deadline]),
    node.inbox.map((item) => (isMessage(item) ? [item.from, item.kind, item.body] : item.name)),
    node.queuedCalls.map(({ call }) => call),
    node.choiceCount,
    node.armed && [node.armed.disk, node.armed.afterEffect, node.armed.on],
  ]);

/** Leaves out when an event happened. */
function serializeEvent(item: HistoryEvent): string {
  if (item.type === 'recorded') return JSON.stringify(item.record);
  if (item.type === 'persisted') return JSON.stringify([item.key, item.value]);
  return JSON.stringify({ ...item, id: 0, event: 0, at: 0, local: 0, cause: 0 });
}

/** Describes what is scheduled, apart from the nodes' timers, and the order of timers that are due together. */
function serializeSchedule({ nodes, queue, scheduledCount, pendingMatches }: SimulationState): string {
  const timers: { node: number; deadline: number; token: number }[] = [];
  nodes.forEach((state, node) => {
    for (const { deadline, token } of state.timers) timers.push({ node, deadline, token });
  });
  let text = `${scheduledCount} ${pendingMatches} `;
  for (const { node } of timers.sort((a, b) => a.deadline - b.deadline || a.token - b.token)) text += node;
  for (const item of queue) if (item.type === 'script') text += JSON.stringify([item.at, item.command]);
  return text;
}

/** Computes the keys of one search. */
export class PositionKeys {
  private readonly ids = new Map<string, number>();

  constructor(private readonly nodeIds: readonly string[]) {}

  /** @param previous The key before the last move. Only the nodes that took part in the move are then read. */
  getKey(position: Position, previous?: PositionKey): PositionKey {
    const { state, history, entries, waiting, used, hasJustCompleted } = position;
    const nodes = state.nodes.map((node, i) => {
      const isUnchanged = previous && !entries.some((entry) => entry.node === this.nodeIds[i]);
      return isUnchanged ? (previous.nodes[i] as number) : this.intern(serializeNode(node));
    });
    const histories = previous?.histories.slice() ?? nodes.map(() => -1);
    let calls = previous?.calls ?? -1;
    for (const event of history.slice(previous?.historyLength)) {
      const text = serializeEvent(event);
      // An event without a node is a command on links or parameters.
      if (event.node === null || event.type === 'invoked' || isCompletion(event))
        calls = this.intern(`${calls} ${event.node} ${text}`);
      else {
        const node = this.nodeIds.indexOf(event.node);
        histories[node] = this.intern(`${histories[node]} ${text}`);
      }
    }
    const messages = waiting.map(({ content }) => this.intern(content)).sort((a, b) => a - b);
    const text = `${state.now} ${hasJustCompleted} ${nodes} ${histories} ${calls} ${messages} ${used} ${serializeSchedule(state)}`;
    return { text, nodes, histories, calls, historyLength: history.length };
  }

  private intern(text: string): number {
    const known = this.ids.get(text);
    if (known !== undefined) return known;
    this.ids.set(text, this.ids.size);
    return this.ids.size - 1;
  }
}
