/** The log lines, messages and parameters of the logical clocks protocol. */

import type { Context, HybridTimestamp, Micros, NodeId } from '#/engine/sim';

/** A piece of work that servers pass along. */
export interface Job {
  /**
   * The ID of the operation that started the job. It identifies the job, since display names need not be
   * unique.
   */
  readonly call: string;
  /** The display name, such as "pizza 1". */
  readonly job: string;
  /** The position in the job's causal chain, from 0. */
  readonly step: number;
}

export interface LogLine extends Job {
  /** The logged text, such as "ordered". */
  readonly text: string;
  /** The server's wall clock time. */
  readonly clock: Micros;
  /** The Lamport timestamp. */
  readonly number: number;
  /** The wall clock or hybrid timestamp, if timestamps are enabled. */
  readonly time?: HybridTimestamp;
}

export const isCause = (line: Job, effect: Job): boolean =>
  line.call === effect.call && line.step === effect.step - 1;

export const formatLine = ({ job, text }: Pick<LogLine, 'job' | 'text'>): string => `${job} ${text}`;

/** A server's configuration, which scenarios put on its disk. */
interface Task {
  /** The text to log for each job. */
  readonly text: string;
  /** The server that does the next step, if any. */
  readonly next?: NodeId;
  /** The server that gets a `notify` message after each line, if any. */
  readonly notifies?: NodeId;
}

export interface Timestamped {
  /** The latest known timestamp. Omitted if timestamps are disabled. */
  time?: HybridTimestamp;
}

/** A server's clocks. Copied into every message and log line. */
export interface ServerState extends Timestamped {
  /** The Lamport clock: the largest number written or received. */
  number: number;
}

export interface ClockMessages {
  job: Job & ServerState;
  /** Carries only the sender's clocks. */
  notify: ServerState;
}

export const SORT_KEYS = ['clock', 'number', 'timestamp'] as const;
export type SortKey = (typeof SORT_KEYS)[number];

/**
 * `none`: Lamport timestamps only. `clock`: the local wall clock. `hybrid`: a hybrid logical clock. `copied`: the time
 * in the job's message, so that only a job's first step reads a clock.
 */
export const TIMESTAMP_MODES = ['none', 'clock', 'hybrid', 'copied'] as const;

/** Which counter a server keeps when a message arrives. Only `larger` makes a Lamport clock. */
export const COUNTER_RULES = ['larger', 'own', 'received'] as const;

export interface ClockParams {
  readonly sort: SortKey;
  readonly counterRule: (typeof COUNTER_RULES)[number];
  readonly timestamps: (typeof TIMESTAMP_MODES)[number];
  /** The timestamp up to which a backup includes lines, or 0 for no backup. */
  readonly backupUs: Micros;
}

export interface ClockDisk {
  task: Task;
  log: readonly LogLine[];
  /** The clocks after the last `notify` message, which advances them without writing a line. */
  clocks: ServerState;
}

export type ClockContext = Context<ClockMessages, ClockParams, ClockDisk>;
