/** A scenario: the world of a lesson as data. Everything that a run, a figure or a search needs is in it. */

import { command, node, pattern, rules, scriptItem, verb } from './command';
import { json, micros, name, operand, scalar, seed, words, z } from './zod';

/** The parameter, the rule or the clock a knob turns, and what one unit of the knob is worth there. */
const binding = z.union([
  z.strictObject({ param: name, scale: z.optional(z.number()) }),
  z.strictObject({
    rule: z.enum(['loss', 'duplicate', 'reorder']),
    links: z.array(z.strictObject({ from: node, to: node })),
    scale: z.number(),
  }),
  z.strictObject({
    /** The mean latency, in a profile of its own or in the one the link has. */
    latency: z.enum(['constant', 'uniform', 'exponential', 'long-tailed', 'as it is']),
    links: z.array(z.strictObject({ from: node, to: node })),
    scale: z.number(),
  }),
  /** The shape of the latency, its mean kept. */
  z.strictObject({ shape: z.literal('latency'), links: z.array(z.strictObject({ from: node, to: node })) }),
  /** Whether the link keeps order. */
  z.strictObject({ order: z.literal('fifo'), links: z.array(z.strictObject({ from: node, to: node })) }),
  /** Bytes per second; 0 is no limit. */
  z.strictObject({
    bandwidth: z.literal('bytes a second'),
    queueLimit: z.int(),
    links: z.array(z.strictObject({ from: node, to: node })),
    scale: z.number(),
  }),
  /** How many messages may wait for a link of limited bandwidth; one more is dropped. */
  z.strictObject({ queue: z.literal('messages'), links: z.array(z.strictObject({ from: node, to: node })) }),
  /**
   * A node's own clock: its offset in microseconds, its drift in parts per million. A switch is that or nothing.
   * `and`: other clocks that the same slider sets, each at a scale of its own, so that -1 sets one fast and one slow.
   */
  z.strictObject({
    clock: z.enum(['offset', 'drift']),
    node,
    scale: z.optional(z.number()),
    and: z.optional(z.array(z.strictObject({ node, scale: z.number() })).check(z.maxLength(8))),
  }),
  /**
   * When a call of the workload or a fault of the script begins, how long the fault lasts, or to what it sets its
   * parameter, by its id. A fault that lasts no time, or changes nothing, does not happen. `fromUs`: the moment that a
   * start is counted from, such as that of another call.
   */
  z.strictObject({
    scripted: name,
    moves: z.enum(['start', 'length', 'value']),
    scale: z.optional(z.number()),
    fromUs: z.optional(micros),
  }),
]);

const knob = z.strictObject({
  id: z.string().check(z.regex(/^[a-z][a-z0-9-]{0,39}$/)),
  label: words,
  /** What turning it means, in a sentence. */
  help: z.optional(words),
  bind: binding,
  /** A number with its unit, a switch, or one of a few words. */
  kind: z.union([
    z.strictObject({
      unit: z.enum(['ms', '%', '×', 'tries', 's', 'min', 'ppm', 'kB/s', 'kB', 'km', '$', '']),
      min: z.number(),
      max: z.number(),
      step: z.number(),
    }),
    z.literal('switch'),
    z.array(z.strictObject({ value: name, label: words })),
  ]),
  default: scalar,
  /** Behind "more" rather than in sight. */
  more: z.optional(z.boolean()),
  /** Another knob that must stand so before this one does anything. Until then it is not in front. */
  only: z.optional(z.strictObject({ knob: name, is: scalar })),
});
export type Knob = z.infer<typeof knob>;

const kind = z.strictObject({
  /** Two to four letters on the token. */
  short: z.string().check(z.minLength(1), z.maxLength(4)),
  shape: z.enum(['square', 'circle', 'diamond', 'hexagon']),
  /** What a sentence calls it: "charge request". */
  words,
});
export type MessageKind = z.infer<typeof kind>;

/** Something a person can do with one press: "Charge 10", "Crash after the write". */
const action = z.strictObject({
  id: name,
  label: words,
  /** What is done at the moment shown. Absent: the press only turns knobs. */
  command: z.optional(command),
  /** What follows it by itself, each so long after the press. */
  later: z.optional(z.array(z.strictObject({ afterUs: micros, command })).check(z.maxLength(20))),
  /** Knobs that the press turns; the run then plays from its opening. */
  turn: z.optional(z.record(name, scalar)),
  /** Where it is done when the run has already ended: at the first moment that fits. Absent: at the opening. */
  at: z.optional(pattern),
  /** The action that takes it back, shown in its place once it is done: "Cut the link", "Repair the link". */
  undo: z.optional(name),
  /** The one obvious action of the opening moment. */
  primary: z.optional(z.boolean()),
});
export type Action = z.infer<typeof action>;

/** How checks, knobs and sentences name a call, whatever else is called. `bob/1` is how the engine counts them. */
const callId = name.check(z.regex(/^[^/]+$/));

/** What clients are asked to do, and when. */
const calls = z.array(
  z.strictObject({
    id: z.optional(callId),
    at: micros,
    node,
    op: z.strictObject({ f: name, value: z.optional(operand) }),
  }),
);

/** A parameter of the protocol has this value. */
const setTo = z.strictObject({ param: name, is: scalar });

/** A fault of the scenario's own that begins, lasts and ends; its knobs can move it. */
const lastingFault = z.strictObject({
  id: name,
  at: micros,
  lastsUs: micros,
  command,
  /** What ends it. */
  ends: command,
  /** It happens only in runs that begin with this parameter so: one knob can choose what goes wrong. */
  only: z.optional(setTo),
});

/** A world that differs from the scenario's by what is said here, and by nothing else. */
export const variant = z.strictObject({
  seed: z.optional(seed),
  /** Knobs turned at the very start. */
  knobs: z.optional(z.record(name, scalar)),
  /** Parameters that have no knob. */
  params: z.optional(z.record(name, scalar)),
  /** Rules of single directions of links, after all knobs. */
  rules: z.optional(z.array(z.strictObject({ from: node, to: node, rules })).check(z.maxLength(100))),
  /** Added to the scenario's own script. */
  script: z.optional(z.array(scriptItem).check(z.maxLength(200))),
  /** Instead of the scenario's workload. */
  workload: z.optional(calls),
});
export type Variant = z.infer<typeof variant>;

const limits = {
  mayCrash: z.optional(z.array(node)),
  /** Whatever was sent may arrive again and again: what is in flight is a set that only grows. */
  redelivers: z.optional(z.boolean()),
  /** Links that carry nothing from beginning to end: a partition that never heals. */
  cut: z.optional(z.array(z.strictObject({ from: node, to: node })).check(z.minLength(1), z.maxLength(64))),
  /** Instead of the scenario's own calls, which may be too many to explore; those of a variant win. */
  workload: z.optional(calls),
  /** Edges from the start; deeper states make the exploration incomplete. */
  depth: z.int(),
  /** States kept; more make it incomplete. */
  states: z.int(),
  params: z.optional(z.record(name, scalar)),
};

/** How far an exploration looks. No message gets lost or copied and no node crashes, where nobody says how many may. */
export const bounds = z.strictObject({
  maxLost: z._default(z.int(), 0),
  maxDuplicated: z._default(z.int(), 0),
  maxCrashes: z._default(z.int(), 0),
  ...limits,
});
export type Bounds = z.infer<typeof bounds>;

/** What a claim changes of the scenario's bounds; the others stay. */
export const changedBounds = z.partial(
  z.strictObject({ maxLost: z.int(), maxDuplicated: z.int(), maxCrashes: z.int(), ...limits }),
);

/** The logical clocks, and the interval, that can be drawn on the tape of any run. */
export const stampKinds = ['lamport', 'vector', 'hlc', 'oracle', 'interval'] as const;

export const scenario = z.strictObject({
  /** By which links and commands find it; no other scenario has it. In a lesson, the lesson's short name. */
  name,
  title: words,
  /** What the world is, for a screen reader and for the sandbox's list. */
  summary: words,
  /** How its nodes behave: one of the names in `src/protocols/index.ts`. */
  protocol: name,
  /** Where its chance comes from. The same seed gives the same run. */
  seed,
  nodes: z
    .array(
      z.strictObject({
        id: node,
        /** One of the protocol's `roles`. */
        role: name,
        /** What people call it; the id where absent. */
        label: z.optional(words),
        /** Where it stands beside the others, in hundredths. The picture is stretched until all of them fill it. */
        x: z.number(),
        y: z.number(),
        /** How far its clock is ahead at the start. */
        offsetUs: z.optional(z.int()),
        /** How much faster its clock runs. */
        driftPpm: z.optional(z.int()),
      }),
    )
    .check(z.minLength(1), z.maxLength(9)),
  /** Nodes send only over links. */
  links: z.array(
    z.strictObject({
      between: z.tuple([node, node]),
      /** How fast and how reliable it is; of the way back too, unless `back` says otherwise. */
      rules: z.optional(rules),
      back: z.optional(rules),
    }),
  ),
  /** The protocol's parameters, where they differ from its own `params`. */
  params: z.optional(z.record(name, scalar)),
  /** What is on each node's disk at the start. */
  durable: z.optional(z.record(name, z.record(name, json))),
  workload: z.optional(calls),
  /** What goes wrong by itself: commands at a time, or when something happens. */
  script: z.optional(z.array(z.union([scriptItem, lastingFault]))),
  /** When the run ends, if things still happen then. */
  stop: z.strictObject({ atUs: micros, events: z.optional(z.int()) }),
  /**
   * How many virtual microseconds pass in a second of watching. Only very long runs need it: the others find their
   * own speed.
   */
  pace: z._default(z.int().check(z.minimum(100), z.maximum(60_000_000)), 100_000),
  /** The faults a learner may use here. */
  faults: z.array(verb),
  /** The sliders, switches and menus of the figure. */
  knobs: z.array(knob),
  /** Its buttons. */
  actions: z.array(action),
  /** How to show each kind of message that the protocol sends, by the kind. */
  kinds: z.record(name, kind),
  /** Moments that people can go to, by names of your own. */
  moments: z.record(name, z.strictObject({ label: words, when: pattern })),
  /** Where the figure stands before anybody touches it. */
  opening: z.optional(z.union([z.strictObject({ atUs: micros }), z.strictObject({ moment: name })])),
  /** The stamps a figure draws on the tape until somebody chooses others; none where absent. */
  stamps: z.optional(z.enum(stampKinds)),
  /** What every node may count on about its clock at the start, where stamps are intervals. */
  uncertainty: z.optional(
    z.strictObject({ boundUs: micros, driftPpm: z.int().check(z.minimum(0), z.maximum(900_000)) }),
  ),
  /** Whether each node's clock is in the picture also while none is wrong. */
  clocks: z.optional(z.boolean()),
  /** For lessons about calls: who calls, who serves, and what the server's side writes. */
  truth: z.optional(z.strictObject({ client: node, server: node, key: name, unit: words })),
  /** Ids of the two to four knobs in front of the figure, in their order. Absent: the first four that are not behind "more". */
  front: z.optional(z.array(name).check(z.minLength(1), z.maxLength(4))),
  /** Ids of up to three actions that stand beside these knobs. If left out, only a primary action stands there. */
  press: z.optional(z.array(name).check(z.maxLength(3))),
  /** A few words above them: what else can be done in the picture. */
  hint: z.optional(words),
  /**
   * A map behind two nodes. One stays at the first place. The other moves from place to place when the learner turns
   * up a knob in km.
   */
  map: z.optional(
    z.strictObject({
      node,
      knob: name,
      places: z
        .array(
          z.strictObject({
            name: words,
            km: z.number(),
            latitude: z.number().check(z.minimum(-90), z.maximum(90)),
            longitude: z.number().check(z.minimum(-180), z.maximum(180)),
          }),
        )
        .check(z.minLength(2), z.maxLength(12)),
    }),
  ),
  /** The protocol's teller that says what the run has come to; its first where absent. */
  teller: z.optional(name),
  /** The sentence for an outcome, where the scenario says it in words of its own; see `Outcome` in `protocols/telling`. */
  results: z.optional(z.record(name, words)),
  /** Verdicts beside that sentence: a property of the protocol or a consistency model, in the lesson's own words. */
  verdicts: z.optional(
    z
      .array(
        z.union([
          z.strictObject({ property: name, yes: words, no: words }),
          z.strictObject({ model: name, yes: words, no: words }),
        ]),
      )
      .check(z.maxLength(3)),
  ),
  /** Where watching ends: at the first moment that fits, if there is one. What a person does later is still shown. */
  until: z.optional(pattern),
  /** False where how long things take is the point: then no idle time is folded. */
  fold: z.optional(z.boolean()),
  /**
   * Properties that must hold at the end of every run within the protocol's assumptions. With `only`: of every run that
   * begins with this value of a parameter. So a lesson can have a broken world, and still promise something of the others.
   */
  checks: z.optional(z.array(z.union([name, z.strictObject({ property: name, only: setTo })]))),
  /** What it leaves out besides what its protocol does, in short sentences. */
  leavesOut: z.optional(z.array(words).check(z.maxLength(4))),
  /** How far claims about all schedules look. Wanted where there is one. */
  explore: z.optional(bounds),
  /** The protocol's observer that sums up a finished run. */
  observe: z.optional(name),
  /** The measures of load that its charts show first; the others are a press away. */
  charts: z.optional(
    z
      .array(
        z.enum([
          'rate',
          'callers',
          'arrivals',
          'errors',
          'latency',
          'queue',
          'saturation',
          'wasted',
          'tries',
        ]),
      )
      .check(z.minLength(1), z.maxLength(9)),
  ),
});
export type Scenario = z.infer<typeof scenario>;
