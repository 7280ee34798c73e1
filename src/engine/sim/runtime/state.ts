/**
 * The complete state of a simulation as plain data, and functions to copy it. Message bodies, operations,
 * commands and durable values are immutable, so copies share them.
 */

import { type ClockState, createClock } from '../clocks/physical-clock';
import { DEFAULT_RULES, type SimulationConfig } from '../config';
import { SimulationError } from '../errors';
import type { Command, DiskOutcome, LinkRules } from '../faults/command';
import { validateClock, validateDuration, validateLinkRules } from '../faults/validation';
import type { Protocol } from '../protocol';
import { DIGEST_START } from '../trace/digest';
import { clonePlain, type Json, type Micros, sizeOf } from '../values';
import type { LostMessage } from '../view';
import type { UserFaults } from './user-faults';

/** An item in the event queue, which is ordered by (time, sequence number). */
export type QueueItem = InFlightMessage | Task;

export interface Task {
  at: Micros;
  seq: number;
  /** `dequeue` starts the next call queued at the node. */
  type: 'timer' | 'invoke' | 'dequeue' | 'script';
  /** The node's index; −1 for a script command. */
  node: number;
  /** The timer's name, or the call's workload id (empty if it has none). */
  name: string;
  /**
   * For a timer: an id that changes when the timer is reset, to recognize stale items. For a queued call: the
   * id of its `queued` entry, or −1.
   */
  token: number;
  call: { readonly f: string; readonly value: Json } | null;
  command: Command | null;
}

/** A message in flight. It doubles as its own queue item, which saves an allocation per message. */
export interface InFlightMessage {
  at: Micros;
  seq: number;
  type: 'arrive' | 'lose';
  readonly from: number;
  readonly to: number;
  readonly kind: string;
  readonly body: Json;
  readonly nth: number;
  readonly copy: number;
  /** The highest copy number so far, kept equal across all remaining copies. */
  maxCopy: number;
  /** The number of earlier messages on this link direction; the RNG counter for its draws. */
  readonly sendIndex: number;
  /** The id of the `sent` or `duplicated` entry. */
  sentEntry: number;
  readonly sentAt: Micros;
  /** The interval over which it crosses the link. Holding or delaying the message shifts it. */
  leftAt: Micros;
  arrivesAt: Micros;
  /** Set at send time if the message will be dropped halfway. */
  dropReason: 'lost' | 'cut' | null;
  /** The time at which it was held, or −1. */
  heldAt: Micros;
}

export const isMessage = (item: QueueItem): item is InFlightMessage =>
  item.type === 'arrive' || item.type === 'lose';

export interface TimerState {
  readonly name: string;
  readonly data: Json;
  /** On the node's timer clock; see `ticksAt`. */
  readonly deadline: Micros;
  readonly setAt: Micros;
  readonly token: number;
  readonly setEntry: number;
  /**
   * The token and time of this timer's queue item. Resetting a timer to a later time reuses the existing
   * item, so frequently reset timers rarely touch the heap.
   */
  readonly queuedToken: number;
  readonly queuedAt: Micros;
}

type OpenOperation = {
  readonly id: string;
  readonly process: string;
  readonly f: string;
  readonly value: Json;
  readonly invokedAt: Micros;
  readonly entry: number;
};

export interface NodeState {
  status: 'running' | 'paused' | 'crashed';
  state: unknown;
  durable: Record<string, Json>;
  clock: ClockState;
  timers: TimerState[];
  /** Messages and timers that arrived while the node was paused, in order. */
  inbox: QueueItem[];
  /** Calls waiting for the open operation to complete or the node to run. */
  queuedCalls: Task[];
  open: OpenOperation | null;
  operationCount: number;
  /** Workload ids by operation id. Immutable, so copies share it. */
  callIds: { readonly [op: string]: string };
  /** Incremented after each unknown outcome, when the client continues as a new process. */
  epoch: number;
  choiceCount: number;
  armed: { disk: DiskOutcome; afterEffect: number; on: string | null; entry: number } | null;
}

export interface LinkState {
  rules: LinkRules;
  cut: boolean;
  /** The number of messages sent in this direction. */
  sent: number;
  sentByKind: Record<string, number>;
  lastArrival: Micros;
  busyUntil: Micros;
  /** The departure times of the messages in the bandwidth queue. */
  backlog: Micros[];
  /** Replaced, never changed, so that checkpoints and views share it. */
  recentLosses: readonly LostMessage[];
}

export interface SimulationState {
  now: Micros;
  seq: number;
  /** The number of events processed, which is the run's position. */
  index: number;
  /** The number of entries emitted. */
  entries: number;
  digest: number;
  /** The number of events processed at the current time. */
  eventsAtNow: number;
  nodes: NodeState[];
  /** Indexed by sender · node count + receiver; null if there is no link. */
  links: (LinkState | null)[];
  /** A binary heap. */
  queue: QueueItem[];
  /** The number of workload calls and script commands queued so far. */
  scheduledCount: number;
  held: InFlightMessage[];
  params: Record<string, string | number | boolean>;
  counts: { sent: number; duplicated: number; delivered: number; dropped: number };
  /** By script item: the pattern matches still needed to trigger it, or 0. */
  pendingMatches: number[];
  userFaults: UserFaults;
  /** See `View.graceEndsAt`. */
  graceEndsAt: Micros;
  /** Untimed runs only: how much of each fault budget has been used. */
  faultsUsed: { lost: number; duplicated: number; crashes: number };
}

/** Clones a message. The fields are listed so that all messages share one hidden class, which is faster. */
export const copyMessage = (message: InFlightMessage, copy = message.copy): InFlightMessage => ({
  at: message.at,
  seq: message.seq,
  type: message.type,
  from: message.from,
  to: message.to,
  kind: message.kind,
  body: message.body,
  nth: message.nth,
  copy,
  maxCopy: message.maxCopy,
  sendIndex: message.sendIndex,
  sentEntry: message.sentEntry,
  sentAt: message.sentAt,
  leftAt: message.leftAt,
  arrivesAt: message.arrivesAt,
  dropReason: message.dropReason,
  heldAt: message.heldAt,
});

const copyTask = (task: Task): Task => ({
  at: task.at,
  seq: task.seq,
  type: task.type,
  node: task.node,
  name: task.name,
  token: task.token,
  call: task.call,
  command: task.command,
});

const copyQueueItem = (item: QueueItem): QueueItem => (isMessage(item) ? copyMessage(item) : copyTask(item));

const copyNode = (node: NodeState): NodeState => ({
  status: node.status,
  state: clonePlain(node.state),
  durable: { ...node.durable },
  clock: { ...node.clock },
  timers: node.timers.slice(),
  inbox: node.inbox.map(copyQueueItem),
  queuedCalls: node.queuedCalls.slice(),
  open: node.open,
  operationCount: node.operationCount,
  callIds: node.callIds,
  epoch: node.epoch,
  choiceCount: node.choiceCount,
  armed: node.armed && { ...node.armed },
});

export const copyLink = (link: LinkState): LinkState => ({
  ...link,
  sentByKind: { ...link.sentByKind },
  backlog: link.backlog.slice(),
});

export const copyState = (state: SimulationState): SimulationState => ({
  ...state,
  nodes: state.nodes.map(copyNode),
  links: state.links.map((link) => link && copyLink(link)),
  queue: state.queue.map(copyQueueItem),
  held: state.held.map((message) => copyMessage(message)),
  params: { ...state.params },
  counts: { ...state.counts },
  pendingMatches: state.pendingMatches.slice(),
  faultsUsed: { ...state.faultsUsed },
});

/** The number of fields of a message, and an upper bound for a task. */
const FIELDS_PER_ITEM = 17;

/**
 * Estimates the cost of copying a state, as a number of values. A shared value counts as one, but each item
 * of a durable list counts, because the next append copies the list.
 */
export function sizeOfState({ nodes, links, queue, held }: SimulationState): number {
  let size = (queue.length + held.length) * FIELDS_PER_ITEM;
  for (const link of links) size += link ? FIELDS_PER_ITEM + link.backlog.length : 1;
  for (const { state, durable, inbox, timers, queuedCalls } of nodes) {
    size +=
      FIELDS_PER_ITEM + sizeOf(state) + timers.length + queuedCalls.length + inbox.length * FIELDS_PER_ITEM;
    for (const value of Object.values(durable)) size += Array.isArray(value) ? value.length : 1;
  }
  return size;
}

/**
 * Untimed runs only: copies just what a step at `node` can change, leaving `state` intact. Links are shared
 * because untimed sends copy them on write. The fields are listed for speed.
 */
export function forkState(state: SimulationState, node: number, copiesMessages: boolean): SimulationState {
  const nodes = state.nodes.slice();
  nodes[node] = copyNode(nodes[node] as NodeState);
  const { sent, duplicated, delivered, dropped } = state.counts;
  const { faultsUsed } = state;
  return {
    now: state.now,
    seq: state.seq,
    index: state.index,
    entries: state.entries,
    digest: state.digest,
    eventsAtNow: state.eventsAtNow,
    nodes,
    links: state.links.slice(),
    queue: copiesMessages ? state.queue.map(copyQueueItem) : state.queue.slice(),
    scheduledCount: state.scheduledCount,
    held: state.held,
    params: state.params,
    counts: { sent, duplicated, delivered, dropped },
    pendingMatches: state.pendingMatches.length === 0 ? state.pendingMatches : state.pendingMatches.slice(),
    userFaults: state.userFaults,
    graceEndsAt: state.graceEndsAt,
    faultsUsed: { lost: faultsUsed.lost, duplicated: faultsUsed.duplicated, crashes: faultsUsed.crashes },
  };
}

function assertValid(error: string | null): void {
  if (error !== null) throw new SimulationError(error);
}

function createLinks(config: SimulationConfig, indexOf: (name: string) => number): (LinkState | null)[] {
  const size = config.nodes.length;
  const links: (LinkState | null)[] = new Array(size * size).fill(null);
  for (const { between, rules, back } of config.links) {
    const [a, b] = between.map(indexOf) as [number, number];
    if (a < 0 || b < 0)
      throw new SimulationError(`A link joins ${between.join(' and ')}; one is not a node.`);
    if (a === b) throw new SimulationError(`A link joins ${between[0]} with itself.`);
    const forward = { ...DEFAULT_RULES, ...rules };
    assertValid(validateLinkRules(forward) ?? validateLinkRules(back ?? {}));
    links[a * size + b] = createLink(forward);
    links[b * size + a] = createLink({ ...forward, ...back });
  }
  return links;
}

/**
 * Validates a configuration and builds the initial state.
 * @throws {SimulationError} If the configuration is invalid.
 */
export function createInitialState(
  config: SimulationConfig,
  protocol: Protocol,
  indexOf: (name: string) => number,
): SimulationState {
  for (const item of [...(config.workload ?? []), ...(config.script ?? [])]) {
    if ('at' in item) assertValid(validateDuration('A time', item.at));
    else assertValid(validateDuration('A script delay', item.afterUs ?? 0));
  }
  return {
    now: 0,
    seq: 0,
    index: 0,
    entries: 0,
    digest: DIGEST_START,
    eventsAtNow: 0,
    nodes: config.nodes.map((n) => {
      assertValid(validateClock(n));
      return createNode(n.offsetUs ?? 0, n.driftPpm ?? 0, config.durable?.[n.id]);
    }),
    links: createLinks(config, indexOf),
    queue: [],
    scheduledCount: 0,
    held: [],
    params: { ...protocol.params, ...config.params },
    counts: { sent: 0, duplicated: 0, delivered: 0, dropped: 0 },
    pendingMatches: (config.script ?? []).map((item) => ('when' in item ? (item.when.nth ?? 1) : 0)),
    userFaults: [],
    graceEndsAt: 0,
    faultsUsed: { lost: 0, duplicated: 0, crashes: 0 },
  };
}

const createLink = (rules: LinkState['rules']): LinkState => ({
  rules,
  cut: false,
  sent: 0,
  sentByKind: {},
  recentLosses: [],
  lastArrival: 0,
  busyUntil: 0,
  backlog: [],
});

const createNode = (
  offsetUs: Micros,
  driftPpm: number,
  durable: Readonly<Record<string, Json>> | undefined,
): NodeState => ({
  status: 'running',
  state: null,
  durable: clonePlain({ ...durable }),
  clock: createClock(offsetUs, driftPpm),
  timers: [],
  inbox: [],
  queuedCalls: [],
  open: null,
  operationCount: 0,
  callIds: {},
  epoch: 0,
  choiceCount: 0,
  armed: null,
});
