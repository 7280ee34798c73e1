/**
 * Interns the parts of an untimed state (nodes, messages, and bags of messages in flight) as small integers.
 * Parts are keyed by their full serialization, so ids are equal exactly when the parts are.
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
export interface NodePart {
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
    const found = this.ids.get(text);
    if (found !== undefined) return found;
    this.ids.set(text, this.ids.size);
    return this.ids.size - 1;
  }
}

/** Assigns ids to multisets of message ids, stored sorted. */
class BagInterner {
  readonly all: (readonly number[])[] = [];
  private readonly ids = new StringInterner();

  intern(list: readonly number[]): number {
    const sorted = [...list].sort((a, b) => a - b);
    const id = this.ids.intern(sorted.join());
    if (id === this.all.length) this.all.push(sorted);
    return id;
  }
}

export class StateInterner {
  readonly nodes: NodePart[] = [];
  /** By part id: the id used to compare states, which ignores the node's operation and process counters. */
  readonly comparisonIds: number[] = [];
  readonly messages: InFlightMessage[] = [];
  private readonly nodeIds = new StringInterner();
  private readonly comparisonKeys = new StringInterner();
  private readonly messageIds = new StringInterner();
  private readonly bags = new BagInterner();
  /** By bag id: its messages without duplicates. */
  private readonly distinct: (readonly number[] | undefined)[] = [];
  private readonly unionCache: Map<number, number>[] = [];
  private readonly removalCache: Map<number, number>[] = [];

  /** @param asSet Treat the messages in flight as a set rather than a multiset. */
  constructor(private readonly asSet: boolean) {
    // The empty bag gets id 0.
    this.internBag([]);
  }

  /** Interns a node. Its state is retained and must not be mutated afterwards. */
  internNode(state: Pick<SimulationState, 'nodes' | 'queue'>, nodeIndex: number): number {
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

  /** Interns a bag of message ids. */
  internBag(messages: readonly number[]): number {
    return this.bags.intern(this.asSet ? [...new Set(messages)] : messages);
  }

  getMessages(bag: number): readonly number[] {
    return this.bags.all[bag] as readonly number[];
  }

  /** Returns the messages of a bag without duplicates. */
  getDistinctMessages(bag: number): readonly number[] {
    let list = this.distinct[bag];
    if (list === undefined) {
      list = [...new Set(this.getMessages(bag))];
      this.distinct[bag] = list;
    }
    return list;
  }

  union(bag: number, otherBag: number): number {
    this.unionCache[bag] ??= new Map();
    const cached = (this.unionCache[bag] as Map<number, number>).get(otherBag);
    if (cached !== undefined) return cached;
    const sum = this.internBag([...this.getMessages(bag), ...this.getMessages(otherBag)]);
    this.unionCache[bag]?.set(otherBag, sum);
    return sum;
  }

  remove(bag: number, message: number): number {
    this.removalCache[bag] ??= new Map();
    const cached = (this.removalCache[bag] as Map<number, number>).get(message);
    if (cached !== undefined) return cached;
    const remaining = [...this.getMessages(bag)];
    remaining.splice(remaining.indexOf(message), 1);
    const rest = this.internBag(remaining);
    this.removalCache[bag]?.set(message, rest);
    return rest;
  }
}
