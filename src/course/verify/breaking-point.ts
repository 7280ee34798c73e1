/** Verifies “Find the breaking point” by simulating every stop of its slider. */

import { type BreakingPoint, getSides } from '../grading/breaking-point';
import { formatQuestionText } from '../grading/format-question-text';
import { listNumbers, listStageTexts } from './given-numbers';
import { MAX_LENGTH, validateLength } from './question-lengths';
import type { ScenarioRunner } from './scenario-runner';
import { failIfAny, type VerificationResult } from './verification-result';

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

/** Checks that neither the slider's end, nor a copied number, nor a mistake leads to the key. */
function validateShortcuts(runner: ScenarioRunner, question: BreakingPoint): string[] {
  const { key, stops, unit, mistakes } = question;
  const [safe] = getSides(question);
  if (!safe) return [];
  // From the last safe stop, at 0, to the key, at 1. A learner takes the next stop that breaks, or the nearest one.
  const toSteps = (value: number) => Number(((value - safe.value) / (key - safe.value)).toFixed(6));
  const leadsToKey = (value: number) => toSteps(value) > 0 && toSteps(value) <= 1.5;
  const texts = {
    'the question': [question.name, formatQuestionText(question), question.label, ...question.hints],
    'the stage': listStageTexts(runner, question),
  };
  const errors = Object.entries(texts).flatMap(([place, list]) =>
    listNumbers(list.join('; '), unit)
      .filter(({ values }) => values.some(leadsToKey))
      .map(
        ({ text }) => `Copying “${text}” from ${place} gives the key. Make the learner work the limit out.`,
      ),
  );
  for (const [mistake, limit] of Object.entries(mistakes))
    if (limit === safe.value || leadsToKey(limit))
      errors.push(`A learner who ${mistake} gets the key too. Change the numbers, or use smaller steps.`);
  if (Object.keys(mistakes).length === 0) errors.push('List the mistakes that the feedback names.');
  if (stops.at(-1)?.value === key) errors.push('The end of the slider is right. Make the slider longer.');
  return errors;
}

export function verifyBreakingPoint(runner: ScenarioRunner, question: BreakingPoint): VerificationResult {
  const errors = [
    ...validateKey(runner, question),
    ...validateShortcuts(runner, question),
    ...validateLength('the question', formatQuestionText(question), MAX_QUESTION_LENGTH),
    ...validateLength('the label', question.label, MAX_LABEL_LENGTH),
    ...validateLength('the reason', question.reason, MAX_LENGTH.feedback),
    ...question.hints.flatMap((hint, i) => validateLength(`hint ${i + 1}`, hint, MAX_LENGTH.feedback)),
    ...(['safe', 'broken'] as const).flatMap((side) => [
      ...validateLength(`the text of ${side}`, question[side].text, MAX_LENGTH.option),
      ...validateLength(`the feedback of ${side}`, question[side].because, MAX_LENGTH.feedback),
    ]),
  ];
  return failIfAny(errors, `It first breaks at ${question.key}.`);
}
