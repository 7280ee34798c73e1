/** The schema of a scenario: the data that runs, puzzles and the fuzzer are built from. */

import { command, node, rules, scriptItem } from './command';
import { json, micros, name, operand, scalar, seed, shortText, z } from './zod';

/** What a knob controls. `scale` converts the knob's unit to the simulator's. */
const binding = z.union([
  z.strictObject({ param: name, scale: z.optional(z.number()) }),
  z.strictObject({
    rule: z.enum(['loss', 'duplicate', 'reorder']),
    links: z.array(z.strictObject({ from: node, to: node })),
    scale: z.number(),
  }),
  z.strictObject({
    /** The mean latency, with the given profile or the link's current one. */
    latency: z.enum(['constant', 'uniform', 'exponential', 'long-tailed', 'current']),
    links: z.array(z.strictObject({ from: node, to: node })),
    scale: z.number(),
  }),
  /** The latency profile, keeping the mean. */
  z.strictObject({ shape: z.literal('latency'), links: z.array(z.strictObject({ from: node, to: node })) }),
  /** Whether the link is FIFO. */
  z.strictObject({ order: z.literal('fifo'), links: z.array(z.strictObject({ from: node, to: node })) }),
  /** The bandwidth in bytes per second; 0 means unlimited. */
  z.strictObject({
    bandwidth: z.literal('bytes-per-second'),
    queueLimit: z.int(),
    links: z.array(z.strictObject({ from: node, to: node })),
    scale: z.number(),
  }),
  /** The queue limit of a link with limited bandwidth. Further messages are dropped. */
  z.strictObject({ queue: z.literal('messages'), links: z.array(z.strictObject({ from: node, to: node })) }),
  /**
   * A node's clock offset in microseconds, or its drift in parts per million. A switch applies `scale` or
   * zero. `and` lists other clocks that the knob sets, each with its own scale.
   */
  z.strictObject({
    clock: z.enum(['offset', 'drift']),
    node,
    scale: z.optional(z.number()),
    and: z.optional(z.array(z.strictObject({ node, scale: z.number() })).check(z.maxLength(8))),
  }),
  /**
   * The start, duration or value of a call or timed fault, by id. A fault with no duration or no effect is
   * skipped. Start times are relative to `fromUs`.
   */
  z.strictObject({
    scripted: name,
    adjusts: z.enum(['start', 'length', 'value']),
    scale: z.optional(z.number()),
    fromUs: z.optional(micros),
  }),
]);

const knob = z.strictObject({
  id: z.string().check(z.regex(/^[a-z][a-z0-9-]{0,39}$/)),
  label: shortText,
  /** One sentence that explains the knob. */
  help: z.optional(shortText),
  bind: binding,
  /** A slider with a unit, a switch, or a list of options. */
  kind: z.union([
    z.strictObject({
      unit: z.enum(['ms', '%', '×', 's', 'min', 'ppm', 'kB/s', 'kB', 'km', '$', '']),
      min: z.number(),
      max: z.number(),
      step: z.number(),
    }),
    z.literal('switch'),
    z.array(z.strictObject({ value: name, label: shortText })),
  ]),
  default: scalar,
  /**
   * Makes the knob a failure, such as loss, lag, clock skew or a lying node: the value at which nothing is wrong. A
   * repair sets the knob to it. A knob without one is part of the design, and stays as it is.
   */
  healthy: z.optional(scalar),
  /**
   * The knob only has an effect while another knob has this value. Until then it is disabled.
   */
  only: z.optional(z.strictObject({ knob: name, is: scalar })),
});
export type Knob = z.infer<typeof knob>;

const messageKind = z.strictObject({
  /** Its name in sentences: "charge request". */
  noun: shortText,
  /** What stands on its arrow. Defaults to the protocol's text, or else to the noun. */
  text: z.optional(shortText),
});

/** A button, such as "Charge 10". The Lab offers those that invoke an operation, or set a parameter or a clock. */
const action = z.strictObject({
  id: name,
  label: shortText,
  /** Applied at the current time. */
  command,
  /** Further commands, each with its delay after the press. */
  followUps: z.optional(z.array(z.strictObject({ afterUs: micros, command })).check(z.maxLength(20))),
  /** On the home page: the action that undoes this one, and then replaces its button. */
  undo: z.optional(name),
});
export type Action = z.infer<typeof action>;

/**
 * The id by which checks and knobs refer to a call. Ids with a slash, such as `bob/1`, are reserved for the
 * simulator.
 */
const callId = name.check(z.regex(/^[^/]+$/));

/** The calls that clients make, and when. */
const calls = z.array(
  z.strictObject({
    id: z.optional(callId),
    at: micros,
    node,
    op: z.strictObject({ f: name, value: z.optional(operand) }),
  }),
);

/** A condition on a protocol parameter. */
const paramEquals = z.strictObject({ param: name, is: scalar });

/** A fault with a start and a duration, which knobs can adjust. Only a scenario's script takes one. */
const timedFault = z.strictObject({
  id: name,
  /** Names a `set` that no knob adjusts, in the list of events: "the database was slow". */
  label: z.optional(shortText),
  at: micros,
  durationUs: micros,
  command,
  /** The command that undoes it. */
  endCommand: command,
  /** Limits the fault to runs that start with this parameter value, so that a knob can select a fault. */
  only: z.optional(paramEquals),
});

/** A set of changes to a scenario. */
export const variant = z.strictObject({
  seed: z.optional(seed),
  /** Initial knob values. */
  knobs: z.optional(z.record(name, scalar)),
  /** Parameters that have no knob. */
  params: z.optional(z.record(name, scalar)),
  /** Rules for single link directions, applied after all knobs. */
  rules: z.optional(z.array(z.strictObject({ from: node, to: node, rules })).check(z.maxLength(100))),
  /** Appended to the scenario's script. It takes no `timedFault`: write the fault and its end as two commands. */
  script: z.optional(z.array(scriptItem).check(z.maxLength(200))),
  /** Replaces the scenario's workload. */
  workload: z.optional(calls),
});
export type Variant = z.infer<typeof variant>;

const limits = {
  mayCrash: z.optional(z.array(node)),
  /** Any sent message may be delivered any number of times. */
  redelivers: z.optional(z.boolean()),
  /** Links that are cut for the whole run. */
  cut: z.optional(z.array(z.strictObject({ from: node, to: node })).check(z.minLength(1), z.maxLength(64))),
  /**
   * Replaces the scenario's workload, which may be too large to explore. A variant's workload takes
   * precedence.
   */
  workload: z.optional(calls),
  /** The maximum number of steps from the start. Reaching it makes the exploration incomplete. */
  depth: z.int(),
  /** The maximum number of states. Reaching it makes the exploration incomplete. */
  states: z.int(),
  params: z.optional(z.record(name, scalar)),
};

/** The limits of model checking. By default, there are no losses, duplicates or crashes. */
const bounds = z.strictObject({
  maxLost: z._default(z.int(), 0),
  maxDuplicated: z._default(z.int(), 0),
  maxCrashes: z._default(z.int(), 0),
  ...limits,
});
export type Bounds = z.infer<typeof bounds>;

/** Overrides of the scenario's bounds. */
export const boundsOverrides = z.partial(
  z.strictObject({ maxLost: z.int(), maxDuplicated: z.int(), maxCrashes: z.int(), ...limits }),
);

export const scenario = z.strictObject({
  /** A unique name, used in links and on the command line. In a lesson, use the lesson's slug. */
  name,
  title: shortText,
  /** A textbook name, such as "Quorum register". It lists a scenario without a lesson on the Lab's start page. */
  term: z.optional(shortText),
  /** A description for screen readers and the Lab's list. */
  summary: shortText,
  /** One of the names in `src/protocols/index.ts`. */
  protocol: name,
  /** The random seed. The same seed gives the same run. */
  seed,
  nodes: z
    .array(
      z.strictObject({
        id: node,
        /** One of the protocol's `roles`. */
        role: name,
        /** The display name. Defaults to the id. */
        label: z.optional(shortText),
        /** Draws this node in another node's place and lane, as a person with their phone. */
        host: z.optional(node),
        /** The initial clock offset. */
        offsetUs: z.optional(z.int()),
        /** The clock drift. */
        driftPpm: z.optional(z.int()),
      }),
    )
    .check(z.minLength(1), z.maxLength(9)),
  /** Nodes can only send over links. */
  links: z.array(
    z.strictObject({
      between: z.tuple([node, node]),
      /** Latency and reliability, in both directions unless `back` overrides them. */
      rules: z.optional(rules),
      back: z.optional(rules),
    }),
  ),
  /** Overrides of the protocol's default parameters. */
  params: z.optional(z.record(name, scalar)),
  /** The initial durable state of each node. */
  durable: z.optional(z.record(name, z.record(name, json))),
  workload: z.optional(calls),
  /** Scripted faults: commands at a time or on an event. */
  script: z.optional(z.array(z.union([scriptItem, timedFault]))),
  /** The time and event limits. A run that has not settled by then ends there, and says what is unfinished. */
  stop: z.strictObject({ atUs: micros, events: z.optional(z.int()) }),
  /**
   * By default, a learner's command near the end extends the run past `stop.atUs`, by up to `gracePeriodUs`. A
   * `fixed` run is never extended. An `unlimited` one is a Break's, which ends only with the learner's last move.
   */
  runLength: z.optional(z.enum(['fixed', 'unlimited'])),
  /**
   * How long a run goes on at least after a learner's command, and how long a system has to recover after a repair.
   * Defaults to half of `stop.atUs`.
   */
  gracePeriodUs: z.optional(micros),
  /** The playback speed, in virtual microseconds per real second. */
  playbackUsPerSecond: z._default(z.int().check(z.minimum(100), z.maximum(60_000_000)), 100_000),
  /**
   * Used by the failure table: the suggested moment for a fault, how long a node stays down before it
   * restarts, and the extra delay of a slow link. Required in lessons.
   */
  faultDefaults: z.optional(z.strictObject({ atUs: micros, downtimeUs: micros, delayUs: micros })),
  /** The sliders, switches and menus. */
  knobs: z.array(knob),
  /** The Lab's buttons. The fuzzer makes their calls too. */
  actions: z.array(action),
  /** Replaces the protocol's labels of these message kinds, where the story has its own word for one. */
  kinds: z.optional(z.record(name, messageKind)),
  /** Where a try on the stage starts to play, if the run needs time to set itself up. Defaults to 0. */
  tryStartUs: z.optional(micros),
  /** Shows the nodes' clocks even while all are accurate. */
  clocks: z.optional(z.boolean()),
  /** Ids of the knobs that the Lab lists first, in order. The first sets how bad the failure is. */
  primaryKnobs: z.optional(z.array(name).check(z.minLength(1), z.maxLength(4))),
  /** The name of one of the protocol's specs, which decide a run's status and result. Defaults to the first. */
  spec: z.optional(name),
  /** The name of one of the protocol's scenes. Without one, the nodes are plain boxes. Required in lessons. */
  scene: z.optional(name),
  /** Set to false where durations matter, so that playback doesn't skip idle time. */
  compressIdleTime: z.optional(z.boolean()),
  /**
   * The spec's properties that must hold in every run within the protocol's assumptions. With `only`, a
   * property applies just to runs that start with that parameter value. Use that for a property that the lesson
   * breaks on purpose, or leave it out: the spec still judges it.
   */
  checks: z.optional(z.array(z.union([name, z.strictObject({ property: name, only: paramEquals })]))),
  /** What the scenario doesn't model, beyond the protocol's limitations, in short sentences. */
  limitations: z.optional(z.array(shortText).check(z.maxLength(4))),
  /** Required for claims about all schedules. */
  explore: z.optional(bounds),
});
export type Scenario = z.infer<typeof scenario>;
