/**
 * The discrete-event loop. Each step runs the earliest queued event, and commands can be applied between
 * events. The state can be checkpointed and restored.
 */

import type { SimulationConfig } from '../config';
import { SimulationError, SizeLimitError } from '../errors';
import type { Command } from '../faults/command';
import { DEFAULT_TIME_LIMIT_US, MAX_TIME_US } from '../faults/validation';
import { formatSuggestion } from '../name-suggestion';
import type { Protocol } from '../protocol';
import type { Entry } from '../trace/entry';
import type { Micros } from '../values';
import type { View } from '../view';
import { applyCommand, validateCommand } from './apply-command';
import { Core, createTask, type SimulationOptions } from './core';
import { createView } from './create-view';
import { fixTop, pop, push, remove } from './heap';
import { dropMessage, getProgress } from './network';
import { NodeRuntime } from './node-runtime';
import { copyState, isMessage, type QueueItem, type SimulationState, type Task } from './state';
import { excludeUserFaults, updateUserFaults } from './user-faults';

/**
 * Schedules the scenario's workload and timed script commands. Only the next item is queued, so a long
 * workload neither slows down events nor enlarges checkpoints.
 */
class WorkloadScheduler {
  /** Sorted by due time. Immutable, so that copies of the queue can share them. */
  private readonly items: readonly Task[];

  constructor(private readonly core: Core) {
    const { config, state } = core;
    const items: Task[] = [];
    for (const { at, id = '', node: name, op } of config.workload ?? []) {
      const node = core.indexOf(name);
      if (node < 0) {
        throw new SimulationError(
          `The workload names ${name}, which is not a node.${formatSuggestion(name, core.names)}`,
        );
      }
      const call = { f: op.f, value: op.value ?? null };
      items.push(createTask('invoke', node, { at, seq: state.seq++, name: id, call }));
    }
    for (const item of config.script ?? []) {
      if ('at' in item)
        items.push(createTask('script', -1, { at: item.at, seq: state.seq++, command: item.command }));
    }
    this.items = items.sort((a, b) => a.at - b.at || a.seq - b.seq);
    // Untimed runs have no "next" item: the model checker chooses among all of them.
    if (core.isUntimed) while (state.scheduledCount < items.length) this.enqueueNext();
    else this.enqueueNext();
  }

  private enqueueNext(): void {
    const { state } = this.core;
    const next = this.items[state.scheduledCount];
    if (next === undefined) return;
    state.scheduledCount++;
    push(state.queue, next);
  }

  /** Queues the next item if the task that was just dequeued came from this scheduler. */
  onDequeued(item: Task): void {
    const { state } = this.core;
    if (this.items[state.scheduledCount - 1]?.seq === item.seq) this.enqueueNext();
  }
}

/** More events than this at one instant indicate a zero-latency loop. */
const MAX_EVENTS_PER_INSTANT = 10_000;
/** More pending messages and timers than this indicate unbounded growth. */
const MAX_QUEUE_LENGTH = 50_000;

/** All that is needed to go on from a point in a run. Plain data, so that a worker can return it. */
export interface RunCheckpoint {
  readonly config: SimulationConfig;
  readonly state: SimulationState;
}

/** A deterministic run of a protocol: the same configuration and commands always give the same trace. */
export class Simulation {
  readonly core: Core;
  readonly nodes: NodeRuntime;
  private readonly scheduler: WorkloadScheduler;
  /** The limits at which the run stops. */
  private readonly maxTimeUs: Micros;
  private readonly maxEvents: number;

  constructor(config: SimulationConfig, protocol: Protocol, options: SimulationOptions = {}) {
    this.core = new Core(config, protocol, options);
    this.nodes = new NodeRuntime(this.core);
    this.maxTimeUs = Math.min(config.stop?.atUs ?? DEFAULT_TIME_LIMIT_US, MAX_TIME_US);
    this.maxEvents = config.stop?.events ?? Number.MAX_SAFE_INTEGER;
    for (let i = 0; i < config.nodes.length; i++) this.nodes.start(i);
    this.scheduler = new WorkloadScheduler(this.core);
  }

  get trace(): readonly Entry[] {
    return this.core.trace ?? [];
  }
  get index(): number {
    return this.core.state.index;
  }
  get now(): Micros {
    return this.core.state.now;
  }
  get digest(): number {
    return this.core.state.digest;
  }
  get entries(): number {
    return this.core.state.entries;
  }

  /** Returns the time of the next event, or null if there is none or the run has reached its limit. */
  nextAt(): Micros | null {
    const { state } = this.core;
    const { queue } = state;
    for (let top = queue[0]; top !== undefined; top = queue[0]) {
      if (isMessage(top) || this.nodes.isLive(top)) {
        const isLate = top.at > this.maxTimeUs && top.at > state.graceEndsAt;
        return isLate || state.index >= this.maxEvents ? null : top.at;
      }
      if (this.nodes.retargetTimerItem(top)) fixTop(queue);
      else pop(queue);
    }
    return null;
  }

  /** Runs the next event. Returns false if there is none. */
  next(): boolean {
    const at = this.nextAt();
    if (at !== null) this.processEvent(at);
    return at !== null;
  }

  /** Runs the event at the top of the queue, which is due at `at`. */
  private processEvent(at: Micros): void {
    const { state, history, config } = this.core;
    if (at > state.now) {
      state.now = at;
      state.eventsAtNow = 0;
    }
    if (++state.eventsAtNow > MAX_EVENTS_PER_INSTANT) {
      throw new SimulationError(
        `More than ${MAX_EVENTS_PER_INSTANT} events happened at the same moment, ${state.now / 1000} ms: something repeats without a pause. Give it a pause, or its messages a latency, above 0.`,
      );
    }
    if (state.queue.length > MAX_QUEUE_LENGTH) {
      throw new SimulationError(
        `More than ${MAX_QUEUE_LENGTH} messages and timers are under way at ${state.now / 1000} ms: they are sent faster than they arrive.`,
      );
    }
    if (history && history.length + state.queue.length > (config.maxSize ?? Number.POSITIVE_INFINITY))
      throw new SizeLimitError('There are too many requests and messages to show.');
    state.index++;
    this.dispatch(pop(state.queue) as QueueItem);
  }

  private dispatch(item: QueueItem): void {
    switch (item.type) {
      case 'arrive':
        this.nodes.deliver(item);
        break;
      case 'lose':
        dropMessage(
          this.core,
          item,
          item.dropReason ?? 'lost',
          getProgress(item, this.core.state.now),
          item.sentEntry,
        );
        break;
      case 'timer':
        this.nodes.fireTimer(item);
        break;
      case 'invoke':
        this.scheduler.onDequeued(item);
        this.nodes.invoke(item);
        break;
      case 'dequeue':
        this.nodes.startQueuedCall(item.node);
        break;
      case 'script':
        this.scheduler.onDequeued(item);
        for (const command of excludeUserFaults(item.command as Command, this.core.state.userFaults))
          applyCommand(this.core, this.nodes, command);
    }
  }

  /**
   * Applies a user's command as an event of its own. The script will not undo a fault that it injects.
   * @param at A virtual time between the last event and the next.
   * @returns The reason it was rejected, or null.
   * @throws {SimulationError} If `at` is out of range.
   */
  apply(command: Command, at: Micros = this.core.state.now): string | null {
    const { state } = this.core;
    const next = this.core.isUntimed ? null : this.nextAt();
    if (!Number.isSafeInteger(at) || at < state.now || (next !== null && at > next)) {
      throw new SimulationError(`A command at ${at} µs does not lie between the last event and the next.`);
    }
    const graceUs = this.core.config.stop?.graceUs ?? 0;
    if (graceUs > 0) {
      // The events between the limit and the command were never run, and would now run too late.
      if (at > Math.max(this.maxTimeUs, state.graceEndsAt))
        throw new SimulationError(`The run ends before a command at ${at} µs.`);
      state.graceEndsAt = Math.min(MAX_TIME_US, at + graceUs);
    }
    if (at > state.now) state.eventsAtNow = 0;
    state.now = at;
    state.index++;
    const rejection = applyCommand(this.core, this.nodes, command, true);
    if (rejection !== null) return rejection;
    state.userFaults = updateUserFaults(state.userFaults, command);
    return null;
  }

  /** Returns the reason a user's command would be rejected now, or null. */
  validateCommand(command: Command): string | null {
    return validateCommand(this.core, command, true);
  }

  /**
   * Runs all events up to virtual time `until`, or until the run ends.
   * @throws {SimulationError} If a handler misuses its context, or events multiply without bound.
   */
  run(until: Micros = MAX_TIME_US): this {
    for (let at = this.nextAt(); at !== null && at <= until; at = this.nextAt()) this.processEvent(at);
    return this;
  }

  view(): View {
    this.nodes.lists.markAllShared();
    return createView(this.core);
  }

  /** Returns a copy of the state as plain data, without stale timer items. */
  checkpoint(): SimulationState {
    const { queue } = this.core.state;
    for (const stale of remove(queue, (p) => p.type === 'timer' && !this.nodes.isLive(p))) {
      if (this.nodes.retargetTimerItem(stale as Task)) push(queue, stale);
    }
    this.nodes.lists.markAllShared();
    return copyState(this.core.state);
  }

  /**
   * Restores a copy of a checkpoint.
   * @param trace Receives subsequent entries.
   */
  restore(state: SimulationState, trace: Entry[] | null = null): this {
    this.core.state = copyState(state);
    this.core.trace = trace;
    return this;
  }

  /** Like `restore`, but takes ownership of `state` instead of copying it. */
  adopt(state: SimulationState): this {
    this.core.state = state;
    return this;
  }
}
