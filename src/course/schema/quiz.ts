/** Questions whose answer key is the simulation: every option says what it asserts, and a run decides. */

import { measureNames } from '#/scenario/metrics/measures';
import { node, pattern } from '#/scenario/schema/command';
import { variant } from '#/scenario/schema/scenario';
import { micros, name, scalar, words, z } from '#/scenario/schema/zod';
import { paperClocks } from '../clocks/clock-rows';
import { type MisconceptionId, misconceptionIds } from '../misconceptions';
import { check } from './claim';
import { modelName, operationNumber, subject } from './history';

/** The misconception an option comes from. */
const misconception = z.enum(misconceptionIds as readonly [MisconceptionId, ...MisconceptionId[]]);

/** The world in which an option would be right, or a sentence saying that there is none. */
const elsewhere = z.union([
  z.strictObject({ world: variant, differs: words }),
  z.strictObject({ none: words }),
]);

const option = z.strictObject({
  id: name,
  text: words,
  /** What it says of the run. The option whose checks hold is the right one. */
  asserts: z.array(check).check(z.minLength(1)),
  misconception: z.optional(misconception),
  /** Shown once it has been chosen: why the run goes this way, never only "wrong". */
  because: words,
  /** Wanted of every option that is wrong here. */
  elsewhere: z.optional(elsewhere),
});
export type Option = z.infer<typeof option>;

const asked = {
  id: name,
  /** What lists and screen readers call it, without its answer: "A lost reply". */
  name: name.check(z.refine((text) => text.split(' ').length <= 8, 'must have at most 8 words')),
  question: words,
  /** Three rungs: where to look, the principle, a worked next step. */
  hints: z.array(words).check(z.length(3)),
  /** Said after a right answer too. */
  reason: words,
};

const common = {
  ...asked,
  /** The run the question is about. */
  variant,
};

/** A stage of the lesson's that is not its own scenario; its own where left out. */
const stage = z.optional(name);

/** A log as its terms, from entry 1 on, and how far its server knows it to be committed, where that is asked. */
const logRow = z.strictObject({
  terms: z.array(z.int().check(z.minimum(0), z.maximum(999))).check(z.maxLength(14)),
  committed: z.optional(z.int().check(z.minimum(0))),
});
export type LogRow = z.infer<typeof logRow>;

/** What an author says of a wrong way to see it; shown to a learner who answers so. */
const aside = { because: words, misconception: z.optional(misconception) };

/** The nodes on each side of a partition; together, all that are placed, each once. */
const sides = z.array(z.array(node).check(z.minLength(1))).check(z.minLength(2), z.maxLength(3));
export type Sides = readonly (readonly string[])[];

export const question = z.discriminatedUnion('kind', [
  /** Say what the run will do, lock it, and watch. Also the opening bet of a lesson. */
  z.strictObject({ kind: z.literal('predict'), ...common, options: z.array(option).check(z.minLength(2)) }),
  /** Put events in an order. Every order in which causes come before their effects is right. */
  z.strictObject({
    kind: z.literal('order'),
    ...common,
    events: z
      .array(z.strictObject({ id: name, text: words, when: pattern }))
      .check(z.minLength(3), z.maxLength(7)),
  }),
  /** Which of these worlds could it have been, as far as one node can tell? Mark every one that fits. */
  z.strictObject({
    kind: z.literal('diagnose'),
    ...common,
    node: name,
    worlds: z.array(
      z.strictObject({
        id: name,
        text: words,
        world: variant,
        because: words,
        misconception: z.optional(misconception),
      }),
    ),
    /** Where two or more fit, it can't be known from here which it is: who marks several says so. */
  }),
  /** Make it happen in the figure; the run decides. */
  z.strictObject({
    kind: z.literal('adversary'),
    ...common,
    goal: z.array(check).check(z.minLength(1)),
    solution: variant,
    decoys: z.array(variant).check(z.minLength(1)),
  }),
  /**
   * Mark the stale reads of a register or of keys and values. A read is stale by n writes when n writes began after the
   * one it returned had ended, and ended themselves before the read began. A write that nobody saw end counts for
   * neither. Wants every value to be written once, so that a read names its write.
   * "None of them is stale" is always offered.
   */
  z.strictObject({
    kind: z.literal('stale-reads'),
    ...asked,
    subject,
    /** The reads that the author's words take to be stale. Proved against the definition; no learner is judged by it. */
    expects: z.array(operationNumber),
    /** Words about single reads, said once the key is; among them a read that looks stale and is not. */
    notes: z.array(z.strictObject({ read: operationNumber, ...aside })).check(z.minLength(1)),
  }),
  /**
   * Which is the strongest of these models that the history satisfies? The judges decide. One of the models that it
   * satisfies must be stronger than the others. "None of these" is always offered.
   */
  z.strictObject({
    kind: z.literal('strongest-model'),
    ...asked,
    subject,
    options: z
      .array(
        z.strictObject({
          model: modelName,
          because: z.optional(words),
          misconception: z.optional(misconception),
        }),
      )
      .check(z.minLength(2), z.maxLength(6)),
    /** What the author's words take to be the answer. Proved by the judges; no learner is judged by it. */
    expects: z.union([modelName, z.literal('none')]),
  }),
  /**
   * When did each operation take effect? The learner places a point between its start and its end, so that every
   * answer is right. An operation without an answer may never have taken effect. "There is no such placement" is
   * always offered.
   */
  z.strictObject({
    kind: z.literal('linearization-points'),
    ...asked,
    subject,
    /** What the author's words take to be so. Proved by the judge; no learner is judged by it. */
    expects: z.enum(['points', 'none']),
    /** Tempting placements that do not work, as operations in the order of their points; those left out never take effect. */
    decoys: z.array(z.strictObject({ order: z.array(operationNumber), ...aside })).check(z.minLength(1)),
  }),
  /**
   * Put each node on a side; at a given time every link between two sides is cut, both ways. The run decides whether
   * the goal is met at its end. The prover runs every partition there is, so at most seven units are placed.
   */
  z.strictObject({
    kind: z.literal('place-partition'),
    ...common,
    /** How many sides a learner may draw. */
    most: z.union([z.literal(2), z.literal(3)]),
    /** Nodes that stay on one side, such as a client and its replica; every other node is placed by itself. */
    together: z.optional(z.array(z.array(node).check(z.minLength(2)))),
    /** When it is cut, and when it is repaired; never where left out. */
    at: micros,
    until: z.optional(micros),
    goal: z.array(check).check(z.minLength(1)),
    /** Each check of the goal as a sentence, in the same order: "Alice’s write is answered". */
    says: z.optional(z.array(words)),
    solution: sides,
    decoys: z.array(z.strictObject({ sides, ...aside })).check(z.minLength(1)),
  }),
  /**
   * The learner sets the named knobs until the run ends as asked. In a good target, the checks pull in different
   * directions. Each of them must fail at the start or for a decoy.
   */
  z.strictObject({
    kind: z.literal('tune'),
    ...common,
    /** By their ids, at most as many as a figure has in sight. */
    knobs: z.array(name).check(z.minLength(1), z.maxLength(4)),
    goal: z.array(check).check(z.minLength(1)),
    /** Each check of the goal as a clause, in the same order: "no write is lost". */
    says: z.array(words),
    solution: z.record(name, scalar),
    decoys: z.array(z.strictObject({ knobs: z.record(name, scalar), ...aside })).check(z.minLength(1)),
  }),
  /**
   * Which of these charts belongs to this world? The lab draws each chart from a world of its own. One is the right
   * world, and the others say how they differ. No two charts may look alike: for a tenth of the time, they must be a
   * tenth of their height apart.
   */
  z.strictObject({
    kind: z.literal('predict-chart'),
    ...common,
    measure: z.enum(measureNames),
    /** Of the users where absent. */
    node: z.optional(node),
    options: z
      .array(
        z.strictObject({
          id: name,
          world: variant,
          /** The one thing that is otherwise in its world, as a clause: "nobody tries again". */
          differs: z.optional(words),
          ...aside,
        }),
      )
      .check(z.minLength(2), z.maxLength(4)),
  }),
  /**
   * The learner fills in the timestamp of each event. The rules of the clock decide. If a row is wrong, the lab names
   * the rule that was probably used instead.
   */
  z.strictObject({
    kind: z.literal('fill-clocks'),
    ...asked,
    clock: z.enum(paperClocks),
    nodes: z.array(name).check(z.minLength(2), z.maxLength(4)),
    events: z
      .array(
        z.strictObject({
          id: name,
          node: name,
          kind: z.enum(['local', 'send', 'receive']),
          /** Of a send and a receive. */
          message: z.optional(name),
          /** What the wall clock of the node reads then; wanted for a hybrid clock. */
          wallMs: z.optional(z.int().check(z.minimum(0), z.maximum(1_000_000))),
        }),
      )
      .check(z.minLength(3), z.maxLength(10)),
    /** Events whose stamps stand there already. */
    given: z.array(name),
    /**
     * The author's own rows, worked by hand: a number for Lamport's clock, one for each node, or l and c. Proved against the
     * clock; no learner is judged by them.
     */
    worked: z.array(z.array(z.int().check(z.minimum(0)))),
  }),
  /**
   * The run stands still, and the learner fills in the logs of some servers: the term of each entry, at this moment
   * or a later one. The run is the key. If there is no entry, the field stays empty.
   */
  z.strictObject({
    kind: z.literal('fill-log'),
    ...common,
    stage,
    /**
     * Where the run stands, just after the event in which this happens; all logs are shown as they are then. Left out, it
     * stands at the moment asked about, and the logs that are asked for are not shown.
     */
    shown: z.optional(pattern),
    /** The moment asked about, just after the event in which this happens. */
    at: pattern,
    /** The same as a clause: "S5 has been heard by all". */
    when: words,
    nodes: z.array(node).check(z.minLength(1), z.maxLength(5)),
    /** How many entries there is room for. */
    entries: z.int().check(z.minimum(1), z.maximum(14)),
    /** Whether it is also asked how far each of them knows its log to be committed. */
    asksCommitted: z.optional(z.boolean()),
    /** The author's own rows. Proved against the run; no learner is judged by them. */
    worked: z.record(name, logRow),
    /** Wrong rows that a misconception leads to; of all nodes, or of some. */
    decoys: z
      .array(z.strictObject({ rows: z.record(name, logRow), ...aside, elsewhere }))
      .check(z.minLength(1)),
  }),
]);
export type Question = z.infer<typeof question>;
export const quiz = z.array(question);
