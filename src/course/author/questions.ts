/** Builders for questions and their options. */

import { range } from 'd3-array';
import type { Authored, Variant } from '#/engine/scenario/builders/authored';
import type { Check } from '../schema/claim';
import type { Exhibit, Option, PredictedOutcome, Question } from '../schema/quiz';

type Kind = Question['kind'];
type AuthoredQuestion<K extends Kind> = Authored<Extract<Question, { kind: K }>>;
type QuestionFields<K extends Kind> = Omit<AuthoredQuestion<K>, 'kind' | 'id' | 'name'>;

const createQuestionBuilder =
  <K extends Kind>(kind: K) =>
  (id: string, name: string, fields: QuestionFields<K>) => ({ kind, id, name, ...fields });

interface BuiltOption {
  readonly option: Authored<Option>;
}

type TwinFields = Omit<NonNullable<QuestionFields<'predict'>['twin']>, 'options'> & {
  readonly options: readonly { readonly outcome: Authored<PredictedOutcome> }[];
};

type PredictionFields = Omit<QuestionFields<'predict'>, 'variant' | 'options' | 'twin'> & {
  readonly options: readonly BuiltOption[];
  readonly twin?: TwinFields;
};

type BreakingPointFields = Omit<QuestionFields<'breaking-point'>, 'stops'> & {
  /** The safe end, where the slider starts. It may be the higher one. */
  readonly from: number;
  readonly to: number;
  /** Positive. */
  readonly step: number;
};

/**
 * One builder per kind of question. Saved progress refers to the id, so change it only when the meaning,
 * options or kind change. The name has at most eight words.
 * @example ask.predict('retry', 'A retry', variants.retried, { question, … })
 */
export const ask = {
  predict: (id: string, name: string, variant: Variant, { options, twin, ...fields }: PredictionFields) =>
    createQuestionBuilder('predict')(id, name, {
      variant,
      ...fields,
      options: options.map((entry) => entry.option),
      ...(twin && { twin: { ...twin, options: twin.options.map((entry) => entry.outcome) } }),
    }),
  breakingPoint: (
    id: string,
    name: string,
    getVariant: (value: number) => Variant,
    { from, to, step, ...fields }: BreakingPointFields,
  ) =>
    createQuestionBuilder('breaking-point')(id, name, {
      ...fields,
      stops: range(Math.round(Math.abs(to - from) / step) + 1).map((i) => {
        const value = Number((from + i * step * Math.sign(to - from)).toFixed(6));
        return { value, variant: getVariant(value) };
      }),
    }),
  transfer: createQuestionBuilder('transfer'),
  possibilities: createQuestionBuilder('possibilities'),
  fillClocks: createQuestionBuilder('fill-clocks'),
  linearizationPoints: createQuestionBuilder('linearization-points'),
};

/**
 * Builds an option of a prediction, which is correct if its checks hold. A wrong option names a
 * variant in which it would be correct, which replaces the question's. A twin's options need neither
 * that nor `because`.
 * @example option('none', 'Not at all', paid(0)).because('…').rightIf('…', variants.lost)
 */
export const option = (id: string, text: string, checks: Authored<Check> | readonly Authored<Check>[]) => ({
  outcome: { id, text, checks: [checks].flat() },
  because(explanation: string) {
    const base = { ...this.outcome, because: explanation };
    return {
      option: base,
      rightIf: (difference: string, variant: Variant, changes?: readonly string[]): BuiltOption => ({
        option: { ...base, counterfactual: { variant, difference, ...(changes && { changes }) } },
      }),
      neverRight: (explanation: string): BuiltOption => ({
        option: { ...base, counterfactual: { none: explanation } },
      }),
    };
  },
});

/**
 * Builds an option of `ask.transfer`, with the explanation of why it is right or wrong.
 * @example answer('retry', 'Send the request again').wrong('…')
 */
export const answer = (id: string, text: string) => ({
  right: (explanation: string) => ({ id, text, isCorrect: true, because: explanation }),
  wrong: (explanation: string) => ({
    id,
    text,
    isCorrect: false,
    because: explanation,
  }),
});

/**
 * Builds an item of `ask.possibilities`. Its run, if any, is played after the answer, which is yes if the checks hold.
 * @example possibility('paid', 'Can the card have been charged?', variants.lost, paid(1)).yes('…')
 */
export function possibility(
  id: string,
  text: string,
  variant?: Variant,
  checks?: Authored<Check> | readonly Authored<Check>[],
) {
  const createBuilder = (isYes: boolean) => (because: string) => ({
    id,
    text,
    isYes,
    because,
    ...(variant && { variant }),
    ...(checks && { checks: [checks].flat() }),
  });
  return { yes: createBuilder(true), no: createBuilder(false) };
}

const createExhibitBuilder =
  (type: Exhibit['type']) =>
  (caption: string, lines: readonly string[]): Exhibit => ({ type, caption, text: lines.join('\n') });

/**
 * Builds a question's exhibit from its caption and its lines, or a proposal's paragraphs.
 * @example exhibit.config('client.yaml', ['timeout: 2s', 'retries: 3'])
 */
export const exhibit = {
  code: createExhibitBuilder('code'),
  config: createExhibitBuilder('config'),
  log: createExhibitBuilder('log'),
  proposal: createExhibitBuilder('proposal'),
};
