/** The definition of a coding exercise, as exported by `content/<lesson>/exercise.ts`. */

import type { ProtocolModule } from '#/engine/contracts';
import type { IconName } from '#/engine/contracts/labels';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Json, Verb } from '#/engine/sim';

/** The required type of a value. An object may have further fields. */
export type Shape = 'string' | 'string[]' | Readonly<Record<string, 'string' | 'number'>>;

/** Something that a learner can use or must handle. Shown on the page, in completions and in `lab exercise init`. */
export interface ApiEntry {
  /** An example of its use, such as `node.on('pay', ({ amount }) => …)`. */
  readonly usage: string;
  /** Backticks mark code. */
  readonly description: string;
}

/**
 * An append-only record that Faultline owns, such as a ledger. It survives crashes, and learners' code can't
 * change or delete its entries. Properties are judged on these records.
 */
export interface Output {
  /** The nodes that have it. */
  readonly nodes: readonly string[];
  /** The heading in their boxes on the stage. */
  readonly label: string;
  /** How code appends to it: `<output name>.<method>(value)`. Omitted if only a service does. */
  readonly writer?: { readonly method: string; readonly shape: Shape; readonly description: string };
  /** Set if each entry replaces the previous one, as on a screen. Its shape must be `string[]`. */
  readonly showsLatest?: boolean;
  /** Formats an entry for a node's box, in at most 18 characters. Defaults to the value. */
  format?(value: never): string;
}

interface ServiceContext {
  readonly from: string;
  /** The service's monotonic clock. */
  readonly nowMs: number;
  /** Returns the entries of one of the service's outputs, which are its only state. */
  list<Value>(output: string): readonly Value[];
  append(output: string, value: Json): void;
}

/** One kind of request that a service answers. `handle` returns the reply. */
export interface Endpoint {
  readonly shape?: Shape;
  readonly description: string;
  handle(body: never, context: ServiceContext): Json;
}

interface ExerciseNode {
  /** The value of `node.id`. */
  readonly id: string;
  readonly label: string;
  readonly icon: IconName;
  /** If set, Faultline runs this node instead of the learner's code. Keyed by message kind. */
  readonly service?: Readonly<Record<string, Endpoint>>;
  /** Makes a service without endpoints send its users' calls to the learner's nodes: see `client-role.ts`. */
  readonly isClient?: boolean;
}

/** Something that happened in a run. */
export interface RunEvent<Value = Json> {
  readonly node: string;
  readonly value: Value;
  readonly atMs: number;
  /** Increases with each event of a run, so it also orders events that have the same time. */
  readonly order: number;
}

/** A user's call that has started. `value` is its argument. */
export interface UserCall<Value = Json> extends RunEvent<Value> {
  readonly name: string;
  /** What the handler returned. Null while it is running, and if its node crashed first. */
  readonly answer: RunEvent | null;
}

/** A run up to some time, as properties see it. All lists are in time order. */
export interface RunFacts {
  /** The time up to which the run is seen. Only liveness properties may use it. */
  readonly nowMs: number;
  /** The types are unchecked: they follow from the exercise's `calls` and shapes. */
  getCalls<Value = Json>(name?: string): readonly UserCall<Value>[];
  getOutputs<Value = Json>(name: string): readonly RunEvent<Value>[];
  /** The calls that are running or queued. `running` has the call that their node is busy with, if any. */
  readonly waiting: readonly {
    readonly node: string;
    readonly name: string;
    readonly running: readonly UserCall[];
  }[];
  getName(node: string): string;
  /** Returns the index of the simulator event that caused it. Nothing can come between two with the same index. */
  getEventIndex(event: RunEvent<unknown>): number;
  /** Whether both nodes are running, and their link works in both directions. */
  areConnected(a: string, b: string): boolean;
  /** Whether a node is connected to enough of the learner's nodes to form a majority of them. */
  reachesMajority(node: string): boolean;
  /**
   * Returns a majority of the learner's nodes that are all connected, if each of the others is down, paused or
   * cut off from them in both directions. Otherwise null: a half-working link may disturb them for ever.
   */
  findConnectedMajority(): readonly string[] | null;
  /** Whether the node of two events crashed between them. */
  hasCrashedBetween(earlier: RunEvent<unknown>, later: RunEvent<unknown>): boolean;
  /** Returns the writes to the learner's disks, except those that repeat a key's previous write. Hides the values. */
  getDiskChanges(): readonly RunEvent<null>[];
  /** Whether a chain of messages leads from one call to another. Needs `tracksCausality`. */
  happenedBefore(earlier: UserCall<unknown>, later: UserCall<unknown>): boolean;
  /** Returns a minimal set of calls that is not linearizable, or no calls if the run is. Needs `history`. */
  findNonLinearizableCalls(): readonly UserCall[];
}

/** A sentence that says how a run breaks a property, alone or with the calls and outputs that the stage marks. */
export type Finding = string | { readonly sentence: string; readonly evidence: readonly RunEvent<unknown>[] };

export interface ExerciseProperty {
  /** The rule, as the learner reads it. Backticks mark code. */
  readonly description: string;
  /** Returns null if the property holds. */
  findViolation(run: RunFacts): Finding | null;
}

export interface LivenessProperty extends ExerciseProperty {
  /** What a violation means: accepted work is never done (`lost`), or calls aren't served (`stuck`). */
  readonly harm: 'lost' | 'stuck';
  /**
   * The runs in which a solution must satisfy it. The default, `healed`, means that every fault has ended.
   * Without that condition, shrinking would delete the repair and blame the solution.
   */
  readonly requiredIn?: 'every-run' | 'healed' | 'fault-free';
}

export type PlannedCall = readonly [atMs: number, node: string, name: string, body?: Json];

export interface FaultSchedule {
  /** Completes "It failed with …", such as "a partition of 20 s". */
  readonly name: string;
  readonly faults: readonly TimedCommand[];
  /** Replaces the exercise's calls, for example with enough of them to overflow a fixed-size buffer. */
  readonly calls?: readonly PlannedCall[];
}

export const DIFFICULTIES = ['easy', 'medium', 'hard'] as const;
export type Difficulty = (typeof DIFFICULTIES)[number];

/** A family of fault schedules. `generate-schedules.ts` turns each into parts of the test. */
export type Search =
  /** One fault on each of the first messages and writes, and messages that arrive just after another event. */
  | { readonly kind: 'single-faults' }
  /** The exercise's `schedules`, also with a further crash, a longer outage, or a counter at two digits. */
  | { readonly kind: 'authored' }
  /** A second crash during recovery, and copies of messages that arrive minutes late. */
  | { readonly kind: 'recovery' }
  | { readonly kind: 'random'; readonly count: number }
  /** Faults that wait for a leader's events. Needs three servers with the output `leaders`: see `leader-search.ts`. */
  | { readonly kind: 'leaders'; readonly count: number }
  /** Short runs without calls, with slow links and restarts during elections. Needs the same. */
  | { readonly kind: 'elections'; readonly count: number };

/** Outputs that nodes must agree on. The debugger shows them with a row per key and a column per node. */
export interface OutputComparison {
  /** What the keys are, such as "Index". */
  readonly keyLabel: string;
  /** In time order. Two entries with the same key conflict if their `identity` differs. */
  readonly entries: readonly {
    readonly output: RunEvent<unknown>;
    readonly key: number;
    readonly identity: string;
    readonly text: string;
    /** A few words beside the text, such as "in term 2". */
    readonly note: string;
  }[];
}

export interface Exercise {
  readonly title: string;
  /** One sentence for the list of exercises. */
  readonly summary: string;
  /** Its group in the list of exercises. Only the stages of a project have none. */
  readonly difficulty?: Difficulty;
  /** Paragraphs. Backticks mark code, here and in `hints` and `explanation`. */
  readonly task: readonly string[];
  /** Two to five nodes. */
  readonly nodes: readonly ExerciseNode[];
  /** Defaults to a link between every two nodes. */
  readonly links?: readonly (readonly [string, string])[];
  /**
   * The users' calls, in time order. A node gets its next call when the previous one has returned. Shrinking
   * removes calls, so the properties must be satisfiable for every subset.
   */
  readonly calls: readonly PlannedCall[];
  /**
   * Further calls. Random schedules pick from these and from `calls`, and start them in any order and at any
   * time.
   */
  readonly extraCalls: readonly (readonly [node: string, name: string, body?: Json])[];
  /** Documents the handlers for those calls. */
  readonly handlers: readonly ApiEntry[];
  /** Keyed by the name of the global through which code uses it. */
  readonly outputs: Readonly<Record<string, Output>>;
  /** Adds a tab with this label to the debugger, and tables to the CLI's report of a failure. */
  readonly comparison?: { readonly label: string; compare(run: RunFacts): readonly OutputComparison[] };
  /** Offers `node.transaction`. */
  readonly hasTransactions?: boolean;
  /** Adds a vector clock, which code can't read, to each message. */
  readonly tracksCausality?: boolean;
  readonly history?: ProtocolModule['history'];
  /** The faults that a solution must tolerate. */
  readonly faults: readonly Verb[];
  /** Faults that random schedules rarely produce. They must not depend on a solution's message kinds. */
  readonly schedules: readonly FaultSchedule[];
  /** What the test tries after the fault-free run, in order. Defaults to `DEFAULT_SEARCHES`. */
  readonly searches?: readonly Search[];
  /** The work budget of a test, in the units of `WORK`, if the default is too small for right solutions. */
  readonly workLimit?: number;
  /**
   * Makes shrinking cheaper where runs are long: the events of all its runs, and the time after the last fault or
   * call at which a candidate counts as stuck. The result is checked again with the full time.
   */
  readonly shrinkLimits?: { readonly events: number; readonly recoveryMs: number };
  /** A safety property reads only calls and outputs. Once violated, it must stay violated. */
  readonly safety: Readonly<Record<string, ExerciseProperty>>;
  /** That every call returns once the faults have ended is required without being listed. */
  readonly liveness: Readonly<Record<string, LivenessProperty>>;
  readonly hints: readonly string[];
  /** Paragraphs that explain `solution.js`. */
  readonly explanation: readonly string[];
}
