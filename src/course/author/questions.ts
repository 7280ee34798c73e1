/** Builders for questions and their options. */

import type { Authored, Variant } from '#/engine/scenario/builders/authored';
import type { MisconceptionId } from '../misconceptions';
import type { Check } from '../schema/claim';
import type { Exhibit, Option, Question } from '../schema/quiz';

type Kind = Question['kind'];
type AuthoredQuestion<K extends Kind> = Authored<Extract<Question, { kind: K }>>;
type QuestionFields<K extends Kind> = Omit<AuthoredQuestion<K>, 'kind' | 'id' | 'name'>;

/** Creates the builder for a question kind that is about a simulated run. */
const createRunBuilder =
  <K extends Kind>(kind: K) =>
  (id: string, name: string, variant: Variant, fields: Omit<QuestionFields<K>, 'variant'>) => ({
    kind,
    id,
    name,
    variant,
    ...fields,
  });

/** Creates the builder for a question kind that has its own history or events, and needs no run. */
const createStaticBuilder =
  <K extends Kind>(kind: K) =>
  (id: string, name: string, fields: QuestionFields<K>) => ({ kind, id, name, ...fields });

/** A goal, written as checks keyed by their labels: `{ 'Nora pays 10': run.counts('paid', 10) }`. */
interface Conditions {
  readonly must: Readonly<Record<string, Authored<Check>>>;
}

/** Creates the builder for a question kind in which the learner changes a run to meet a goal. */
const createGoalBuilder =
  <K extends Kind>(kind: K) =>
  (
    id: string,
    name: string,
    variant: Variant,
    fields: QuestionFields<K> | (Omit<QuestionFields<K>, 'goal' | 'labels'> & Conditions),
  ) => {
    if (!('must' in fields)) return createRunBuilder(kind)(id, name, variant, fields);
    const { must, ...others } = fields;
    return { kind, id, name, variant, ...others, goal: Object.values(must), labels: Object.keys(must) };
  };

interface BuiltOption {
  readonly option: Authored<Option>;
}

/**
 * One builder per kind of question. Saved progress refers to the id, so never change it. The name has at
 * most eight words.
 * @example ask.order('steps', 'The steps of an order', variants.calm, { question, … })
 */
export const ask = {
  predict: (
    id: string,
    name: string,
    variant: Variant,
    fields: Omit<QuestionFields<'predict'>, 'variant' | 'options'> & {
      readonly options: readonly BuiltOption[];
    },
  ) =>
    createRunBuilder('predict')(id, name, variant, {
      ...fields,
      options: fields.options.map((entry) => entry.option),
    }),
  transfer: createStaticBuilder('transfer'),
  possibilities: createStaticBuilder('possibilities'),
  order: createRunBuilder('order'),
  diagnose: createRunBuilder('diagnose'),
  adversary: createGoalBuilder('adversary'),
  tune: createGoalBuilder('tune'),
  placePartition: createGoalBuilder('place-partition'),
  fillClocks: createStaticBuilder('fill-clocks'),
  strongestModel: createStaticBuilder('strongest-model'),
  linearizationPoints: createStaticBuilder('linearization-points'),
};

const createFeedback = (because: string, misconception?: MisconceptionId) => ({ because });

/**
 * Builds an option of a prediction, which is correct if its checks hold. A wrong option names its
 * misconception and a variant in which it would be correct.
 * @example option('none', 'Not at all', paid(0)).because('…', 'no-reply-means-not-run').rightIf('…', variants.lost)
 */
export const option = (id: string, text: string, checks: Authored<Check> | readonly Authored<Check>[]) => ({
  because(explanation: string, misconception?: MisconceptionId) {
    const base = { id, text, checks: [checks].flat(), ...createFeedback(explanation, misconception) };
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
 * @example answer('retry', 'Send the request again').wrong('…', 'retry-is-safe')
 */
export const answer = (id: string, text: string) => ({
  right: (explanation: string) => ({ id, text, isCorrect: true, because: explanation }),
  wrong: (explanation: string, misconception?: MisconceptionId) => ({
    id,
    text,
    isCorrect: false,
    ...createFeedback(explanation, misconception),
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
 * Builds the exhibit of `ask.transfer` from its caption and its lines, or a proposal's paragraphs.
 * @example exhibit.config('client.yaml', ['timeout: 2s', 'retries: 3'])
 */
export const exhibit = {
  code: createExhibitBuilder('code'),
  config: createExhibitBuilder('config'),
  log: createExhibitBuilder('log'),
  proposal: createExhibitBuilder('proposal'),
};

/**
 * Builds an explanation for `ask.diagnose`, and says whether it fits what the node has seen.
 * @example candidate('lost', 'The request was lost.', variants.lost).possible('…')
 */
export function candidate(id: string, text: string, variant: Variant) {
  const createBuilder = (isPossible: boolean) => (explanation: string, misconception?: MisconceptionId) => ({
    id,
    text,
    variant,
    isPossible,
    ...createFeedback(explanation, misconception),
  });
  return { possible: createBuilder(true), impossible: createBuilder(false) };
}

/**
 * Builds an event for `ask.order`. `after` lists the events that must come directly before it.
 * @example event('lost', { type: 'dropped' }, ['sent']).label('The reply is lost.')
 */
export const event = (
  id: string,
  when: AuthoredQuestion<'order'>['events'][number]['when'],
  after: readonly string[] = [],
) => ({ label: (text: string) => ({ id, text, when, after }) });

/** Builds a near miss for `ask.tune`: `tuneNearMiss({ latency: 80 }).because('…', 'smaller-lamport-is-cause')`. */
export const tuneNearMiss = (knobs: NonNullable<Variant['knobs']>) => ({
  because: (explanation: string, misconception?: MisconceptionId) => ({
    knobs,
    ...createFeedback(explanation, misconception),
  }),
});
