/** Scores ways of answering multiple-choice questions without understanding them. */

import type { Question } from '../schema/quiz';
import { getChoices } from './choices';

export interface BlindScore {
  readonly strategy: string;
  /** The number of questions that the strategy applies to. */
  readonly questionCount: number;
  /** The expected share of correct answers, from 0 to 1. Ties are broken at random. */
  readonly score: number;
  /** The expected share of correct answers for a random guess at the same questions. */
  readonly chance: number;
  /** Ids of the questions on which the strategy does better than a random guess. */
  readonly solvedIds: readonly string[];
}

/** A question's options. Those of possibilities are its items, which are correct if the answer is yes. A slider's are its stops. */
interface Key {
  readonly options: readonly { readonly text: string; readonly isCorrect: boolean }[];
  readonly form: 'shuffled' | 'scale' | 'slider' | 'yes or no';
}

/** Returns the probability of a correct answer, or null if the strategy doesn't apply to the question. */
type Strategy = (key: Key) => number | null;

export const getMean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

const getCorrectShare = (options: Key['options']): number =>
  getMean(options.map(({ isCorrect }) => Number(isCorrect)));

function filterByLength({ options }: Key, getExtreme: (...lengths: number[]) => number): Key['options'] {
  const extreme = getExtreme(...options.map(({ text }) => text.length));
  return options.filter(({ text }) => text.length === extreme);
}

const forForms =
  (...forms: readonly Key['form'][]) =>
  (strategy: Strategy): Strategy =>
  (key) =>
    forms.includes(key.form) ? strategy(key) : null;
const forSingle = forForms('shuffled', 'scale');
const forYesOrNo = forForms('yes or no');
const forScale = (getPicks: (options: Key['options']) => Key['options']): Strategy =>
  forForms('scale')(({ options }) => getCorrectShare(getPicks(options)));
/** @param share How far the slider is dragged from its start, from 0 to 1. */
const forSlider = (share: number): Strategy =>
  forForms('slider')(({ options }) => Number(options[Math.round(share * (options.length - 1))]?.isCorrect));

/** Returns the share of the items after the first whose answer is that of the item before. */
const getRepeatShare = ({ options }: Key): number =>
  getMean(options.slice(1).map(({ isCorrect }, i) => Number(isCorrect === options[i]?.isCorrect)));

const strategies: Readonly<Record<string, Strategy>> = {
  shortest: forSingle((key) => getCorrectShare(filterByLength(key, Math.min))),
  longest: forSingle((key) => getCorrectShare(filterByLength(key, Math.max))),
  'always yes': forYesOrNo(({ options }) => getCorrectShare(options)),
  'always no': forYesOrNo(({ options }) => 1 - getCorrectShare(options)),
  'same as the last answer': forYesOrNo(getRepeatShare),
  'opposite of the last answer': forYesOrNo((key) => 1 - getRepeatShare(key)),
  'first on a scale': forScale((options) => options.slice(0, 1)),
  'middle of a scale': forScale((options) =>
    options.slice(Math.floor((options.length - 1) / 2), Math.floor(options.length / 2) + 1),
  ),
  'last on a scale': forScale((options) => options.slice(-1)),
  'a quarter of a slider': forSlider(1 / 4),
  'a third of a slider': forSlider(1 / 3),
  'half of a slider': forSlider(1 / 2),
  'two thirds of a slider': forSlider(2 / 3),
  'three quarters of a slider': forSlider(3 / 4),
};

/** Possibilities are scored item by item. */
const getChance = ({ options, form }: Key): number =>
  form === 'yes or no' ? 1 / 2 : getCorrectShare(options);

function getKey(question: Question): Key | null {
  switch (question.kind) {
    case 'predict':
    case 'transfer': {
      const { options, isScale } = getChoices(question);
      return { options, form: isScale ? 'scale' : 'shuffled' };
    }
    case 'breaking-point':
      return {
        options: question.stops.map(({ value }) => ({
          text: String(value),
          isCorrect: value === question.key,
        })),
        form: 'slider',
      };
    case 'possibilities':
      return {
        options: question.items.map(({ text, isYes }) => ({ text, isCorrect: isYes })),
        form: 'yes or no',
      };
    case 'linearization-points':
    case 'fill-clocks':
      return null;
  }
}

/** Scores each strategy that applies to at least one of the questions. */
export function scoreBlindStrategies(questions: readonly Question[]): readonly BlindScore[] {
  return Object.entries(strategies).flatMap(([name, strategy]) => {
    const results = questions.flatMap((question) => {
      const key = getKey(question);
      const score = key && strategy(key);
      return key === null || score === null ? [] : [{ id: question.id, score, chance: getChance(key) }];
    });
    return summarizeStrategy(name, results);
  });
}

/** How a strategy does on one question, in the units of `BlindScore`. */
export interface BlindResult {
  readonly id: string;
  readonly score: number;
  readonly chance: number;
}

/** Returns one score, or none if there are no results. */
export function summarizeStrategy(strategy: string, results: readonly BlindResult[]): readonly BlindScore[] {
  if (results.length === 0) return [];
  return [
    {
      strategy,
      questionCount: results.length,
      score: getMean(results.map(({ score }) => score)),
      chance: getMean(results.map(({ chance }) => chance)),
      solvedIds: results.filter(({ score, chance }) => score > chance).map(({ id }) => id),
    },
  ];
}
