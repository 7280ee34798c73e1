/** Verifies “Find the breaking point” by simulating every stop of its slider. */

import { type BreakingPoint, formatAccepted, isAccepted } from '../grading/breaking-point';
import { formatQuestionText } from '../grading/format-question-text';
import { MAX_LENGTH, validateLength } from './question-lengths';
import type { ScenarioRunner } from './scenario-runner';
import { failIfAny, type VerificationResult } from './verification-result';

/** A guess must be no better than one among four options. */
const MAX_ACCEPTED_SHARE = 1 / 4;
/** The numbers to reason with take more room than a prediction's, and the slider takes less than its options. */
const MAX_QUESTION_LENGTH = 280;
const MAX_LABEL_LENGTH = 26;

function validateKey(runner: ScenarioRunner, { stops, key, safe, broken }: BreakingPoint): string[] {
  const results = stops.map(({ value, variant }) => ({
    value,
    safeFailures: runner.getFailures(safe.checks, variant),
    brokenFailures: runner.getFailures(broken.checks, variant),
  }));
  const unclear = results.find(
    ({ safeFailures, brokenFailures }) => (safeFailures.length === 0) === (brokenFailures.length === 0),
  );
  if (unclear)
    return [
      `At ${unclear.value}, the checks of exactly one side must hold.`,
      ...unclear.safeFailures,
      ...unclear.brokenFailures,
    ];
  const brokenValues = results
    .filter(({ brokenFailures }) => brokenFailures.length === 0)
    .map(({ value }) => value);
  const first = stops.findIndex(({ value }) => value === brokenValues[0]);
  if (first < 1 || first + brokenValues.length < stops.length)
    return [
      `The slider must start safe, and break from one stop to its end. It breaks at: ${brokenValues.join(', ') || 'none'}.`,
    ];
  return brokenValues[0] === key
    ? []
    : [`The key is ${key}, but the system first breaks at ${brokenValues[0]}.`];
}

function validateTolerance(question: BreakingPoint): string[] {
  const accepted = question.stops.map(({ value }) => isAccepted(question, value));
  const count = accepted.filter(Boolean).length;
  const errors: string[] = [];
  if (count > MAX_ACCEPTED_SHARE * accepted.length)
    errors.push(
      `${count} of ${accepted.length} stops are right, so a guess is too easy. Add stops, or lower the tolerance.`,
    );
  if (accepted[0] || accepted.at(-1)) errors.push('An end of the slider is right. Make the slider longer.');
  return errors;
}

export function verifyBreakingPoint(runner: ScenarioRunner, question: BreakingPoint): VerificationResult {
  const errors = [
    ...validateKey(runner, question),
    ...validateTolerance(question),
    ...validateLength('the question', formatQuestionText(question), MAX_QUESTION_LENGTH),
    ...validateLength('the label', question.label, MAX_LABEL_LENGTH),
    ...validateLength('the reason', question.reason, MAX_LENGTH.feedback),
    ...question.hints.flatMap((hint, i) => validateLength(`hint ${i + 1}`, hint, MAX_LENGTH.feedback)),
    ...(['safe', 'broken'] as const).flatMap((side) => [
      ...validateLength(`the text of ${side}`, question[side].text, MAX_LENGTH.option),
      ...validateLength(`the feedback of ${side}`, question[side].because, MAX_LENGTH.feedback),
    ]),
  ];
  return failIfAny(errors, `It first breaks at ${question.key}, and ${formatAccepted(question)} is right.`);
}
