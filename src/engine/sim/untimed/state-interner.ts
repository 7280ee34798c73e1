/**
 * Interns the components of an untimed state as small integers: node states, messages, and multisets of
 * messages in flight. Each is keyed by its full serialization, so ids are equal exactly when the values are.
 */

import {
  type InFlightMessage,
  isMessage,
  type NodeState,
  type SimulationState,
  type Task,
} from '../runtime/state';
import { getCallsKey, getMessageKey, getNodeKey } from './state-key';

/** A node's state together with its queued timers and calls. */
export interface InternedNode {
  readonly nodeIndex: number;
  readonly node: NodeState;
  readonly tasks: readonly Task[];
}

/** Assigns consecutive ids to strings. */
export class StringInterner {
  private readonly ids = new Map<string, number>();

  get size(): number {
    return this.ids.size;
  }

  intern(text: string): number {
    const existingId = this.ids.get(text);
    if (existingId !== undefined) return existingId;
    this.ids.set(text, this.ids.size);
    return this.ids.size - 1;
  }
}

/** Assigns ids to multisets of message ids, stored sorted. */
class MultisetInterner {
  readonly values: (readonly number[])[] = [];
  private readonly ids = new StringInterner();

  intern(list: readonly number[]): number {
    const sorted = [...list].sort((a, b) => a - b);
    const id = this.ids.intern(sorted.join());
    if (id === this.values.length) this.values.push(sorted);
    return id;
  }
}

export class StateInterner {
  readonly nodes: InternedNode[] = [];
  /** By node state id: the id used to compare states, which ignores the node's operation and process counters. */
  readonly comparisonIds: number[] = [];
  readonly messages: InFlightMessage[] = [];
  private readonly nodeIds = new StringInterner();
  private readonly comparisonKeys = new StringInterner();
  private readonly messageIds = new StringInterner();
  private readonly multisets = new MultisetInterner();
  /** By multiset id: its messages without duplicates. */
  private readonly distinctMessages: (readonly number[] | undefined)[] = [];
  private readonly unionCache: Map<number, number>[] = [];
  private readonly removalCache: Map<number, number>[] = [];

  /** @param ignoresDuplicates Treat the messages in flight as a set rather than a multiset. */
  constructor(private readonly ignoresDuplicates: boolean) {
    // The empty multiset gets id 0.
    this.internMultiset([]);
  }

  /** Returns the id of a node's state. The state is retained and must not be mutated afterwards. */
  internNode(state: SimulationState, nodeIndex: number): number {
    const node = state.nodes[nodeIndex] as NodeState;
    const key = `${nodeIndex}:${getNodeKey(node)}[${getCallsKey(state, nodeIndex)}]`;
    const id = this.nodeIds.intern(`${key}${node.operationCount},${node.epoch}`);
    if (id === this.nodes.length) {
      const tasks = state.queue.filter((p): p is Task => !isMessage(p) && p.node === nodeIndex);
      this.nodes.push({ nodeIndex, node, tasks });
      this.comparisonIds.push(this.comparisonKeys.intern(key));
    }
    return id;
  }

  internMessage(message: InFlightMessage): number {
    const id = this.messageIds.intern(getMessageKey(message));
    if (id === this.messages.length) this.messages.push(message);
    return id;
  }

  /** Returns the id of a multiset of message ids. */
  internMultiset(messages: readonly number[]): number {
    return this.multisets.intern(this.ignoresDuplicates ? [...new Set(messages)] : messages);
  }

  getMessages(multisetId: number): readonly number[] {
    return this.multisets.values[multisetId] as readonly number[];
  }

  getDistinctMessages(multisetId: number): readonly number[] {
    let list = this.distinctMessages[multisetId];
    if (list === undefined) {
      list = [...new Set(this.getMessages(multisetId))];
      this.distinctMessages[multisetId] = list;
    }
    return list;
  }

  union(multisetId: number, otherMultisetId: number): number {
    this.unionCache[multisetId] ??= new Map();
    const cached = (this.unionCache[multisetId] as Map<number, number>).get(otherMultisetId);
    if (cached !== undefined) return cached;
    const unionId = this.internMultiset([
      ...this.getMessages(multisetId),
      ...this.getMessages(otherMultisetId),
    ]);
    this.unionCache[multisetId]?.set(otherMultisetId, unionId);
    return unionId;
  }

  remove(multisetId: number, message: number): number {
    this.removalCache[multisetId] ??= new Map();
    const cached = (this.removalCache[multisetId] as Map<number, number>).get(message);
    if (cached !== undefined) return cached;
    const remaining = [...this.getMessages(multisetId)];
    remaining.splice(remaining.indexOf(message), 1);
    const remainingId = this.internMultiset(remaining);
    this.removalCache[multisetId]?.set(message, remainingId);
    return remainingId;
  }
}
