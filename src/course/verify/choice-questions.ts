/** Verifies predictions, transfer questions and possibilities. */

import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { canonicalJson, type Pattern } from '#/engine/sim';
import { formatQuestionText } from '../grading/format-question-text';
import { findLocalDivergence } from '../observations';
import type { ChangedRun, Exhibit, PredictedOutcome, QuestionOf } from '../schema/quiz';
import { findFirstMatches } from './find-first-matches';
import { MAX_LENGTH, validateLength } from './question-lengths';
import type { ScenarioRunner } from './scenario-runner';
import { failIfAny, type VerificationResult } from './verification-result';

type Prediction = QuestionOf<'predict'>;
type Possibilities = QuestionOf<'possibilities'>;

const MAX_EXHIBIT_LINES = 16;
const MAX_EXHIBIT_COLUMNS = 60;

function validateExhibit({ type, text }: Exhibit): string[] {
  const lines = type === 'proposal' ? [] : text.split('\n');
  const errors = lines.flatMap((line, i) =>
    validateLength(`line ${i + 1} of the exhibit`, line, MAX_EXHIBIT_COLUMNS),
  );
  if (lines.length > MAX_EXHIBIT_LINES)
    errors.push(`Shorten the exhibit from ${lines.length} to ${MAX_EXHIBIT_LINES} lines.`);
  return errors;
}

function validatePause(
  runner: ScenarioRunner,
  label: string,
  variant: Variant,
  pauseBefore: Pattern | undefined,
): string[] {
  if (!pauseBefore) return [`Give ${label} a pauseBefore: the pattern of the event that decides it.`];
  const [entry] = findFirstMatches(runner, variant, [pauseBefore]);
  return entry
    ? []
    : [`Give ${label} a pauseBefore that occurs in its run. ${canonicalJson(pauseBefore)} doesn't.`];
}

/** Names what differs between two variants: ids of knobs and parameters, `seed`, `rules`, `script` or `workload`. */
function listChanges(scenario: Scenario, left: Variant, right: Variant): string[] {
  const flatten = ({ knobs, params, ...others }: Variant): Record<string, unknown> => ({
    seed: scenario.seed,
    rules: [],
    script: [],
    ...scenario.params,
    ...Object.fromEntries(scenario.knobs.map((knob) => [knob.id, knob.default])),
    ...params,
    ...knobs,
    ...others,
  });
  const [before, after] = [flatten(left), flatten(right)];
  return Object.keys({ ...before, ...after })
    .filter((key) => canonicalJson(before[key] ?? null) !== canonicalJson(after[key] ?? null))
    .sort();
}

function validateChange(
  scenario: Scenario,
  label: string,
  base: Variant,
  { variant, difference, changes }: ChangedRun,
): string[] {
  const actual = listChanges(scenario, base, variant);
  if (actual.length === 0) return [`${label} has the question's own run. Change one thing.`];
  if (changes ? changes.toSorted().join() === actual.join() : actual.length === 1) return [];
  return [
    `${label} changes ${actual.join(' and ')}. Its variant replaces the question's, so repeat what stays and change one thing only. Or, if "${difference}" states all of that, declare the changes ${JSON.stringify(actual)}.`,
  ];
}

const findCorrectIds = (
  runner: ScenarioRunner,
  { options }: { options: readonly PredictedOutcome[] },
  variant: Variant,
): string[] =>
  options.filter(({ checks }) => runner.getFailures(checks, variant).length === 0).map(({ id }) => id);

const formatIds = (ids: readonly string[]): string => ids.join(' and ') || 'none';

const validateSingleKey = (ids: readonly string[]): string[] =>
  ids.length === 1
    ? []
    : [`Exactly one option must be correct, but the correct ones are: ${formatIds(ids)}.`];

function validateOptions(
  runner: ScenarioRunner,
  question: Prediction,
  variants: readonly Variant[],
): string[] {
  const correctIds = findCorrectIds(runner, question, question.variant);
  const errors = validateSingleKey(correctIds);
  for (const { id, checks, counterfactual } of question.options) {
    if (correctIds.includes(id)) {
      if (counterfactual)
        errors.push(`${id} is right, but has a counterfactual. Remove its rightIf or neverRight.`);
    } else if (!counterfactual) {
      errors.push(
        `${id} is wrong, but has no counterfactual. Add rightIf or neverRight.`,
        ...runner.getFailures(checks, question.variant),
      );
    } else if ('none' in counterfactual) {
      const match = variants.find((variant) => runner.getFailures(checks, variant).length === 0);
      if (match)
        errors.push(
          `${id} claims to be wrong in every variant, but is right in one of the lesson's. Use rightIf.`,
        );
    } else {
      const failures = runner.getFailures(checks, counterfactual.variant);
      if (failures.length > 0)
        errors.push(`${id} is not right in its counterfactual either. ${failures.join(' ')}`);
      errors.push(
        ...validateChange(runner.scenario, `The rightIf of ${id}`, question.variant, counterfactual),
      );
    }
  }
  return errors;
}

function validateOptionForm(label: string, options: readonly PredictedOutcome[]): string[] {
  const errors = options.flatMap(({ id, text }) =>
    validateLength(`option ${id} of ${label}`, text, MAX_LENGTH.option),
  );
  if (options.length < 3 || options.length > 4)
    errors.push(`Offer three or four options in ${label}, not ${options.length}.`);
  return errors;
}

/** Compares what happens, because different settings can give the same run. */
function isSameRun(runner: ScenarioRunner, left: Variant, right: Variant): boolean {
  return canonicalJson(runner.run(left).trace) === canonicalJson(runner.run(right).trace);
}

function validateTwin(runner: ScenarioRunner, question: Prediction): string[] {
  const { twin, variant } = question;
  if (!twin) return [];
  const errors = [
    ...validateChange(runner.scenario, 'The twin', variant, twin),
    ...validatePause(runner, 'the twin', twin.variant, twin.pauseBefore ?? question.pauseBefore),
    ...validateOptionForm('the twin', twin.options),
    ...validateLength("the twin's question", formatQuestionText(twin), MAX_LENGTH.question),
    ...validateLength("the twin's difference", twin.difference, MAX_LENGTH.difference),
    ...validateLength("the twin's feedback", twin.because, MAX_LENGTH.feedback),
  ];
  const correctIds = findCorrectIds(runner, twin, twin.variant);
  if (correctIds.join() !== twin.key)
    errors.push(
      `The twin's key is ${twin.key}, but the correct options in its run are: ${formatIds(correctIds)}.`,
    );
  if (new Set(twin.options.map(({ id }) => id)).size < twin.options.length)
    errors.push("Give each of the twin's options its own id.");
  for (const { id, counterfactual } of question.options) {
    if (
      counterfactual &&
      'variant' in counterfactual &&
      isSameRun(runner, counterfactual.variant, twin.variant)
    )
      errors.push(
        `The twin asks the run that the rightIf of ${id} shows. Choose a case in which that belief fails again, or remove the twin.`,
      );
  }
  return errors;
}

/** @param variants All of the lesson's variants, to test options that claim to be never right. */
export function verifyPredict(
  runner: ScenarioRunner,
  question: Prediction,
  variants: readonly Variant[],
): VerificationResult {
  const { options, variant, twin } = question;
  const errors = [
    ...validateOptions(runner, question, variants),
    ...validatePause(runner, 'the question', variant, question.pauseBefore),
    ...validateOptionForm('the question', options),
    ...validateTwin(runner, question),
    ...validateLength('the question', formatQuestionText(question), MAX_LENGTH.question),
    ...validateLength('the reason', question.reason, MAX_LENGTH.feedback),
    ...question.hints.flatMap((hint, i) => validateLength(`hint ${i + 1}`, hint, MAX_LENGTH.feedback)),
    ...options.flatMap(({ id, because, counterfactual }) => [
      ...validateLength(`the feedback of ${id}`, because, MAX_LENGTH.feedback),
      ...(counterfactual && 'difference' in counterfactual
        ? validateLength(`the rightIf of ${id}`, counterfactual.difference, MAX_LENGTH.difference)
        : []),
    ]),
  ];
  const twinKey = twin ? `, and ${twin.key} if ${twin.difference}` : '';
  return failIfAny(errors, `${formatIds(findCorrectIds(runner, question, variant))} is right${twinKey}.`);
}

/** Checks only the form of a transfer question, because its key is the author's. */
export function verifyTransfer({ exhibit, options }: QuestionOf<'transfer'>): VerificationResult {
  const correctIds = options.filter(({ isCorrect }) => isCorrect).map(({ id }) => id);
  return failIfAny(
    [...validateSingleKey(correctIds), ...validateExhibit(exhibit)],
    `Well formed. The author's key is ${formatIds(correctIds)}.`,
  );
}

function validateItemKey(
  runner: ScenarioRunner,
  question: Possibilities,
  { id, isYes, variant, checks }: Possibilities['items'][number],
): string[] {
  if (!variant) return checks ? [`Give ${id} the variant that its checks are about.`] : [];
  if (checks) {
    const failures = runner.getFailures(checks, variant);
    if (isYes === (failures.length === 0)) return [];
    return isYes
      ? [`${id} is marked yes, but its checks fail.`, ...failures]
      : [`${id} is marked no, but its checks hold.`];
  }
  const { node, untilUs } = question;
  if (!node || !question.variant)
    return [`Nothing verifies the run of ${id}. Give it checks, or give the question a variant and a node.`];
  if (!runner.run(variant).view.nodes.some((other) => other.id === node)) return [`${node} is not a node.`];
  const getTrace = (run: Variant) => runner.run(run).trace.filter(({ at }) => at <= (untilUs ?? at));
  const looksSame = !findLocalDivergence(getTrace(question.variant), getTrace(variant), node);
  if (isYes === looksSame) return [];
  return isYes
    ? [`${id} is marked yes, but ${node} can tell its variant from the actual run.`]
    : [`${id} is marked no, but ${node} sees the same in its variant.`];
}

export function verifyPossibilities(runner: ScenarioRunner, question: Possibilities): VerificationResult {
  const { exhibit, variant, items } = question;
  const errors = items.flatMap((item) => validateItemKey(runner, question, item));
  if (Boolean(exhibit) === Boolean(variant)) errors.push('Give the question either an exhibit or a variant.');
  if (exhibit) errors.push(...validateExhibit(exhibit));
  if (variant)
    errors.push(
      ...validatePause(runner, 'the question', variant, question.pauseBefore),
      ...validateLength('the question', formatQuestionText(question), MAX_LENGTH.question),
      ...validateLength('the reason', question.reason, MAX_LENGTH.feedback),
    );
  for (const { id, text, because } of items.filter((item) => variant || item.variant))
    errors.push(
      ...validateLength(`item ${id}`, text, MAX_LENGTH.item),
      ...validateLength(`the feedback of ${id}`, because, MAX_LENGTH.feedback),
    );
  const keys = items.map(
    (item) => `${item.id}: ${item.isYes ? 'yes' : 'no'}${item.variant ? '' : " (the author's key)"}`,
  );
  return failIfAny(errors, `${keys.join(', ')}.`);
}
