/**
 * A cheap `View` for frequent property checks. Node state is exposed without copying, and rarely used fields
 * are computed on demand.
 */

import type { NodeView, View } from '../view';
import type { Core } from './core';
import { createView } from './create-view';
import type { NodeState } from './state';

class LiveNodeView implements NodeView {
  constructor(
    readonly id: NodeView['id'],
    readonly role: string,
    private readonly node: NodeState,
    private readonly getSnapshot: () => NodeView,
  ) {}

  get status() {
    return this.node.status;
  }
  get state(): NodeView['state'] {
    return this.node.state as NodeView['state'];
  }
  get durable() {
    return this.node.durable;
  }
  get queuedCalls() {
    return this.node.queuedCalls.length;
  }
  get armed() {
    return this.getSnapshot().armed;
  }
  get label() {
    return this.getSnapshot().label;
  }
  get facts() {
    return this.getSnapshot().facts;
  }
  get hasDiskData() {
    return this.getSnapshot().hasDiskData;
  }
  get timers() {
    return this.getSnapshot().timers;
  }
  get wall() {
    return this.getSnapshot().wall;
  }
  get monotonic() {
    return this.getSnapshot().monotonic;
  }
  get offsetUs() {
    return this.getSnapshot().offsetUs;
  }
  get driftPpm() {
    return this.getSnapshot().driftPpm;
  }
  get slew() {
    return this.getSnapshot().slew as NonNullable<NodeView['slew']>;
  }
  get slowdown() {
    return this.getSnapshot().slowdown;
  }
  get open() {
    return this.getSnapshot().open;
  }
}

class LiveView implements View {
  readonly nodes: readonly NodeView[];
  private cachedSnapshot: View | null = null;

  constructor(private readonly core: Core) {
    const { config, state } = core;
    this.nodes = config.nodes.map(
      ({ id, role }, i) =>
        new LiveNodeView(id, role, state.nodes[i] as NodeState, () => this.snapshot.nodes[i] as NodeView),
    );
  }

  private get snapshot(): View {
    this.cachedSnapshot ??= createView(this.core);
    return this.cachedSnapshot;
  }
  get index() {
    return this.core.state.index;
  }
  get at() {
    return this.core.state.now;
  }
  get entries() {
    return this.core.state.entries;
  }
  get digest() {
    return this.core.state.digest;
  }
  get graceEndsAt() {
    return this.core.state.graceEndsAt;
  }
  get params() {
    return this.core.state.params;
  }
  get hasScriptedCall() {
    return this.snapshot.hasScriptedCall;
  }
  get links() {
    return this.snapshot.links;
  }
  get messages() {
    return this.snapshot.messages;
  }
  get ledger() {
    return this.snapshot.ledger;
  }
}

/** Creates a view that is valid until the simulation advances. Callers must not mutate or retain it. */
export const createLiveView = ({ core }: { readonly core: Core }): View => new LiveView(core);
