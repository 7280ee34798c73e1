/** The schemas of questions. Simulation or a checker verifies every key, except those about an exhibit. */

import { pattern } from '#/engine/scenario/schema/command';
import { variant } from '#/engine/scenario/schema/scenario';
import { micros, name, shortText, z } from '#/engine/scenario/schema/zod';
import { clockNames } from '../question-clocks';
import { check } from './claim';
import { chart } from './puzzle';

/** The question's run with one stated change. */
const changedRun = z.strictObject({
  variant,
  /** The change, as a clause that can follow "if": "the request is lost". */
  difference: shortText,
  /** Only if `difference` takes several settings: ids of knobs and parameters, `seed`, `rules`, `script` or `workload`. */
  changes: z.optional(z.array(name)),
});
export type ChangedRun = z.infer<typeof changedRun>;

/** Set it if the options are amounts in ascending or descending order. Otherwise they are shuffled for each learner. */
const isScale = z.optional(z.boolean());

/** The scene of the lesson's puzzles, if its scenario has another one for the Lab. A question plays on a stage that was taught. */
const scene = z.optional(name);

/** The case that `question` asks about. It stands above the stage or the exhibit, and `question` beside the answers. */
const situation = z.optional(shortText);

/** A way in which a run could end. */
const outcome = z.strictObject({
  id: name,
  text: shortText,
  /** What the option asserts about the run. The option whose checks all hold is correct. */
  checks: z.array(check).check(z.minLength(1)),
});
export type PredictedOutcome = z.infer<typeof outcome>;

/** Asked after a miss: a new case, in which the same wrong belief again gives a wrong answer. */
const twin = z.strictObject({
  ...changedRun.shape,
  situation,
  /** With `situation`, complete in itself, because Review asks it without the original. */
  question: shortText,
  /** By default the original's. */
  pauseBefore: z.optional(pattern),
  options: z.array(outcome).check(z.minLength(2)),
  isScale,
  /** The id of the twin's option that is right in its run. */
  key: name,
  /** Explains the twin's run, after any answer. */
  because: shortText,
});

/** A variant in which a wrong answer would be correct, or an explanation of why there is none. */
const counterfactual = z.union([changedRun, z.strictObject({ none: shortText })]);

const option = z.strictObject({
  ...outcome.shape,
  /** Feedback that explains why the run behaves as it does. */
  because: shortText,
  /** Required for every wrong option, and not allowed for the correct one. */
  counterfactual: z.optional(counterfactual),
});
export type Option = z.infer<typeof option>;

const questionFields = {
  /** A changed key or order of cases needs a new id, because hand-ins are replayed. */
  id: name,
  /** The ids of this lesson's retired questions, whose marks count for this one. */
  replaces: z.optional(z.array(name)),
  /** A short name for lists and screen readers that doesn't reveal the answer: "A lost reply". */
  name: name.check(z.refine((text) => text.split(' ').length <= 8, 'must have at most 8 words')),
  question: shortText,
  /** The exact text of the `##` heading in `lesson.mdx` whose section explains the answer, usually that of an `<Explanation>`. */
  section: shortText,
  /** Up to three hints: where to look, the principle, and a worked step. */
  hints: z.array(shortText).check(z.minLength(1), z.maxLength(3)),
  /** The explanation, also shown after a correct answer. */
  reason: shortText,
};

/** Feedback for a specific wrong answer. */
const feedbackFields = { because: shortText };

/** The material that a question is about. */
const exhibit = z.strictObject({
  /** A proposal is prose. The others keep their line breaks and are never translated. Code and config get line numbers. */
  type: z.enum(['code', 'config', 'log', 'proposal']),
  /** A file name or a short description: "checkout.ts", "Gateway log". */
  caption: name,
  /** Code, configuration and logs have at most 16 lines of 60 characters. A proposal has one paragraph per line. */
  text: z.string().check(z.minLength(1), z.maxLength(1000)),
});
export type Exhibit = z.infer<typeof exhibit>;

/** How the runs on one side of a breaking point end. */
const side = z.strictObject({
  /** What happens, in the present tense: "Both get $60". */
  text: shortText,
  /** They must prove `text`, and hold at every stop of this side and at no other. */
  checks: z.array(check).check(z.minLength(1)),
  /** Feedback for a wrong answer on this side: what the learner has probably overlooked. */
  because: shortText,
});

const registerValue = z.union([z.number(), name]);

export const question = z.discriminatedUnion('kind', [
  /** Predict what the run will do, then watch it. */
  z.strictObject({
    kind: z.literal('predict'),
    ...questionFields,
    situation,
    variant,
    scene,
    /** The deciding event, before which the run waits for the answer. */
    pauseBefore: z.optional(pattern),
    /** Required under load, where it takes the place of the answer's lanes. It must count what the text counts. */
    chart: z.optional(chart),
    /** Leave it out if no good one exists. Changing it needs no new id, because it never counts for a score. */
    twin: z.optional(twin),
    options: z.array(option).check(z.minLength(2)),
    isScale,
  }),
  /** Set a slider to where the system first breaks, and then watch both sides of that point. */
  z.strictObject({
    kind: z.literal('breaking-point'),
    ...questionFields,
    situation,
    scene,
    /** As for a prediction. */
    chart: z.optional(chart),
    /** The slider's label: "Link delay". */
    label: name,
    unit: z.string(),
    /** The slider's evenly spaced values and their runs, from the safe end, where it starts. */
    stops: z.array(z.strictObject({ value: z.number(), variant })).check(z.minLength(6), z.maxLength(21)),
    /** The first value at which the system breaks, and the only right answer. Verification computes it. */
    key: z.number(),
    /** The limit that each mistake leads to, in the slider's unit. List at least those that the feedback names. */
    mistakes: z.record(z.string(), z.number()),
    /** Other stops that release 5.0.0 accepted. Answers from then keep their point. A new question has none. */
    formerlyRight: z.optional(z.array(z.number())),
    safe: side,
    broken: side,
  }),
  /**
   * Apply the lesson to something from work that it didn't show. The author supplies the key. In all texts,
   * backticks mark inline code.
   */
  z.strictObject({
    kind: z.literal('transfer'),
    ...questionFields,
    situation,
    exhibit,
    /** Exactly one is correct. */
    options: z
      .array(z.strictObject({ id: name, text: shortText, isCorrect: z.boolean(), ...feedbackFields }))
      .check(z.minLength(3), z.maxLength(6)),
    isScale,
  }),
  /** Answer yes or no to one item at a time, about either an `exhibit` or a `variant`. */
  z.strictObject({
    kind: z.literal('possibilities'),
    ...questionFields,
    exhibit: z.optional(exhibit),
    variant: z.optional(variant),
    scene,
    /** Required with `variant`: the run is shown up to this event. */
    pauseBefore: z.optional(pattern),
    /** For items with a run but no checks: the answer is yes if this node can't tell that run from the question's. */
    node: z.optional(name),
    /** What the node sees after this time doesn't count. */
    untilUs: z.optional(micros),
    items: z
      .array(
        z.strictObject({
          id: name,
          /** A yes/no question, shown below the situation in `question`. */
          text: shortText,
          isYes: z.boolean(),
          because: shortText,
          /** Played after the answer. */
          variant: z.optional(variant),
          /** The answer is yes if all of these hold in the item's run. */
          checks: z.optional(z.array(check).check(z.minLength(1))),
        }),
      )
      .check(z.minLength(2), z.maxLength(3)),
  }),
  /** Choose the operation that takes effect next, until all have a point, or say that no order works. */
  z.strictObject({
    kind: z.literal('linearization-points'),
    ...questionFields,
    /** A `registerHistory` of up to three clients. Every operation ends, and no value is written twice. */
    subject: z.strictObject({
      object: z.literal('register'),
      initial: registerValue,
      operations: z
        .array(
          z.strictObject({
            process: name,
            type: z.enum(['read', 'write']),
            value: registerValue,
            start: z.number(),
            end: z.number(),
          }),
        )
        .check(z.minLength(3), z.maxLength(6)),
    }),
    /** Whether an order works, according to the author. Verified, but not used for grading. */
    expects: z.enum(['points', 'none']),
  }),
  /** Stamp one event at a time. The learner enters each timestamp, and the key and feedback are computed. */
  z.strictObject({
    kind: z.literal('fill-clocks'),
    ...questionFields,
    clock: z.enum(clockNames),
    /** A vector clock names its counters by their initials. */
    nodes: z.array(name).check(z.minLength(2), z.maxLength(3)),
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
      .check(z.minLength(3), z.maxLength(7)),
    /** Ids of the events whose timestamps are given. */
    prefilled: z.array(name),
  }),
]);
export type Question = z.infer<typeof question>;
export type QuestionOf<K extends Question['kind']> = Extract<Question, { kind: K }>;
export const quiz = z.array(question);
