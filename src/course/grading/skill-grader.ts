/** Grades the cases of every skill, written or generated. A right response leads on, and a miss is struck. */

import type { QuestionOf } from '../schema/quiz';
import { type ConcurrentCase, concurrentEvents } from './concurrent-events';
import { fillClocks, type StampCase } from './fill-clocks';
import { linearizationPoints, type OrderCase } from './linearization-points';
import type { Attempt, QuestionGrader } from './question-grader';
import type { Skill, SkillAnswer, SkillStep, Solution } from './skill-step';
import { type ModelCase, strongestModel } from './strongest-model';

export type SkillCase = StampCase | ConcurrentCase | OrderCase | ModelCase;
/** A fixed case, with an author's words. */
export type SkillQuestion = QuestionOf<'fill-clocks' | 'linearization-points'>;

const skills: { readonly [Case in SkillCase as Case['kind']]: Skill<Case> } = {
  'fill-clocks': fillClocks,
  'concurrent-events': concurrentEvents,
  'linearization-points': linearizationPoints,
  'strongest-model': strongestModel,
};

const getSkill = ({ kind }: SkillCase): Skill<SkillCase> => skills[kind];

export const getSolution = (skillCase: SkillCase): Solution => getSkill(skillCase).getSolution(skillCase);

export interface SkillState {
  /** Null once the case is solved. */
  readonly step: SkillStep | null;
  /** Oldest first, with the misses. */
  readonly answers: readonly SkillAnswer[];
  /** The responses that completed a step. */
  readonly accepted: readonly string[];
  /** The misses at this step. */
  readonly struck: readonly string[];
}

/** @param responses Oldest first, and untrusted: malformed, struck and surplus ones are ignored. */
export function getSkillState(skillCase: SkillCase, responses: readonly string[]): SkillState {
  const { getStep } = getSkill(skillCase);
  const answers: SkillAnswer[] = [];
  const accepted: string[] = [];
  let struck: string[] = [];
  let step = getStep(skillCase, accepted);
  for (const response of responses) {
    const answer = step?.options.find(({ id }) => id === response) ?? step?.gradeOther?.(response);
    if (!answer || struck.includes(response)) continue;
    answers.push(answer);
    if (answer.isCorrect) {
      accepted.push(response);
      struck = [];
      step = getStep(skillCase, accepted);
    } else struck.push(response);
  }
  return { step, answers, accepted, struck };
}

/** Returns false from the first miss on, true if the case was solved without one, and null until then. */
export function gradeFirstAttempt({ step, answers, accepted }: SkillState): boolean | null {
  if (answers.length > accepted.length) return false;
  return step ? null : true;
}

/** Returns a right response. It is the last, because "No order works" ends a case sooner than a legal try. */
export const getKey = ({ options }: SkillStep): string =>
  (options.findLast(({ isCorrect }) => isCorrect) as SkillAnswer).id;

/** Returns the state after a right response to every step. */
export function solveCase(skillCase: SkillCase): SkillState {
  let state = getSkillState(skillCase, []);
  while (state.step) state = getSkillState(skillCase, [...state.accepted, getKey(state.step)]);
  return state;
}

const listResponses = (attempts: readonly Attempt[]) => attempts.map(({ response }) => response);

export const skillGrader: QuestionGrader<SkillQuestion> = {
  getPrompt(question, attempts) {
    const { step, accepted, struck } = getSkillState(question, listResponses(attempts));
    return (
      step && {
        id: `step-${accepted.length + 1}`,
        text: step.text,
        options: step.options.map(({ id, text }) => ({ id, text, isStruck: struck.includes(id) })),
        isScale: false,
      }
    );
  },
  grade(question, response, attempts) {
    const answer = getSkillState(question, [...listResponses(attempts), response]).answers[attempts.length];
    return answer ? { isCorrect: answer.isCorrect, feedback: answer.because } : null;
  },
  describeKey: (question) => getSolution(question).key,
};
