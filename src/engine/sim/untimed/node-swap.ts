/**
 * Swaps the names of two nodes in interned node states and messages, for symmetry reduction. A name is
 * replaced where it is a whole string, an object key, or the prefix of an operation id. Callers must check
 * that the nodes really are symmetric.
 */

import { copyMessage, type InFlightMessage, type NodeState, type Task } from '../runtime/state';
import type { Json, NodeId } from '../values';
import type { InternedNode, StateInterner } from './state-interner';

export class NodeSwap {
  private readonly nodes: number[] = [];
  private readonly messages: number[] = [];
  private readonly multisets: number[] = [];

  /**
   * @param a Index of the first node.
   * @param b Index of the second node.
   * @param setKeys State keys whose arrays are sets, stored in ascending order.
   */
  constructor(
    private readonly interner: StateInterner,
    private readonly names: readonly NodeId[],
    readonly a: number,
    readonly b: number,
    private readonly setKeys: ReadonlySet<string>,
  ) {}

  mapIndex(nodeIndex: number): number {
    if (nodeIndex === this.a) return this.b;
    if (nodeIndex === this.b) return this.a;
    return nodeIndex;
  }

  mapNode(id: number): number {
    this.nodes[id] ??= this.renameNode(this.interner.nodes[id] as InternedNode);
    return this.nodes[id] as number;
  }

  mapMessage(id: number): number {
    this.messages[id] ??= this.renameMessage(this.interner.messages[id] as InFlightMessage);
    return this.messages[id] as number;
  }

  mapMultiset(id: number): number {
    this.multisets[id] ??= this.interner.internMultiset(
      this.interner.getMessages(id).map((message) => this.mapMessage(message)),
    );
    return this.multisets[id] as number;
  }

  private renameNode({ nodeIndex, node, tasks }: InternedNode): number {
    const to = this.mapIndex(nodeIndex);
    const nodes: NodeState[] = [];
    nodes[to] = {
      ...node,
      state: this.renameValue(node.state as Json) as NodeState['state'],
      durable: this.renameValue(node.durable) as NodeState['durable'],
      timers: node.timers.map((item) => ({
        ...item,
        name: this.renameString(item.name),
        data: this.renameValue(item.data),
      })),
      queuedCalls: node.queuedCalls.map((item) => this.renameTask(item)),
      open: this.renameValue(node.open) as NodeState['open'],
    };
    return this.interner.internNode({ nodes, queue: tasks.map((item) => this.renameTask(item)) }, to);
  }

  private renameTask(item: Task): Task {
    const call = item.call && { f: item.call.f, value: this.renameValue(item.call.value) };
    return { ...item, node: this.mapIndex(item.node), name: this.renameString(item.name), call };
  }

  private renameMessage(message: InFlightMessage): number {
    const [from, to] = [this.mapIndex(message.from), this.mapIndex(message.to)];
    return this.interner.internMessage({
      ...copyMessage(message),
      from,
      to,
      body: this.renameValue(message.body),
    });
  }

  private renameString(text: string): string {
    const slash = text.indexOf('/');
    const name = slash < 0 ? text : text.slice(0, slash);
    const nodeIndex = this.names.indexOf(name as NodeId);
    return nodeIndex < 0 ? text : `${this.names[this.mapIndex(nodeIndex)]}${text.slice(name.length)}`;
  }

  private renameValue(value: Json, key = ''): Json {
    if (typeof value === 'string') return this.renameString(value);
    if (value === null || typeof value !== 'object') return value;
    if (Array.isArray(value)) {
      const list = value.map((item) => this.renameValue(item));
      return this.setKeys.has(key) ? list.sort() : list;
    }
    const properties = Object.entries(value).map(([k, v]) => [
      this.renameString(k),
      this.renameValue(v as Json, k),
    ]);
    return Object.fromEntries(properties);
  }
}
