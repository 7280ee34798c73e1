/**
 * Collects and validates the distinct variants that a lesson uses. Each is labeled with its first use, for
 * error messages.
 */

import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { canonicalJson } from '#/engine/sim';
import { createPartitionVariant } from '../grading/place-partition';
import { createTuneVariant } from '../grading/tune';
import type { LessonParts } from '../parse-lesson';
import type { Question, Sides } from '../schema/quiz';

export interface LabeledVariant {
  readonly label: string;
  readonly variant: Variant;
}

function getQuestionVariants(question: Question, scenario: Scenario): readonly LabeledVariant[] {
  const withLabel = (suffix: string, variant: Variant): LabeledVariant => ({
    label: `${question.id}${suffix}`,
    variant,
  });
  if (question.kind === 'fill-clocks' || question.kind === 'transfer') return [];
  if ('subject' in question) return 'run' in question.subject ? [withLabel('', question.subject.run)] : [];
  const variants = [withLabel('', question.variant)];
  switch (question.kind) {
    case 'predict':
      for (const { id, counterfactual } of question.options) {
        if (counterfactual && 'variant' in counterfactual)
          variants.push(withLabel(`, option ${id}`, counterfactual.variant));
      }
      return variants;
    case 'diagnose':
      return [
        ...variants,
        ...question.candidates.map(({ id, variant }) => withLabel(`, candidate ${id}`, variant)),
      ];
    case 'adversary':
      variants.push(withLabel(', solution', question.solution));
      return [
        ...variants,
        ...question.nearMisses.map((nearMiss, i) => withLabel(`, near miss ${i + 1}`, nearMiss)),
      ];
    case 'place-partition': {
      const withPartition = (suffix: string, sides: Sides) =>
        withLabel(suffix, createPartitionVariant(question, scenario, sides));
      variants.push(withPartition(', solution', question.solution));
      return [
        ...variants,
        ...question.nearMisses.map(({ sides }, i) => withPartition(`, near miss ${i + 1}`, sides)),
      ];
    }
    case 'tune':
      variants.push(withLabel(', solution', createTuneVariant(question, question.solution)));
      return [
        ...variants,
        ...question.nearMisses.map(({ knobs }, i) =>
          withLabel(`, near miss ${i + 1}`, createTuneVariant(question, knobs)),
        ),
      ];
    case 'order':
      return variants;
  }
}

/** Returns the variants of the lesson's main scenario, or those of `extraScenario` if given. */
export function collectVariants(data: LessonParts, extraScenario?: string): readonly LabeledVariant[] {
  return deduplicate(
    extraScenario === undefined ? getMainVariants(data) : getExtraScenarioVariants(data, extraScenario),
  );
}

function getExtraScenarioVariants(data: LessonParts, extraScenario: string): readonly LabeledVariant[] {
  const variants: LabeledVariant[] = [{ label: extraScenario, variant: {} }];
  for (const claim of data.claims) {
    if (claim.kind === 'run' && claim.extraScenario === extraScenario)
      variants.push({ label: claim.id, variant: claim.variant });
  }
  return variants;
}

function getMainVariants(data: LessonParts): readonly LabeledVariant[] {
  const variants: LabeledVariant[] = [{ label: 'the scenario itself', variant: {} }];
  if (data.story) variants.push({ label: 'the story', variant: data.story.variant });
  for (const claim of data.claims) {
    if (claim.kind === 'run' && claim.extraScenario === undefined)
      variants.push({ label: claim.id, variant: claim.variant });
  }
  for (const question of [data.prediction ?? [], data.quiz].flat()) {
    variants.push(...getQuestionVariants(question, data.scenario));
  }
  return variants;
}

function deduplicate(variants: readonly LabeledVariant[]): readonly LabeledVariant[] {
  const seen = new Set<string>();
  return variants.filter(({ variant }) => {
    const text = canonicalJson(variant);
    return !seen.has(text) && seen.add(text);
  });
}

/** Runs `validate` on each variant and returns its messages and exceptions, prefixed with the variant's label. */
export const validateEach = (
  variants: readonly LabeledVariant[],
  validate: (variant: Variant) => string | null,
): string[] =>
  variants.flatMap(({ label, variant }) => {
    let message: string | null;
    try {
      message = validate(variant);
    } catch (error) {
      message = error instanceof Error ? error.message : String(error);
    }
    return message === null ? [] : [`${label}: ${message}`];
  });
