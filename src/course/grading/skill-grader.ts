/** The rules that the skills share: a right option leads to the next step, and a miss strikes its option. */

import type { Question } from '../schema/quiz';
import type { Choice } from './choices';
import type { Attempt, QuestionGrader } from './question-grader';

export interface SkillStep {
  readonly text: string;
  /** At least one is correct. */
  readonly options: readonly Choice[];
}

/** Returns the responses that completed a step, oldest first. */
export const listAccepted = (attempts: readonly Attempt[]): readonly string[] =>
  attempts.filter(({ isCorrect }) => isCorrect).map(({ response }) => response);

const isStruck = (id: string, attempts: readonly Attempt[]): boolean =>
  attempts
    .slice(attempts.findLastIndex(({ isCorrect }) => isCorrect) + 1)
    .some(({ response }) => response === id);

/** @param getStep Returns the step that follows the accepted responses, or null after the last. */
export function createSkillGrader<Q extends Question>(
  getStep: (question: Q, accepted: readonly string[]) => SkillStep | null,
  describeKey: QuestionGrader<Q>['describeKey'],
): QuestionGrader<Q> {
  return {
    getPrompt(question, attempts) {
      const accepted = listAccepted(attempts);
      const step = getStep(question, accepted);
      return (
        step && {
          id: `step-${accepted.length + 1}`,
          text: step.text,
          options: step.options.map(({ id, text }) => ({ id, text, isStruck: isStruck(id, attempts) })),
          isScale: false,
        }
      );
    },
    grade(question, response, attempts) {
      const option = getStep(question, listAccepted(attempts))?.options.find(({ id }) => id === response);
      return option && !isStruck(response, attempts)
        ? { isCorrect: option.isCorrect, feedback: option.because }
        : null;
    },
    describeKey,
  };
}
