import type { FuzzCase } from '#/engine/search/trial';
import type { Entry, SimulationConfig } from '#/engine/sim';
import type { TrialResult } from './judge-trial';
import type { Program } from './program';
import type { FaultModel } from './random-workload';

export interface NamedTrial extends FuzzCase {
  /** Completes "It failed with …". */
  readonly name: string;
  /** Replaces `judgeTrial`, for example to add faults that react to the run. It receives the run's trace. */
  readonly judge?: (trace: Entry[]) => TrialResult;
  /**
   * A first shrinking step. Yields between runs, and returns a trial that fails by its `faults` alone, under
   * `judgeTrial`. Required if `judge` adds faults.
   */
  readonly shrink?: (outcome: TrialResult) => Generator<undefined, { trial: FuzzCase; outcome: TrialResult }>;
}

/** What a run did, from which later schedules are derived. */
interface RunFeedback {
  readonly trace: readonly Entry[];
  readonly events: number;
}

/** The number of schedules of each kind, besides the fault-free run. */
export interface ScheduleCounts {
  authored: number;
  singleFault: number;
  random: number;
}

/** The caller runs each trial, and passes what it did to `next`. */
export type Schedules = Generator<NamedTrial, void, RunFeedback>;

/** Schedules that one worker runs in order. They depend only on the program, the seed and each other's runs. */
export interface TestPart {
  /** Null for the fault-free run. */
  readonly category: keyof ScheduleCounts | null;
  /** The number of schedules, without those that are derived from its own runs. */
  readonly size: number;
  generate(): Schedules;
}

/** What every search starts from. */
export interface SearchContext {
  readonly program: Program;
  readonly seed: number;
  /** The run without faults, its trace, and its configuration up to the time when untargeted faults end. */
  readonly baseline: NamedTrial;
  readonly trace: readonly Entry[];
  readonly config: SimulationConfig;
  readonly model: FaultModel;
  /** The exercise's own schedules. */
  readonly authored: readonly NamedTrial[];
}
