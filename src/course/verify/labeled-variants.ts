/**
 * Collects and validates the distinct variants that a lesson uses. Each is labeled with its first use, for
 * error messages.
 */

import type { Variant } from '#/engine/scenario/schema/scenario';
import { canonicalJson } from '#/engine/sim';
import { getSides } from '../grading/breaking-point';
import { listQuestions } from '../list-questions';
import type { LessonData } from '../schema/lesson';
import type { Question } from '../schema/quiz';

export interface LabeledVariant {
  readonly label: string;
  readonly variant: Variant;
}

/** Returns the runs of a question, of its options, items or sides, and of its twin. */
export function getQuestionVariants(question: Question): readonly LabeledVariant[] {
  const withLabel = (suffix: string, variant: Variant | undefined): LabeledVariant[] =>
    variant ? [{ label: `${question.id}${suffix}`, variant }] : [];
  switch (question.kind) {
    case 'predict':
      return [
        ...withLabel('', question.variant),
        ...question.options.flatMap(({ id, counterfactual }) =>
          counterfactual && 'variant' in counterfactual
            ? withLabel(`, option ${id}`, counterfactual.variant)
            : [],
        ),
        ...withLabel(', twin', question.twin?.variant),
      ];
    case 'possibilities':
      return [
        ...withLabel('', question.variant),
        ...question.items.flatMap(({ id, variant }) => withLabel(`, item ${id}`, variant)),
      ];
    case 'breaking-point':
      return getSides(question).flatMap(({ value, variant }) => withLabel(`, at ${value}`, variant));
    case 'linearization-points':
    case 'transfer':
    case 'fill-clocks':
      return [];
  }
}

/** Returns the variants of the lesson's main scenario, or those of `extraScenario` if given. */
export function collectVariants(data: LessonData, extraScenario?: string): readonly LabeledVariant[] {
  return deduplicate(
    extraScenario === undefined ? getMainVariants(data) : getExtraScenarioVariants(data, extraScenario),
  );
}

function getExtraScenarioVariants(data: LessonData, extraScenario: string): readonly LabeledVariant[] {
  const variants: LabeledVariant[] = [{ label: extraScenario, variant: {} }];
  for (const claim of data.claims) {
    if (claim.kind === 'run' && claim.extraScenario === extraScenario)
      variants.push({ label: claim.id, variant: claim.variant });
  }
  return variants;
}

function getMainVariants(data: LessonData): readonly LabeledVariant[] {
  const variants: LabeledVariant[] = [{ label: 'the scenario itself', variant: {} }];
  for (const claim of data.claims) {
    if (claim.kind === 'run' && claim.extraScenario === undefined)
      variants.push({ label: claim.id, variant: claim.variant });
  }
  for (const question of listQuestions(data)) {
    variants.push(...getQuestionVariants(question));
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
