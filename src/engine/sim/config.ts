/** The configuration of a simulation, as plain data built from a scenario. */

import type { Command, LinkRules, OperationCall } from './faults/command';
import type { Pattern } from './trace/pattern';
import type { Json, Micros, NodeId } from './values';

export interface NodeConfig {
  readonly id: NodeId;
  readonly role: string;
  /** The wall clock's initial offset. */
  readonly offsetUs?: Micros;
  /** How much too fast the clock runs, in parts per million. */
  readonly driftPpm?: number;
}

/** A bidirectional link. `back` overrides `rules` from the second node to the first. */
export interface LinkConfig {
  readonly between: readonly [NodeId, NodeId];
  readonly rules?: Partial<LinkRules>;
  readonly back?: Partial<LinkRules>;
}

export interface Invocation {
  /** A unique id by which checks and patterns refer to this call. */
  readonly id?: string;
  readonly at: Micros;
  readonly node: NodeId;
  readonly op: OperationCall;
}

/** A scripted command, run at a fixed time or `afterUs` after a pattern matches. */
export type ScriptItem =
  | { readonly at: Micros; readonly command: Command }
  | { readonly when: Pattern; readonly afterUs?: Micros; readonly command: Command };

/** Limits on the faults that the model checker may inject. */
export interface Budgets {
  readonly maxLost: number;
  readonly maxDuplicated: number;
  readonly maxCrashes: number;
  /** The nodes that may crash. Defaults to all. */
  readonly mayCrash?: readonly NodeId[];
  /** Whether a sent message can be delivered any number of times. */
  readonly redelivers?: boolean;
}

export interface SimulationConfig {
  readonly seed: number;
  readonly nodes: readonly NodeConfig[];
  readonly links: readonly LinkConfig[];
  readonly params?: Readonly<Record<string, string | number | boolean>>;
  /** The initial disk contents, by node id. */
  readonly durable?: Readonly<Record<string, Readonly<Record<string, Json>>>>;
  readonly workload?: readonly Invocation[];
  readonly script?: readonly ScriptItem[];
  /** Stops the run at a virtual time or after a number of events. */
  readonly stop?: {
    readonly atUs?: Micros;
    readonly events?: number;
    /** If above 0, the run goes on for at least this long after each user's command, even past `atUs`. */
    readonly graceUs?: Micros;
  };
  /**
   * A run that keeps a history fails once its history and its pending messages and timers are more than this together.
   * Judging or drawing them can take quadratic time.
   */
  readonly maxSize?: number;
}

export const DEFAULT_RULES: LinkRules = {
  latency: { profile: 'constant', us: 10_000 },
  delayUs: 0,
  loss: 0,
  duplicate: 0,
  reorder: 0,
  fifo: false,
  bandwidth: null,
};
