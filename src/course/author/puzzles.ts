/** Builders for a lesson's `puzzles.ts`. */

import type { Authored } from '#/engine/scenario/builders/authored';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { Json, Micros } from '#/engine/sim';
import type { Pattern } from '#/engine/sim/trace/pattern';
import { toCheck } from '../puzzles/limits';
import type {
  Brief,
  Condition,
  Limit,
  MessageFilter,
  Puzzle,
  SimulatedPuzzle,
  TimelineSpec,
} from '../schema/puzzle';

type AuthoredCondition = Authored<Condition>;

/** Types a lesson's puzzles. Verification checks them against their schema. */
export const definePuzzles = (...puzzles: readonly (Authored<SimulatedPuzzle> | Brief)[]) =>
  puzzles as readonly Puzzle[];

/**
 * Types the lanes that several puzzles share.
 * - A request to several nodes at once is drawn as one bundle, with its replies. Where two senders' bundles would
 *   cross, give their nodes the same name in `lanes`, so that they share a lane.
 * - If a bar shows a value, give the next value a bar too: "$100", then "$40".
 */
export const defineTimeline = (timeline: Authored<TimelineSpec>) => timeline;

/** A text for the runs that meet all conditions: `say('Nora pays $20', run.counts('paid', 20))`. */
export const say = (text: string, ...when: AuthoredCondition[]) => ({ text, when });

/** Like `say`, for a miss that a fault at another time would avoid. The timeline then points at the fault's ends. */
export const sayTiming = (text: string, ...when: AuthoredCondition[]) => ({
  text,
  when,
  isAboutTiming: true,
});

/**
 * Like `sayTiming`, for a fault that came too early or too late for a message. `{miss}` in the text says by how much:
 * "Your cut ended 20 ms before the update left." It fits no other run.
 * @param message `on` matches its sending, and that of its repeats. `name` is in the singular: "the update".
 */
export const sayMissed = (
  message: { on: Pattern; name: string },
  text: string,
  ...when: AuthoredCondition[]
) => ({
  ...sayTiming(text, ...when),
  missedMessage: message,
});

/**
 * The frame that shows a result's cause: `keyMoment({ before: readArrives }, 'B is still off.', not(isUpdated))`.
 * @param when Must prove the text, at that frame.
 */
export const keyMoment = (
  at: { before: Pattern } | { after: Pattern } | Micros,
  text: string,
  ...when: AuthoredCondition[]
) => ({ at, text, when });

/** Holds if such a message was lost, found its receiver down, or was delayed by a fault. */
export const disturbed = (filter: MessageFilter) => ({ disturbed: filter });

/** A goal of a Break. `missed` is the headline of a loss, so it must be true whenever a condition fails. */
export const goal = (text: string, missed: string, ...when: AuthoredCondition[]) => ({ text, missed, when });

/** Conditions about the present moment. Those of `run` are about what has happened. */
export const now = {
  /** The node's view has these fields: `now.node('S3', { state: { role: 'leader' } })`. Null matches a missing field. */
  node: (node: string, matches: Json) => ({ node, matches }),
  /** The node's disk has this value under a key, at any depth. */
  stores: (node: string, key: string, contains: Json) => ({ node, key, contains }),
  /** Such a message is on its link. If a goal depends on that, these messages can't be thrown away. */
  waiting: (waiting: MessageFilter) => ({ waiting }),
  /** The protocol's parameters have these values, which tells the designs of a Defend apart. */
  params: (params: Readonly<Record<string, Json>>) => ({ params }),
};

/**
 * In a Live puzzle: the learner has made a move whose id has all these words. For example, `used('cut A')`,
 * `used('delay')`, `used('drop receipt')`, `used('slider')` or `used('action')`. It says neither when a fault held, nor that it mattered.
 * A late message counts for both `used('late')` and `used('delay')`.
 */
export const used = (move: string) => ({ move });

/**
 * A slider of a Defend: `sliderChoice('Wait', [0, 1, 2], 1, (s) => [`${s} s`, { knobs: { wait: s } }])`.
 * @param describe Returns a stop's label and its variant.
 */
export function sliderChoice(
  label: string,
  values: readonly number[],
  start: number,
  describe: (value: number) => readonly [label: string, variant: Authored<Variant>],
) {
  const getId = (value: number) => String(value).replace('-', 'minus-').replace('.', '-');
  const options = values.map((value) => {
    const [text, variant] = describe(value);
    return { id: getId(value), label: text, variant };
  });
  return { label, options, isSlider: true, start: getId(start) };
}

/** Holds unless all conditions hold. */
export const not = (...conditions: AuthoredCondition[]) => ({ not: conditions });
/** Holds if a run is outside one of its trial's `limits`. */
export const breaks = (limit: Authored<Limit>) => not(toCheck(limit as Limit));
export const anyOf = (...conditions: AuthoredCondition[]) => ({ any: conditions });
/** Joins conditions into one, such as an alternative of `anyOf`. */
export const allOf = (...conditions: AuthoredCondition[]) => not(not(...conditions));

/** Removes nodes that play no part, with their links, disks, calls and knobs. */
export function withoutNodes(scenario: Authored<Scenario>, ...ids: readonly string[]): Authored<Scenario> {
  const isKept = (id: string) => !ids.includes(id);
  const knobs = scenario.knobs.filter(({ bind }) => {
    if ('links' in bind) return bind.links.every(({ from, to }) => isKept(from) && isKept(to));
    return !('node' in bind) || isKept(bind.node);
  });
  const primaryKnobs = scenario.primaryKnobs?.filter((id) => knobs.some((knob) => knob.id === id));
  return {
    ...scenario,
    nodes: scenario.nodes.filter(({ id }) => isKept(id)),
    links: scenario.links.filter(({ between }) => between.every(isKept)),
    durable: Object.fromEntries(Object.entries(scenario.durable ?? {}).filter(([id]) => isKept(id))),
    workload: (scenario.workload ?? []).filter(({ node }) => isKept(node)),
    knobs,
    primaryKnobs: primaryKnobs?.length ? primaryKnobs : undefined,
  };
}
