/** The headless half of a lesson, as its folder exports it. */

import { pattern } from '#/scenario/schema/command';
import { scenario, variant } from '#/scenario/schema/scenario';
import { name, words, z } from '#/scenario/schema/zod';
import type { Json, NodeId } from '#/sim';
import { challenge } from './challenge';
import { claims } from './claim';
import { question, quiz } from './quiz';

/** One authored step of a run: play on until the pattern fits, pause, and say the caption. */
const beat = z.strictObject({
  until: pattern,
  /** At most six words: "The receipt is lost". */
  title: z.optional(words),
  caption: words,
});
export type Beat = z.infer<typeof beat>;

const twinWorlds = z.strictObject({
  left: variant,
  right: variant,
  /** What the two are called: "No retry", "One retry". */
  names: z.optional(z.strictObject({ left: words, right: words })),
  /** The one thing changed, as a clause: "in the second run, the browser asks once more". */
  differs: words,
});
export type TwinWorlds = z.infer<typeof twinWorlds>;

/** A lesson's files, put together. */
export const lessonData = z.strictObject({
  scenario,
  claims,
  quiz,
  challenge,
  /** The opening question: one of kind `predict`. */
  bet: question,
  /** The run that the page tells in steps. */
  story: z.strictObject({ variant, beats: z.array(beat).check(z.minLength(1), z.maxLength(12)) }),
  /** Scenarios of the library, of the same protocol, that questions, claims and figures of the lesson may speak of. */
  stages: z.optional(z.array(name).check(z.maxLength(3))),
  /** Single worlds that the page shows with `<World>`, by the names that it uses. */
  figures: z.optional(z.record(name, variant)),
  /** Pairs of worlds with one switch changed, played side by side; the page names them. */
  twins: z.optional(z.record(name, twinWorlds)),
});
export type LessonData = z.infer<typeof lessonData>;

/** What the schema adds where an author leaves it out. */
type Usual = 'pace' | 'maxLost' | 'maxDuplicated' | 'maxCrashes';

/** The same as an author writes it: node names are plain words until the schema has read them. */
export type Authored<T> = [Json] extends [T]
  ? T
  : T extends NodeId
    ? string
    : T extends { readonly pace: number } | { readonly maxLost: number }
      ? Authored<Omit<T, Usual>> & { readonly [K in keyof T & Usual]?: number }
      : T extends readonly unknown[]
        ? { readonly [K in keyof T]: Authored<T[K]> }
        : T extends object
          ? { [K in keyof T]: Authored<T[K]> }
          : T;

/** A world that a lesson speaks of, and something that goes wrong in it by itself, as `scenario.ts` writes them. */
export type World = Authored<z.infer<typeof variant>>;
export type ScriptItem = NonNullable<World['script']>[number];
