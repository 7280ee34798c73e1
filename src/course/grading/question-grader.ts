/** The contract that each kind of question implements. */

import type { Variant } from '#/engine/scenario/schema/scenario';
import type { Pattern } from '#/engine/sim';
import type { Question } from '../schema/quiz';

/** One thing that is asked: a question, its twin, a possibility, or a step of a skill. */
export interface Prompt {
  /** Unique within the question. A prompt that is asked again keeps its id. */
  readonly id: string;
  readonly situation?: string | undefined;
  readonly text: string;
  /** In the author's order. An option's id is the response that chooses it. */
  readonly options: readonly { readonly id: string; readonly text: string; readonly isStruck: boolean }[];
  /** True if the options must not be shuffled. */
  readonly isScale: boolean;
  /** The run to show while asking. */
  readonly run?: { readonly variant: Variant; readonly pauseBefore: Pattern | undefined } | undefined;
  /** For a twin, what has changed: "the request is lost". */
  readonly change?: string;
}

/** A graded response. */
export interface Attempt {
  /** As it was before the response. */
  readonly prompt: Prompt;
  readonly response: string;
  readonly isCorrect: boolean;
  /** Says why, without a verdict such as "Right". */
  readonly feedback: string;
  /** The run to play after the response. */
  readonly variant?: Variant | undefined;
  /** The run for "You'd be right if…". Never the twin's run. */
  readonly rightIf?: { readonly difference: string; readonly variant: Variant } | undefined;
}

/** The rules of one kind of question. */
export interface QuestionGrader<Q extends Question> {
  /** Returns what to ask after these attempts, or null if the question is finished. */
  getPrompt(question: Q, attempts: readonly Attempt[]): Prompt | null;
  /** Returns null for a response that the prompt doesn't offer. */
  grade(
    question: Q,
    response: string,
    attempts: readonly Attempt[],
  ): Omit<Attempt, 'prompt' | 'response'> | null;
  describeKey(question: Q): readonly string[];
}
