/** The graders of the question kinds that are answered by choosing an option. */

import type { QuestionOf } from '../schema/quiz';
import type { Prompt, QuestionGrader } from './question-grader';

type Prediction = QuestionOf<'predict'>;
export type ChoiceQuestion = QuestionOf<'predict' | 'transfer'>;

export interface Choice {
  readonly id: string;
  readonly text: string;
  readonly isCorrect: boolean;
  readonly because: string;
}

export interface Choices {
  /** In the author's order. Exactly one is correct. */
  readonly options: readonly Choice[];
  /** True if the options keep the author's order. */
  readonly isScale: boolean;
}

/** Returns a question's options and key. */
export const getChoices = (question: ChoiceQuestion): Choices => ({
  options:
    question.kind === 'transfer'
      ? question.options
      : question.options.map((option) => ({ ...option, isCorrect: !option.counterfactual })),
  isScale: question.isScale ?? false,
});

/** Returns a prediction's twin as a question of its own, with the id `<id>-twin`, or null if it has none. */
export function getTwinQuestion({ twin, ...original }: Prediction): Prediction | null {
  if (!twin) return null;
  const { question, variant, pauseBefore = original.pauseBefore, options, isScale, key, because } = twin;
  return {
    ...original,
    id: `${original.id}-twin`,
    replaces: undefined,
    situation: twin.situation,
    question,
    variant,
    pauseBefore,
    // The later hints work through the original's run.
    hints: original.hints.slice(0, 1),
    isScale,
    options: options.map((option) => ({
      ...option,
      because,
      counterfactual: option.id === key ? undefined : { none: because },
    })),
  };
}

const createPrompt = (question: ChoiceQuestion, struckIds: readonly string[] = []): Prompt => ({
  id: question.id,
  situation: question.situation,
  text: question.question,
  options: question.options.map(({ id, text }) => ({ id, text, isStruck: struckIds.includes(id) })),
  isScale: question.isScale ?? false,
  run:
    question.kind === 'predict'
      ? { variant: question.variant, pauseBefore: question.pauseBefore }
      : undefined,
});

const describeChoiceKey = (question: ChoiceQuestion) =>
  getChoices(question).options.flatMap(({ isCorrect, text }) => (isCorrect ? text : []));

/** One attempt, and after a miss one attempt at the twin, if there is one. */
export const predictGrader: QuestionGrader<Prediction> = {
  getPrompt(question, [first, second]) {
    if (!first) return createPrompt(question);
    const twin = getTwinQuestion(question);
    if (first.isCorrect || second || !twin || !question.twin) return null;
    return { ...createPrompt(twin), change: question.twin.difference };
  },
  grade(question, response, attempts) {
    const current = attempts.length === 0 ? question : getTwinQuestion(question);
    const option = current?.options.find(({ id }) => id === response);
    if (!current || !option) return null;
    const { counterfactual, because } = option;
    const rightIf = counterfactual && 'variant' in counterfactual ? counterfactual : undefined;
    return {
      isCorrect: !counterfactual,
      feedback: because,
      variant: current.variant,
      rightIf,
    };
  },
  describeKey: describeChoiceKey,
};

/** A miss strikes its option, until the right one is chosen. */
export const transferGrader: QuestionGrader<QuestionOf<'transfer'>> = {
  getPrompt(question, attempts) {
    const struckIds = attempts.map(({ response }) => response);
    return attempts.at(-1)?.isCorrect ? null : createPrompt(question, struckIds);
  },
  grade({ options }, response, attempts) {
    const option = options.find(({ id }) => id === response);
    if (!option || attempts.some((attempt) => attempt.response === response)) return null;
    return { isCorrect: option.isCorrect, feedback: option.because };
  },
  describeKey: describeChoiceKey,
};

const YES_OR_NO: Prompt['options'] = [
  { id: 'yes', text: 'Yes', isStruck: false },
  { id: 'no', text: 'No', isStruck: false },
];

/** One attempt at each item. A prompt has only the item's text, which belongs below the question's. */
export const possibilitiesGrader: QuestionGrader<QuestionOf<'possibilities'>> = {
  getPrompt({ items, variant, pauseBefore }, attempts) {
    const item = items[attempts.length];
    if (!item) return null;
    return {
      id: item.id,
      text: item.text,
      options: YES_OR_NO,
      isScale: true,
      run: variant && { variant, pauseBefore },
    };
  },
  grade({ items }, response, attempts) {
    const item = items[attempts.length];
    if (!item || !YES_OR_NO.some(({ id }) => id === response)) return null;
    return { isCorrect: item.isYes === (response === 'yes'), feedback: item.because, variant: item.variant };
  },
  describeKey: ({ items }) => items.map(({ text, isYes }) => `${text} ${isYes ? 'Yes' : 'No'}.`),
};
