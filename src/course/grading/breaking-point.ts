/** Grades “Find the breaking point”. A response is a value of the slider, as text. */

import { formatWithUnit } from '#/engine/scenario/knobs';
import type { QuestionOf } from '../schema/quiz';
import type { QuestionGrader } from './question-grader';

export type BreakingPoint = QuestionOf<'breaking-point'>;

/** Keeps the rounding of decimal steps from deciding an answer. */
const EPSILON = 1e-9;

export const isAccepted = ({ key, tolerance }: BreakingPoint, value: number): boolean =>
  Math.abs(value - key) <= tolerance + EPSILON;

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

/** Returns the answers that are right, such as "110 ms to 130 ms". */
export function formatAccepted(question: BreakingPoint): string {
  const values = question.stops.map(({ value }) => value).filter((value) => isAccepted(question, value));
  const ends = new Set([Math.min(...values), Math.max(...values)]);
  return Array.from(ends, (value) => formatWithUnit(value, question.unit)).join(' to ');
}

/** One attempt, because it reveals the key. */
export const breakingPointGrader: QuestionGrader<BreakingPoint> = {
  getPrompt({ id, question, stops, unit }, attempts) {
    if (attempts.length > 0) return null;
    const options = stops.map(({ value }) => ({
      id: String(value),
      text: formatWithUnit(value, unit),
      isStruck: false,
    }));
    return { id, text: question, options, isScale: true };
  },
  grade(question, response) {
    const index = question.stops.findIndex(({ value }) => String(value) === response);
    if (index < 0) return null;
    const isCorrect = isAccepted(question, Number(response));
    const format = (value: number) => formatWithUnit(value, question.unit);
    const side = index < getKeyIndex(question) ? question.safe : question.broken;
    const sentences = [
      Number(response) !== question.key &&
        `You said ${format(Number(response))}${isCorrect ? ', which is close enough' : ''}.`,
      !isCorrect && side.because,
      `On this slider, the breaking point is ${format(question.key)}.`,
    ];
    return { isCorrect, feedback: sentences.filter(Boolean).join(' ') };
  },
  describeKey: (question) => [
    question.tolerance > 0
      ? `${formatWithUnit(question.key, question.unit)} (${formatAccepted(question)} is right)`
      : formatAccepted(question),
  ],
};
