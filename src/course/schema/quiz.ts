/** The schemas of questions. Simulation or a checker decides every answer key, except those of transfer questions. */

import { node, pattern } from '#/engine/scenario/schema/command';
import { variant } from '#/engine/scenario/schema/scenario';
import { micros, name, scalar, shortText, z } from '#/engine/scenario/schema/zod';
import { type MisconceptionId, misconceptionIds } from '../misconceptions';
import { clockNames } from '../question-clocks';
import { check } from './claim';
import { modelName, operationNumber, subject } from './history-subject';

/** The id of the misconception behind a wrong answer. */
const misconception = z.enum(misconceptionIds as readonly [MisconceptionId, ...MisconceptionId[]]);

/** A variant in which a wrong answer would be correct, or an explanation of why there is none. */
const counterfactual = z.union([
  z.strictObject({ variant, difference: shortText }),
  z.strictObject({ none: shortText }),
]);

const option = z.strictObject({
  id: name,
  text: shortText,
  /** What the option asserts about the run. The option whose checks all hold is correct. */
  checks: z.array(check).check(z.minLength(1)),
  misconception: z.optional(misconception),
  /** Feedback that explains why the run behaves as it does. */
  because: shortText,
  /** Required for every wrong option, and not allowed for the correct one. */
  counterfactual: z.optional(counterfactual),
});
export type Option = z.infer<typeof option>;

const questionFields = {
  id: name,
  /** A short name for lists and screen readers that doesn't reveal the answer: "A lost reply". */
  name: name.check(z.refine((text) => text.split(' ').length <= 8, 'must have at most 8 words')),
  question: shortText,
  /** The exact text of the `##` heading in `lesson.mdx` whose section explains the answer. */
  section: shortText,
  /** Up to three hints: where to look, the principle, and a worked step. */
  hints: z.array(shortText).check(z.minLength(1), z.maxLength(3)),
  /** The explanation, also shown after a correct answer. */
  reason: shortText,
};

const runQuestionFields = {
  ...questionFields,
  /** The run that the question is about. */
  variant,
};

/** Feedback for a specific wrong answer. */
const feedbackFields = { because: shortText, misconception: z.optional(misconception) };

/** The nodes on each side of a partition. Every node appears exactly once. */
const sides = z.array(z.array(node).check(z.minLength(1))).check(z.minLength(2), z.maxLength(3));
export type Sides = readonly (readonly string[])[];

/** Set it if the options are amounts in ascending or descending order. Otherwise they are shuffled for each learner. */
const isScale = z.optional(z.boolean());

/** The material that a transfer question is about. */
const exhibit = z.strictObject({
  /** A proposal is prose. The others keep their line breaks, have line numbers and are never translated. */
  type: z.enum(['code', 'config', 'log', 'proposal']),
  /** A file name or a short description: "checkout.ts", "Gateway log". */
  caption: name,
  /** Code, configuration and logs have at most 16 lines of 60 characters. A proposal has one paragraph per line. */
  text: z.string().check(z.minLength(1), z.maxLength(1000)),
});
export type Exhibit = z.infer<typeof exhibit>;

export const question = z.discriminatedUnion('kind', [
  /** Predict what the run will do, then watch it. Also used for a lesson's opening prediction. */
  z.strictObject({
    kind: z.literal('predict'),
    ...runQuestionFields,
    options: z.array(option).check(z.minLength(2)),
    isScale,
  }),
  /**
   * Apply the lesson to something from work that it didn't show. The author supplies the key. In all texts,
   * backticks mark inline code.
   */
  z.strictObject({
    kind: z.literal('transfer'),
    ...questionFields,
    exhibit,
    /** If true, the learner must select all correct options. Otherwise exactly one option is correct. */
    isMultiple: z.optional(z.boolean()),
    options: z
      .array(z.strictObject({ id: name, text: shortText, isCorrect: z.boolean(), ...feedbackFields }))
      .check(z.minLength(3), z.maxLength(6)),
    isScale,
  }),
  /**
   * Put events in order. Any order that respects each event's `after` is correct. The wording must rule out
   * every other order, in every run that it describes.
   */
  z.strictObject({
    kind: z.literal('order'),
    ...runQuestionFields,
    events: z
      .array(
        z.strictObject({
          id: name,
          text: shortText,
          when: pattern,
          /** The key: ids of the events that must come directly before. Verification compares it with happens-before. */
          after: z.array(name),
        }),
      )
      .check(z.minLength(3), z.maxLength(7)),
  }),
  /** Mark every candidate that one node can't distinguish from the actual run. */
  z.strictObject({
    kind: z.literal('diagnose'),
    ...runQuestionFields,
    node: name,
    /** Fields of messages that mean nothing to the node, such as ciphertext. Runs may differ in them and still look the same. */
    opaqueFields: z.optional(z.array(name)),
    /** The moment of the question. What the node sees later doesn't count. */
    untilUs: z.optional(micros),
    candidates: z.array(
      z.strictObject({
        id: name,
        text: shortText,
        /** A run that the text describes. For a possible candidate, the node can't tell it from the actual run. */
        variant,
        /** The key. Verification checks it against the simulator. */
        isPossible: z.boolean(),
        ...feedbackFields,
      }),
    ),
  }),
  /** Inject faults in the figure until the run meets the goal. */
  z.strictObject({
    kind: z.literal('adversary'),
    ...runQuestionFields,
    goal: z.array(check).check(z.minLength(1)),
    solution: variant,
    nearMisses: z.array(variant).check(z.minLength(1)),
  }),
  /**
   * Choose the strongest model that the history satisfies, which must be unique. "None of these" is always
   * offered.
   */
  z.strictObject({
    kind: z.literal('strongest-model'),
    ...questionFields,
    subject,
    options: z
      .array(
        z.strictObject({
          model: modelName,
          because: z.optional(shortText),
          misconception: z.optional(misconception),
        }),
      )
      .check(z.minLength(2), z.maxLength(6)),
    /** The answer, according to the author. Verified, but not used for grading. */
    expects: z.union([modelName, z.literal('none')]),
  }),
  /**
   * Place a linearization point in each operation's interval, so that all results are valid. An incomplete
   * operation may be left out. "There is no such placement" is always offered.
   */
  z.strictObject({
    kind: z.literal('linearization-points'),
    ...questionFields,
    subject,
    /** Whether a placement exists, according to the author. Verified, but not used for grading. */
    expects: z.enum(['points', 'none']),
    /** Plausible but invalid placements, as orders of operation numbers. Omitted operations never take effect. */
    nearMisses: z
      .array(z.strictObject({ order: z.array(operationNumber), ...feedbackFields }))
      .check(z.minLength(1)),
  }),
  /**
   * Partition the nodes so that the run meets the goal. Links between sides are cut in both directions.
   * Verification runs every partition, so there can be at most seven nodes or groups.
   */
  z.strictObject({
    kind: z.literal('place-partition'),
    ...runQuestionFields,
    /** The maximum number of sides. */
    maxSides: z.union([z.literal(2), z.literal(3)]),
    /** Groups of nodes that stay on the same side, such as a client and its replica. */
    together: z.optional(z.array(z.array(node).check(z.minLength(2)))),
    /** When the partition starts. It heals at `until`, or never. */
    at: micros,
    until: z.optional(micros),
    goal: z.array(check).check(z.minLength(1)),
    /** A label for each check of the goal, in order: "Alice’s write is answered". */
    labels: z.optional(z.array(shortText)),
    solution: sides,
    nearMisses: z.array(z.strictObject({ sides, ...feedbackFields })).check(z.minLength(1)),
  }),
  /**
   * Adjust knobs until the run meets the goal. The checks should trade off against each other: each must fail
   * for the initial settings or for one of the `nearMisses`, which are plausible wrong settings.
   */
  z.strictObject({
    kind: z.literal('tune'),
    ...runQuestionFields,
    /** Ids of the adjustable knobs. */
    knobs: z.array(name).check(z.minLength(1), z.maxLength(4)),
    goal: z.array(check).check(z.minLength(1)),
    /** A label for each check of the goal, in order: "no write is lost". */
    labels: z.array(shortText),
    solution: z.record(name, scalar),
    nearMisses: z
      .array(z.strictObject({ knobs: z.record(name, scalar), ...feedbackFields }))
      .check(z.minLength(1)),
  }),
  /** Fill in the timestamp of each event. For a wrong row, the feedback names the likely mistake. */
  z.strictObject({
    kind: z.literal('fill-clocks'),
    ...questionFields,
    clock: z.enum(clockNames),
    nodes: z.array(name).check(z.minLength(2), z.maxLength(4)),
    events: z
      .array(
        z.strictObject({
          id: name,
          node: name,
          kind: z.enum(['local', 'send', 'receive']),
          /** The message id, for sends and receives. */
          message: z.optional(name),
          /** The node's wall clock. Required for hybrid clocks. */
          wallMs: z.optional(z.int().check(z.minimum(0), z.maximum(1_000_000))),
        }),
      )
      .check(z.minLength(3), z.maxLength(10)),
    /** Ids of the events whose timestamps are given. */
    prefilled: z.array(name),
    /**
     * The author's rows: one number for a Lamport clock, one per node for a vector clock, or l and c.
     * Verified, but not used for grading.
     */
    expected: z.array(z.array(z.int().check(z.minimum(0)))),
  }),
]);
export type Question = z.infer<typeof question>;
export const quiz = z.array(question);
