/** Scores the blind strategy "pick the worst outcome", which needs the options' runs. */

import { getDisplayStatus, getResult } from '#/engine/results/result';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { BlindResult } from '../grading/blind-strategies';
import type { QuestionOf } from '../schema/quiz';
import type { ScenarioRunner } from './scenario-runner';

const SEVERITY = { running: 0, untested: 0, ok: 0, neutral: 1, degraded: 2, violated: 3 };

/**
 * Ranks each option by the status of the run in which it is right, and breaks ties at random. This only estimates
 * how bad an option sounds: it can't compare amounts of one harm, and leaves out options that are never right.
 * @param variants Searched in order for the run of an option that names none, as in a twin.
 * @returns Null if fewer than two options have a run.
 */
export function pickWorstOutcome(
  runner: ScenarioRunner,
  question: QuestionOf<'predict'>,
  variants: readonly Variant[] = [],
): BlindResult | null {
  const ranked = question.options.flatMap(({ checks, counterfactual }) => {
    const source = counterfactual ?? question;
    const variant =
      'variant' in source ? source.variant : variants.find((other) => runner.isKnownToPass(checks, other));
    if (!variant) return [];
    const result = getResult(runner.scenario, runner.module, runner.run(variant));
    return { isCorrect: !counterfactual, severity: SEVERITY[getDisplayStatus(result)] };
  });
  if (ranked.length < 2) return null;
  const picks = ranked.filter(({ severity }) => ranked.every((other) => other.severity <= severity));
  const score = picks.filter(({ isCorrect }) => isCorrect).length / picks.length;
  return { id: question.id, score, chance: 1 / ranked.length };
}
