/**
 * Grades “Find the breaking point”. Only the first stop that breaks is right, because the panel shows that the one
 * before it holds.
 */

import { formatWithUnit } from '#/engine/scenario/knobs';
import type { QuestionOf } from '../schema/quiz';
import type { QuestionGrader } from './question-grader';

export type BreakingPoint = QuestionOf<'breaking-point'>;

/**
 * Returns the response that chooses a stop, which is its value as text. At a stop that was formerly right, that text
 * is a saved answer with a point, so choosing the stop today gives another response.
 */
export const toResponse = ({ formerlyRight }: BreakingPoint, value: number): string =>
  formerlyRight?.includes(value) ? `exactly ${value}` : String(value);

/** Returns the value that a response chooses, or undefined if it names no stop. */
export const parseResponse = (question: BreakingPoint, response: string): number | undefined =>
  question.stops.find(({ value }) => response === String(value) || response === toResponse(question, value))
    ?.value;

const getKeyIndex = ({ stops, key }: BreakingPoint): number => stops.findIndex(({ value }) => value === key);

/** Returns the last safe stop and the first broken one, each with what happens there. Empty if the key isn't such a stop. */
export function getSides(question: BreakingPoint) {
  const index = getKeyIndex(question);
  const [safe, broken] = [question.stops[index - 1], question.stops[index]];
  if (!safe || !broken) return [];
  return [
    { ...safe, ...question.safe, isBroken: false },
    { ...broken, ...question.broken, isBroken: true },
  ];
}

/** Returns the slider's ends and step, in its unit. */
export function getSliderRange({ stops }: BreakingPoint) {
  const values = stops.map(({ value }) => value);
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return { min, max, step: Number(((max - min) / (stops.length - 1)).toFixed(6)) };
}

/** One attempt, because it reveals the key. */
export const breakingPointGrader: QuestionGrader<BreakingPoint> = {
  getPrompt(question, attempts) {
    if (attempts.length > 0) return null;
    const options = question.stops.map(({ value }) => ({
      id: toResponse(question, value),
      text: formatWithUnit(value, question.unit),
      isStruck: false,
    }));
    return { id: question.id, text: question.question, options, isScale: true };
  },
  grade(question, response) {
    const answer = parseResponse(question, response);
    if (answer === undefined) return null;
    const format = (value: number) => formatWithUnit(value, question.unit);
    const solution = `On this slider, the breaking point is ${format(question.key)}.`;
    if (answer === question.key) return { isCorrect: true, feedback: solution };
    const said = `You said ${format(answer)}.`;
    if (response !== toResponse(question, answer))
      return {
        isCorrect: true,
        feedback: `${said} ${solution} When you answered, one step away still counted.`,
      };
    const isSafe = question.stops.findIndex(({ value }) => value === answer) < getKeyIndex(question);
    return {
      isCorrect: false,
      feedback: `${said} ${question[isSafe ? 'safe' : 'broken'].because} ${solution}`,
    };
  },
  describeKey: ({ key, unit }) => [formatWithUnit(key, unit)],
};
