/**
 * The protocol API. A protocol is a set of roles, and a role is a set of handlers over plain data. Handlers
 * reach time, randomness and the network only through their context.
 */

import type { Verb } from './faults/command';
import type { NoteData, Observation, Outcome } from './trace/entry';
import type { HistoryRecord } from './trace/run-history';
import type { Json, Micros, NodeId } from './values';

export type Params = Readonly<Record<string, string | number | boolean>>;

/** Untyped values by name: the default for a protocol's message bodies and disk contents. */
export type JsonRecord = Readonly<Record<string, Json>>;

/**
 * A received message, as a union that `kind` narrows.
 * @typeParam Messages The body type of each message kind, such as `{ charge: { amount: number } }`.
 */
export type Message<Messages = JsonRecord> = {
  [Kind in keyof Messages & string]: {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly kind: Kind;
    readonly body: Messages[Kind];
  };
}[keyof Messages & string];

type ListItem<List> = List extends readonly (infer Item)[] ? Item : never;

export interface Operation {
  /** Unique within a run: the client's name and a counter, as in `browser/1`. */
  readonly id: string;
  readonly f: string;
  readonly value: Json;
}

/** A live, read-only view of a persisted list. It must not be sent, persisted or retained. */
export interface DurableList<Item = Json> {
  readonly length: number;
  readonly [index: number]: Item;
  slice(from: number, to?: number): readonly Item[];
}

/**
 * A handler's interface to the simulator. Effects apply in call order, and a crash can occur after any of
 * them.
 */
export interface Context<Messages = JsonRecord, P = Params, Disk = JsonRecord> {
  readonly self: NodeId;
  readonly role: string;
  readonly params: P;
  /** Returns all node ids in configuration order, optionally filtered by role. */
  nodes(role?: string): readonly NodeId[];
  /** Whether the topology has a link to the node. It says nothing about cuts. */
  hasLink(to: NodeId): boolean;
  send<Kind extends keyof Messages & string>(
    to: NodeId,
    kind: Kind,
    ...payload: null extends Messages[Kind]
      ? [body?: Messages[Kind], bytes?: number]
      : [body: Messages[Kind], bytes?: number]
  ): void;
  /** Sets a timer to fire after `delayUs` on the monotonic clock, replacing any timer with the same name. */
  after(name: string, delayUs: Micros, data?: Json): void;
  cancel(name: string): void;
  /**
   * Reads the node's wall clock, which may be wrong.
   * @throws {SimulationError} In an untimed simulation.
   */
  now(): Micros;
  /**
   * Reads the node's monotonic clock, which may drift but never jumps.
   * @throws {SimulationError} In an untimed simulation.
   */
  monotonic(): Micros;
  /**
   * Steps the wall clock by `stepUs`, or slews it by `slewUs` at `slewPpm` (default 500). The monotonic clock
   * and timers are unaffected.
   * @throws {SimulationError} In an untimed simulation.
   */
  adjustClock(
    change: { readonly stepUs: Micros } | { readonly slewUs: Micros; readonly slewPpm?: number },
  ): void;
  /** Returns a random integer from 0 to n − 1, for n up to 2^20. The model checker explores every result. */
  choose(n: number): number;
  /** Reads a persisted value, or undefined if there is none. */
  durable<Key extends keyof Disk & string>(key: Key): Disk[Key] | undefined;
  /** Reads a persisted list without forcing the next `append` to copy it. */
  list<Key extends keyof Disk & string>(key: Key): DurableList<ListItem<Disk[Key]>> | undefined;
  persist<Key extends keyof Disk & string>(key: Key, value: Disk[Key]): void;
  /** Appends a value to a persisted list. */
  append<Key extends keyof Disk & string>(key: Key, value: ListItem<Disk[Key]>): void;
  /** Counts all effects of `action` as one, so that no crash falls between them. */
  atomically(action: () => void): void;
  /** Completes an operation. Further completions are recorded as late replies. */
  complete(op: string, outcome: Outcome, observation: Observation): void;
  /**
   * Adds a line to the event log. Notes are not part of the digest.
   * @param text For display only; never parse it.
   * @param data The same fact in structured form, for metrics and views.
   */
  note(text: string, data?: NoteData): void;
  /**
   * Adds a fact to the run's history, from which results are computed. Nodes cannot read it back, and it
   * changes neither the trace nor the digest.
   */
  record(record: HistoryRecord): void;
}

/** A replicated log for display, starting at the first retained entry. */
export interface LogView {
  /** The index of the first cell. */
  readonly from: number;
  readonly cells: readonly {
    readonly term: number;
    /** A short label for the command. */
    readonly label: string;
    readonly committed: boolean;
  }[];
  /** Short values shown next to the log, such as the term and vote. The names must not change during a run. */
  readonly metadata?: readonly { readonly name: string; readonly value: string }[];
}

/** How to display a node's current state. */
export interface Description {
  /** A short status for the State panel and the CLI, such as "waiting, 1 of 2 tries". */
  readonly label: string;
  readonly facts: readonly { readonly name: string; readonly value: string }[];
  /** The node's replicated log, if it has one. */
  readonly log?: LogView;
}

/**
 * The behaviour of one kind of node. Handlers mutate `state` in place and cause effects only through `ctx`.
 * @typeParam State In-memory state: plain JSON data, lost in a crash.
 * @typeParam Messages The body type of each message kind.
 * @typeParam P The protocol's parameters.
 * @typeParam Disk The value type of each durable key.
 */
export interface Role<State = unknown, Messages = JsonRecord, P = Params, Disk = JsonRecord> {
  init(ctx: Context<Messages, P, Disk>): State;
  onMessage?(ctx: Context<Messages, P, Disk>, state: State, message: Message<Messages>): void;
  onTimer?(
    ctx: Context<Messages, P, Disk>,
    state: State,
    timer: { readonly name: string; readonly data: Json },
  ): void;
  onInvoke?(ctx: Context<Messages, P, Disk>, state: State, op: Operation): void;
  /** Rebuilds the state from disk after a restart. Defaults to `init`. */
  onRecover?(ctx: Context<Messages, P, Disk>, durable: Partial<Disk>): State;
  describe?(state: State, durable: Partial<Disk>): Description;
  /** Describes a crashed node from its disk contents. */
  describeDisk?(durable: Partial<Disk>): Pick<Description, 'log'>;
}

/** The longest duration that a handler can draw in milliseconds, because `choose` has at most 2^20 values. */
export const MAX_RANDOM_DURATION_US = 1_000_000_000;

export interface Protocol<Messages = JsonRecord, P = Params, Disk = JsonRecord> {
  readonly name: string;
  readonly roles: Readonly<Record<string, Role<unknown, Messages, P, Disk>>>;
  /** The fault model: the faults under which the protocol's properties are meant to hold. */
  readonly assumes: readonly Verb[];
  /** The default parameters. A `set` command for any other name is rejected. */
  readonly params: P;
  /** Durable keys that hold a node's configuration rather than its data. They survive the loss of its disk. */
  readonly configKeys?: readonly string[];
}

/** Checks that a protocol's roles and default parameters agree on their types, then erases the types for the simulator. */
export function defineProtocol<Messages, P, Disk = JsonRecord>(
  protocol: Protocol<Messages, P, Disk>,
): Protocol {
  return protocol as unknown as Protocol;
}
