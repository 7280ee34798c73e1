/**
 * The interface that each protocol folder exports: the protocol, and how to judge and
 * display its runs.
 */

import type { Json, OperationRecord, Params, Protocol, Verb, View } from '#/engine/sim';
import type { Labels } from './labels';
import type { MeterFactory } from './meter';
import type { Scene } from './scene';
import type { Spec } from './spec';

/**
 * A predicate over state, for protocols that have too many histories for the model checker to judge each by
 * the spec. It never decides the result of a run.
 */
export interface Invariant {
  /** One sentence that states the invariant. */
  readonly description: string;
  /** The spec property that it stands in for. A run that breaks the invariant also violates that property. */
  readonly property: string;
  /** May read only node states and disks. */
  readonly holds: (view: View) => boolean;
}

/** A small configuration in which fuzzing catches a mutant quickly and the counterexample is easy to follow. */
interface MutantSetup {
  /** The name of a scenario in the protocol's `scenarios` folder. */
  readonly scenario: string;
  /** Parameters in addition to the mutant's own. */
  readonly params?: Readonly<Record<string, string | number | boolean>>;
  /**
   * Overrides the scenario's model checking bounds, for finding the shortest counterexample. Omitted if the
   * model checker cannot find the bug, because it depends on timing or violates no invariant.
   */
  readonly bounds?: Readonly<Record<string, unknown>>;
}

/** A realistic bug that can be injected into a protocol, selected by the `mutant` parameter. */
export interface Mutant {
  /** The false belief that leads to this bug, in one sentence. */
  readonly misconception: string;
  /** The spec property that it violates. */
  readonly breaks: string;
  /** The faults that expose it. A subset of the protocol's `assumes`. */
  readonly faults: readonly Verb[];
  /** Parameters that the mutant needs in order to take effect. */
  readonly params?: Readonly<Record<string, string | number | boolean>>;
  /** The default configuration for fuzzing this mutant. */
  readonly setup?: MutantSetup;
}

/**
 * Creates a function that reads a parameter, preferring the active mutant's value to the run's own. It is for
 * protocols that define each mutant as a set of parameter values.
 */
export const createParamGetter =
  (mutants: Readonly<Record<string, Mutant>>) =>
  ({ params }: { readonly params: Params }, name: string): Params[string] | undefined =>
    mutants[String(params.mutant)]?.params?.[name] ?? params[name];

export interface ProtocolModule {
  readonly protocol: Protocol;
  /** The words for its messages, operations, disk writes and timers. See `defineLabels`. */
  readonly labels: Labels;
  /**
   * The role of the nodes that only stand for users. They are cut off together with their server.
   */
  readonly clientRole?: string;
  /** The specs that decide a run's status and result, by name. A scenario that names none uses the first. */
  readonly specs: Readonly<Record<string, Spec>>;
  /** What the stage shows of a run, by name. A scenario without a `scene` gets the default scene. */
  readonly scenes?: Readonly<Record<string, Scene>>;
  /**
   * Returns true for background traffic, such as an empty heartbeat. Playback skips periods in which all
   * messages are background traffic.
   */
  readonly isRoutine?: (message: { readonly kind: string; readonly body: Json }) => boolean;
  /**
   * Returns true for a timer that runs forever, such as a heartbeat's. A run can be settled while these are
   * pending.
   */
  readonly isRoutineTimer?: (name: string) => boolean;
  /**
   * Ends playback at most this long after the last event in the history, in microseconds. For protocols whose
   * routine traffic can't be recognized.
   */
  readonly playbackTailUs?: number;
  /** For the model checker, by name. No name may be that of a spec property. */
  readonly invariants?: Readonly<Record<string, Invariant>>;
  /** Short sentences about what real systems have and this model omits. Shown to the user. */
  readonly limitations: readonly string[];
  /** The allowed values of each string parameter. */
  readonly choices: Readonly<Record<string, readonly string[]>>;
  /** Lower bounds of numeric parameters for which 0 makes no sense, such as a polling interval. */
  readonly minimums?: Readonly<Record<string, number>>;
  /** Upper bounds of numeric parameters, where `getParamRange`'s default is too low for a lesson, or too high to run. */
  readonly maximums?: Readonly<Record<string, number>>;
  /**
   * Describes the shared object, such as a register, for the consistency checkers. Each operation's `value`
   * must be its argument, or `{key, value}`, and the client's observation is taken as its result.
   * `object`: the checkers' name for the data type.
   * `ignoredOps`: operations that never read or change the object.
   */
  readonly history?: {
    readonly object: string;
    readonly initial: Json;
    readonly ignoredOps?: readonly string[];
  };
  /**
   * Checks operations against a consistency model. `loadProtocol` adds it, for `linearizable`, to a module that has a
   * `history`. For another model, pass its checker to `withConsistencyChecker`.
   * @returns A minimal counterexample, null if the model allows them, or the reason why the checker couldn't decide.
   */
  readonly checkConsistency?: (
    model: string,
    operations: readonly OperationRecord[],
  ) => readonly OperationRecord[] | null | { readonly undecided: string };
  /** Derives load metrics from the trace. Omitted if the nodes have no workers; there are then no charts. */
  readonly meter?: MeterFactory;
  /**
   * Returns the clock drift that the properties tolerate, in parts per million. Omitted or 0 if they do not
   * depend on it.
   */
  readonly getMaxDriftPpm?: (params: Params) => number;
  /** Mutants by value of the `mutant` parameter, excluding `none`. */
  readonly mutants?: Readonly<Record<string, Mutant>>;
}
