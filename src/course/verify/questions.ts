/**
 * Verifies questions: computes each answer key, compares it with the author's expectations, and checks that
 * the answers that the author lists as wrong really are.
 */

import { getScene } from '#/engine/presentation/scenes';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { Question } from '../schema/quiz';
import { verifyBreakingPoint } from './breaking-point';
import { verifyPossibilities, verifyPredict, verifyTransfer } from './choice-questions';
import type { ScenarioRunner } from './scenario-runner';
import { verifyFillClocks, verifyLinearizationPoints } from './skill-questions';
import type { VerificationResult } from './verification-result';

/**
 * Verifies one question.
 * @param variants All of the lesson's variants, used to test options that claim to be wrong in every variant.
 * @throws If the protocol doesn't have the question's scene.
 */
export function verifyQuestion(
  runner: ScenarioRunner,
  question: Question,
  variants: readonly Variant[] = [],
): VerificationResult {
  if ('scene' in question) getScene({ ...runner.scenario, scene: question.scene }, runner.module);
  switch (question.kind) {
    case 'predict':
      return verifyPredict(runner, question, variants);
    case 'breaking-point':
      return verifyBreakingPoint(runner, question);
    case 'transfer':
      return verifyTransfer(question);
    case 'possibilities':
      return verifyPossibilities(runner, question);
    case 'linearization-points':
      return verifyLinearizationPoints(question);
    case 'fill-clocks':
      return verifyFillClocks(question);
  }
}
