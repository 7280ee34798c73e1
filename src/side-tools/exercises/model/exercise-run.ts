/** One run of an exercise as plain data, and the scenario that simulates it. */

import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Command, Invocation, Micros, NodeId } from '#/engine/sim';
import type { Exercise, PlannedCall } from './exercise';
import { LEARNER_ROLE } from './roles';

/** Faults after a number of events, or after all events up to a time. */
export type Faults = readonly (ExerciseRun['steps'][number] | TimedCommand)[];

export interface ExerciseRun {
  readonly seed: number;
  /** Indexes into the calls of the exercise, its extra calls and its schedules. Shrinking may have moved them. */
  readonly calls: readonly { readonly index: number; readonly at: Micros }[];
  /** Each fault is applied after `index` events. */
  readonly steps: readonly { readonly index: number; readonly at: Micros; readonly command: Command }[];
  readonly endUs: Micros;
}

export const DEFAULT_SEED = 1;
export const HEALTHY_LATENCY = { profile: 'uniform', minUs: 20_000, maxUs: 40_000 } as const;

/** Bounds the effect cache of a run that the page plays. */
const MAX_PLAYED_EVENTS = 40_000;

const listAllCalls = ({ calls, extraCalls, schedules }: Exercise): readonly PlannedCall[] => [
  ...calls,
  ...extraCalls.map((call): PlannedCall => [0, ...call]),
  ...schedules.flatMap((schedule) => schedule.calls ?? []),
];

/** Returns a run without faults. `calls` must be those of the exercise or of one of its schedules. */
export const getFaultFreeRun = (exercise: Exercise, calls = exercise.calls): ExerciseRun => ({
  seed: DEFAULT_SEED,
  calls: calls.map((call) => ({ index: listAllCalls(exercise).indexOf(call), at: call[0] * 1000 })),
  steps: [],
  endUs: 10_000_000,
});

/** A call's `id` is its index in the exercise. Unknown indexes are skipped. */
export function getWorkload(exercise: Exercise, calls: ExerciseRun['calls']): Invocation[] {
  const allCalls = listAllCalls(exercise);
  return calls.flatMap(({ index, at }) => {
    const call = allCalls[index];
    return call
      ? { id: String(index), at, node: call[1] as NodeId, op: { f: call[2], value: call[3] ?? null } }
      : [];
  });
}

/** Returns the calls that random schedules pick from, all at time 0. */
export const getCallPool = (exercise: Exercise): Invocation[] =>
  getWorkload(
    exercise,
    [...exercise.calls, ...exercise.extraCalls].map((_, index) => ({ index, at: 0 })),
  );

export function createScenario(exercise: Exercise, run: ExerciseRun): Scenario {
  const ids = exercise.nodes.map(({ id }) => id);
  const links = exercise.links ?? ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b]));
  const firstCallUs = run.calls[0]?.at ?? 0;
  return {
    name: 'exercise',
    title: exercise.title,
    summary: 'A run of the code.',
    protocol: 'exercise',
    seed: run.seed,
    nodes: exercise.nodes.map(({ id, label, service }) => ({
      id: id as NodeId,
      label,
      role: service ? id : LEARNER_ROLE,
    })),
    links: links.map((pair) => ({ between: pair as [NodeId, NodeId], rules: { latency: HEALTHY_LATENCY } })),
    workload: getWorkload(exercise, run.calls),
    stop: { atUs: run.endUs, events: MAX_PLAYED_EVENTS },
    // The page replays recorded effects, and cannot run the learner's code any further.
    gracePeriodUs: 0,
    playbackUsPerSecond: 50_000,
    faultDefaults: { atUs: firstCallUs + 10_000, downtimeUs: 1_000_000, delayUs: 1_000_000 },
    opening: { atUs: firstCallUs + 10_000 },
    knobs: [],
    actions: [],
  };
}
