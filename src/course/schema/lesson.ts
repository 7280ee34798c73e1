/** The schema of a lesson's data, as exported by its `scenario.ts` and `lesson.ts`. */

import { command, pattern } from '#/engine/scenario/schema/command';
import { scenario, variant } from '#/engine/scenario/schema/scenario';
import { micros, name, scalar, shortText, z } from '#/engine/scenario/schema/zod';
import { claims } from './claim';
import { question, quiz } from './quiz';

/** A story step. The run plays until an event matches the pattern, then pauses and shows the caption. */
const storyStep = z.strictObject({
  until: pattern,
  /** At most six words: "The receipt is lost". */
  title: z.optional(shortText),
  caption: shortText,
  /**
   * The ids of the nodes that the caption points at. By default it points at the node or message of the matched
   * event, or into the chart if the figure has one. The stage fades the other nodes, and by default none.
   */
  pointsAt: z.optional(z.array(z.string()).check(z.minLength(1))),
  /**
   * Asks the prediction after this caption, in these words: "What will Ben have in the end?" Choose the step just
   * before the decisive moment. By default, the prediction's own question comes before the first step.
   */
  asks: z.optional(shortText),
  /** Answers the prediction with this caption, instead of at the end of the run. */
  answers: z.optional(z.boolean()),
  /** Holds this long after the event, for example until a message has visibly left its sender. */
  afterUs: z.optional(micros),
});

const timedCommands = z.array(z.strictObject({ at: micros, command }));
/** Values of knobs, by id. A pair is a range, with both ends. */
const knobRanges = z.record(name, z.union([scalar, z.tuple([z.number(), z.number()])]));

/** A popular wrong setting that survives a task's run by luck. The learner is offered the run that breaks it. */
const falseFix = z.strictObject({
  /** Its values. Every one of them must survive the task's run, and not the offered run. */
  knobs: knobRanges,
  /** Says why it survived, and asks about the fault. */
  text: shortText,
  /** The knobs that the offered run changes. */
  setup: z.optional(z.record(name, scalar)),
  /** The faults of the offered run. */
  faults: z.optional(timedCommands),
});

/** A task of the intro. The first has only a text, and is done at the story's last step. */
const task = z.strictObject({
  /** What to do, and a question. Write a control's name as `**Timeout**`, and an option's as `*adaptive*`. */
  text: shortText,
  /**
   * One sentence that answers the question, and appears with the tick. Every task but the first has one. It must be
   * true of every run that meets the goal, so put the facts that it relies on in `numbers`.
   */
  answer: z.optional(shortText),
  /** The knobs that starting the task sets. All others get their defaults. */
  setup: z.optional(z.record(name, scalar)),
  /** The faults that it starts with. */
  faults: z.optional(timedCommands),
  /**
   * Where the try waits for the crash, cut, drop or call that the task asks for. Defaults to the scenario's suggested
   * moment. A steady run goes on from here, without the rest of its script.
   */
  atUs: z.optional(micros),
  /** The knobs to change, with the values that tick it. Others must stay as set up. */
  knobs: z.optional(knobRanges),
  /** Commands that the learner must give. `nodes` must all be the command's node, or the ends of one of its links. */
  commands: z.optional(z.array(z.strictObject({ verb: name, nodes: z.optional(z.array(name)) }))),
  /** Facts of the spec that are numbers, each with its range. A try has them at its end. */
  numbers: z.optional(z.record(z.string(), z.tuple([z.number(), z.number()]))),
  /** The drag that the task asks for, if any. A touch screen picks its tool. */
  drags: z.optional(z.enum(['link', 'hand', 'line'])),
  falseFix: z.optional(falseFix),
});
export type Task = z.infer<typeof task>;
export type StoryStep = z.infer<typeof storyStep>;

/** The combined exports of a lesson's data files. */
export const lessonData = z.strictObject({
  scenario,
  /** Surplus questions, for the final test and Review. A core lesson has at least one. */
  reserve: z.optional(quiz),
  claims,
  quiz,
  /** Only with `story`. A question of kind `predict` about the default run (the variant `{}`). The story asks and answers it. */
  prediction: z.optional(question),
  /** Only in older lessons. The default run (the variant `{}`), which the first Play of the intro's figure narrates in steps. */
  story: z.optional(
    z.strictObject({ variant, steps: z.array(storyStep).check(z.minLength(1), z.maxLength(12)) }),
  ),
  /** Only with `story`. The tasks of the intro, in order. The first is the story. */
  tasks: z.optional(
    z.array(task).check(
      z.minLength(1),
      z.refine(
        (tasks) => tasks.slice(1).every(({ answer }) => answer !== undefined),
        'every task but the first needs an answer',
      ),
    ),
  ),
  /** Other scenarios with the same protocol, which the lesson's pictures and claims use by name. */
  extraScenarios: z.optional(z.array(scenario).check(z.maxLength(3))),
});
export type LessonData = z.infer<typeof lessonData>;
export type Story = NonNullable<LessonData['story']>;
