/**
 * The grading table for lessons, Review, print and teachers. A question's state is derived from the learner's
 * responses. Nothing here simulates: the keys are in the data, and verification compares them with the runs.
 */

import type { Variant } from '#/engine/scenario/schema/scenario';
import type { Pattern } from '#/engine/sim';
import type { Question, QuestionOf } from '../schema/quiz';
import { possibilitiesGrader, predictGrader, transferGrader } from './choices';
import { fillClocksGrader } from './fill-clocks';
import { linearizationPointsGrader } from './linearization-points';

/** One thing that is asked: a question, its twin, a possibility, or a step of a skill. */
export interface Prompt {
  /** Unique within the question. A prompt that is asked again keeps its id. */
  readonly id: string;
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

const graders: { readonly [K in Question['kind']]: QuestionGrader<QuestionOf<K>> } = {
  predict: predictGrader,
  transfer: transferGrader,
  possibilities: possibilitiesGrader,
  'linearization-points': linearizationPointsGrader,
  'fill-clocks': fillClocksGrader,
};

const getGrader = ({ kind }: Question): QuestionGrader<Question> => graders[kind];

export interface QuestionState {
  /** What is asked now. Null once the question is finished. */
  readonly prompt: Prompt | null;
  readonly attempts: readonly Attempt[];
  readonly isFinished: boolean;
  /** False from the first miss on, true if the question was finished without a miss, and null until then. */
  readonly isFirstAttemptCorrect: boolean | null;
}

/**
 * Replays a learner's responses.
 * @param responses Oldest first, and untrusted: those that weren't on offer, or come after the end, are ignored.
 */
export function getQuestionState(question: Question, responses: readonly string[]): QuestionState {
  const grader = getGrader(question);
  const attempts: Attempt[] = [];
  let prompt = grader.getPrompt(question, attempts);
  for (const response of responses) {
    if (!prompt) break;
    const grade = grader.grade(question, response, attempts);
    if (!grade) continue;
    attempts.push({ ...grade, prompt, response });
    prompt = grader.getPrompt(question, attempts);
  }
  const isFinished = prompt === null;
  const hasMissed = attempts.some(({ isCorrect }) => !isCorrect);
  return { prompt, attempts, isFinished, isFirstAttemptCorrect: isFinished || hasMissed ? !hasMissed : null };
}

/** Returns the key in words, for print: one line for each part of the question, without its twin. */
export const describeKey = (question: Question): readonly string[] =>
  getGrader(question).describeKey(question);
