/**
 * A spec says what a scenario's runs must do: its safety and liveness properties, judged on the run's
 * history. `results/result.ts` computes the status from it. A spec supplies sentences, but never a status.
 */

import type {
  Effect,
  Micros,
  NodeId,
  OperationRecord,
  Params,
  RequestRecord,
  RunHistory,
  View,
} from '#/engine/sim';

/** Load metrics up to the current time. The measures are defined in `engine/metrics`. */
export interface LoadMetrics {
  /** Returns a measure over a completed interval, for all users or for one node, or null if there is no data. */
  readonly measure: (measure: string, from: Micros, to: Micros, node?: NodeId) => number | null;
  /** The end of the last completed measurement interval. */
  readonly untilUs: Micros;
}

/** Every request is in exactly one of the counts after `total`. */
export interface RequestCounts {
  readonly total: number;
  /** Succeeded, or got one of the spec's `validRefusals`. */
  readonly answered: number;
  /** Got any other error. */
  readonly failed: number;
  /** Timed out, or was still waiting at the end of the run. */
  readonly unanswered: number;
  /** Its own client crashed while it waited, or is down and never sent it. Not a failure of the system. */
  readonly abandoned: number;
  /** Still waiting, before the end of the run or within the spec's `getDeadlineUs`. */
  readonly inProgress: number;
}

/** A run up to one point in time. `requests` omits the spec's `ignoredOps`. */
export interface RunSnapshot extends RunHistory {
  readonly counts: RequestCounts;
  /** The requests that `counts` has as failed or unanswered. */
  readonly shortfall: readonly RequestRecord[];
  /** The requests that `counts` has as abandoned. */
  readonly abandoned: readonly RequestRecord[];
  /** Scheduled requests that are in no count, because their node was down. See `Spec.requests.countUnstarted`. */
  readonly unstarted: number;
  /**
   * When every fault was ended, as in the repaired copy of a run, or null. Steady traffic goes on, so an obligation
   * covers only the work that was acknowledged up to this time.
   */
  readonly repairedAt: Micros | null;
  /** The current state. Use it for what is true now, and the history for what has happened. */
  readonly view: View;
  /** True at the end of the run, whether it settled or reached its time limit. */
  readonly hasEnded: boolean;
  /** True if the run has ended and no message, retry or scripted call is left that could change it. */
  readonly isSettled: boolean;
  /** Null without a meter, and on a page that is still loading it. It must not affect any property. */
  readonly load: LoadMetrics | null;
  /** Returns a node's display name. */
  readonly getName: (node: string) => string;
  /**
   * Checks the operations against a consistency model. Needs the module's `history`.
   * @returns A minimal set of operations that the model forbids together, or null if it allows the run.
   */
  readonly findInconsistency: (model: string) => readonly OperationRecord[] | null;
}

/** A request or effect of a run, as its history lists it. */
export type Subject =
  | Pick<RequestRecord, 'node' | 'id' | 'startedAt'>
  | Pick<OperationRecord, 'node' | 'id' | 'invokedAt'>
  | Pick<Effect<unknown>, 'index' | 'name' | 'node' | 'at' | 'event'>;

/** How a run breaks a property. */
export interface Violation {
  readonly text: string;
  /** Every request and effect that is wrong, lost or waiting. The stage and the timeline mark exactly these. */
  readonly involved: readonly Subject[];
  /** The right effects that `involved` repeats. They aren't marked, but they tie a later repeat to this run. */
  readonly originals?: readonly Subject[];
  /** Set for an anomaly that the selected consistency model allows. The result describes it, but it is no harm. */
  readonly isAllowed?: boolean;
  /** Replaces `text` if an obligation outlasts a repair. It foretells, so no harm is shown while a repair is due. */
  readonly lastingText?: string | undefined;
}

/**
 * Harm that stays after every fault has ended.
 * `wrong`: a safety property broke. `lost`: acknowledged work is never done. `stuck`: service doesn't resume.
 */
export type Harm = 'wrong' | 'lost' | 'stuck';

export interface SpecProperty<Facts = unknown> {
  /** The promise as a clause for learners, if its name isn't one: "each term has at most one leader". */
  readonly label?: string;
  /**
   * Says how the run breaks the property, or returns null if it doesn't.
   * @param isPermanent True if the facts are those after a repair. Say "will never ship" then, and "waits" before.
   */
  findViolation(facts: Facts, isPermanent: boolean): Violation | null;
  /** Whether the run gives the property anything to check. Defaults to true once a request is answered. */
  isExercised?(facts: Facts): boolean;
  /** Set if the verdict depends on no effect. The model checker then needs far fewer states. */
  readonly ignoresEffects?: boolean;
}

export interface LivenessProperty<Facts = unknown> extends SpecProperty<Facts> {
  /**
   * Makes the property an obligation: something that the system owes. If it is unmet at the end of a run, and still
   * unmet after a repair, the run is violated with this harm. Any other unmet liveness property only degrades a run.
   */
  readonly harm?: Exclude<Harm, 'wrong'>;
  /**
   * Asked if the repaired run reaches its limit without settling, as steady traffic always does: whether the
   * obligation could still be met later. The run is then only degraded. Defaults to true.
   */
  mayRecover?(facts: Facts): boolean;
}

/**
 * Sentences have at most 60 characters, and everything in them must follow from the facts. Return null
 * otherwise, and a general sentence is used.
 */
export interface Spec<Facts = unknown> {
  readonly requests: {
    /** The singular and plural, such as `['order', 'orders']`. */
    readonly noun: readonly [string, string];
    /** Says whose requests failed or got no answer, after their count: "the admin’s write". */
    describe?(requests: readonly RequestRecord[]): string;
    /** Operations that are not users' requests, such as a deployment, or that are also recorded as requests. */
    readonly ignoredOps?: readonly string[];
    /** Roles that are part of the system although requests start there. Their crash doesn't excuse a request. */
    readonly serverRoles?: readonly string[];
    /** Error values that are a correct answer, such as a declined card. */
    readonly validRefusals?: readonly string[];
    /**
     * Only for traffic that continues up to the time limit: how long a request may take. A younger request is
     * still in progress at the end, rather than unanswered.
     */
    getDeadlineUs?(params: Params): Micros;
    /**
     * Only if a node generates its users' requests: how many were due while it was down. Those users weren't served,
     * so the run is degraded, and every total in a sentence or on the stage must include them.
     * @param untilUs The current time, or the time limit once the run has ended.
     */
    countUnstarted?(history: RunHistory, view: View, untilUs: Micros): number;
  };
  /** The name of the effect that requests are meant to have, such as the disk key of a ledger. */
  readonly effect?: string;
  /** True if routine timers may still change the result although no request is open, as before a first election. */
  dependsOnRoutineTimers?(history: RunHistory): boolean;
  /** Reduces a run to the facts that the other functions use. Lesson claims can check the numeric ones. */
  measure(run: RunSnapshot): Facts;
  /** What must never happen, most serious first. Once one is violated, the rest of the run must not undo that. */
  readonly safety: Readonly<Record<string, SpecProperty<Facts>>>;
  /**
   * What must have happened by the end, most serious first. That every request is answered needs no property,
   * except to give it a sentence.
   */
  readonly liveness: Readonly<Record<string, LivenessProperty<Facts>>>;
  /** Describes a run that has not ended and has violated no safety property. */
  describeProgress?(facts: Facts): string | null;
  /** Describes a run that has ended with every request answered and every property intact. */
  describeSuccess?(facts: Facts): string | null;
  /**
   * Says why a run has ended as it has, in the lesson's terms and at most 80 characters: "B’s copy still said $100."
   * The stage shows it after the headline, so it must explain that, and not another harm of the same run. Return null
   * unless the facts prove it.
   * @param property The property that the headline is about. Null for a success, or a count of failed requests.
   */
  explain?(facts: Facts, property: string | null): string | null;
  /** Set if `explain` is true at any moment of a run, so that it is shown before the end too. */
  readonly explainsProgress?: boolean;
  /** Says what is still wrong at the end of a run that has kept every promise. The result is then neutral. */
  findCaveat?(facts: Facts): string | null;
}

/** Infers the type of a spec's facts from `measure`, then erases it. */
export const defineSpec = <Facts extends object>(spec: Spec<Facts>): Spec => spec;

/** Returns the disk writes or recorded effects with a name, as the given type (unchecked). */
export const getEffects = <Value>({ effects }: RunHistory, name: string) =>
  effects.filter((effect) => effect.name === name) as readonly Effect<unknown>[] as readonly Effect<Value>[];

/** Whether any node with this role, or any node at all, has lost its disk. */
export const hasLostDisk = ({ outages, view }: RunSnapshot, role?: string): boolean =>
  outages.some(
    ({ node, isDiskLost }) =>
      isDiskLost &&
      (role === undefined || view.nodes.some((other) => other.id === node && other.role === role)),
  );

/** Whether the node has lost its disk since it made this write. */
export const isErased = ({ outages }: RunHistory, { node, at }: Effect<unknown>): boolean =>
  outages.some((outage) => outage.node === node && outage.isDiskLost && outage.from >= at);
