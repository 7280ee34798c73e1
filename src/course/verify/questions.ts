/**
 * Verifies questions: computes each answer key, compares it with the author's expectations, and checks that
 * the answers that the author lists as wrong really are.
 */

import type { Variant } from '#/engine/scenario/schema/scenario';
import { type AnswerKey, computeAnswerKey, type KeyedQuestion, type QuestionOf } from '../grading/answer-key';
import { computeFillClocksKey } from '../grading/fill-clocks';
import {
  computeLinearizationPointsKey,
  findConflict,
  getPointOrder,
  gradePoints,
  placeInOrder,
} from '../grading/linearization-points';
import { type EventPair, getRequiredPairs } from '../grading/order';
import {
  createPartitionVariant,
  formatPartition,
  getPlacementUnits,
  gradePartition,
  listPartitions,
} from '../grading/place-partition';
import { computeStrongestModelKey } from '../grading/strongest-model';
import { createTuneVariant, getTunableKnobs, gradeTune, type Settings } from '../grading/tune';
import type { Question } from '../schema/quiz';
import type { ScenarioRunner } from './scenario-runner';
import { failed, failIfAny, passed, unknown, type Verdict } from './verdict';

const bindRun = (runner: ScenarioRunner) => runner.run.bind(runner);
const formatIds = (items: readonly (string | number)[]): string => items.join(', ') || 'none';

function verifyStrongestModel(runner: ScenarioRunner, question: QuestionOf<'strongest-model'>): Verdict {
  const { options, strongest } = computeStrongestModelKey(question, runner.module, bindRun(runner));
  const summary = options.map((o) => `${o.model} ${o.checkResult.verdict}`).join(', ');
  const undecided = options.filter((o) => o.checkResult.verdict === 'unknown').map((o) => o.model);
  const errors = options
    .filter((o) => o.checkResult.verdict === 'not-applicable')
    .map((o) => `${o.model} does not apply to this history.`);
  const models = options.map((o) => o.model);
  if (new Set(models).size < models.length) errors.push('A model is offered twice.');
  if (undecided.length === 0) {
    if (strongest.length > 1)
      errors.push(`Neither of ${strongest.join(' and ')} is stronger than the other.`);
    const answer = strongest[0] ?? 'none';
    if (answer !== question.expects) {
      errors.push(`The question expects ${question.expects}; the checkers say ${answer} (${summary}).`);
    }
    if (strongest.length === 0 && options.length > 0 && !models.includes('linearizable')) {
      errors.push('If no model is satisfied, the options must include linearizable.');
    }
  }
  if (errors.length === 0 && undecided.length > 0) return unknown(`No verdict for ${undecided.join(', ')}.`);
  return failIfAny(errors, `Verdicts: ${summary}.`);
}

function verifyLinearizationPoints(
  runner: ScenarioRunner,
  question: QuestionOf<'linearization-points'>,
): Verdict {
  const key = computeLinearizationPointsKey(question, runner.module, bindRun(runner));
  const { verdict, reason } = key.checkResult;
  if (verdict === 'unknown') return unknown(reason);
  const errors: string[] = [];
  const actual = verdict === 'ok' ? 'points' : 'none';
  if (question.expects !== actual) {
    errors.push(`The question expects ${question.expects}; the checker says: ${reason}`);
  }
  if (verdict === 'ok') {
    const { witness } = key;
    if (!witness) errors.push('The witness order cannot be placed: some intervals only touch.');
    else if (!gradePoints(key, { points: witness, none: false }).isCorrect) {
      errors.push('The witness order is rejected by the object.');
    }
  }
  if (!findConflict(key, getPointOrder(key.start))) {
    errors.push('The initial placement is valid, so the question is trivial.');
  }
  question.nearMisses.forEach(({ order }, i) => {
    const points = placeInOrder(key.slots, order);
    if (!points) errors.push(`Near miss ${i + 1} cannot be placed inside the intervals.`);
    else if (gradePoints(key, { points, none: false }).isCorrect) errors.push(`Near miss ${i + 1} works.`);
  });
  const conclusion = actual === 'none' ? 'No placement works' : 'A placement works';
  return failIfAny(
    errors,
    `${conclusion}, as the checker confirms; ${question.nearMisses.length} near misses do not.`,
  );
}

/** Seven units have 364 partitions into two or three sides. */
const MAX_PARTITION_UNITS = 7;

function verifyPlacePartition(runner: ScenarioRunner, question: QuestionOf<'place-partition'>): Verdict {
  const units = getPlacementUnits(question, runner.scenario);
  const errors: string[] = [];
  const nodes = runner.scenario.nodes.map((n) => n.id as string);
  const placedIds = units.flat();
  const unknownIds = placedIds.filter((id) => !nodes.includes(id));
  if (unknownIds.length > 0) errors.push(`${formatIds(unknownIds)} are not nodes of the scenario.`);
  if (new Set(placedIds).size < placedIds.length) errors.push('A node is in two groups.');
  if (units.length > MAX_PARTITION_UNITS) {
    errors.push(
      `There are ${units.length} units to place, but at most ${MAX_PARTITION_UNITS} can be verified.`,
    );
  }
  if (question.labels && question.labels.length !== question.goal.length) {
    errors.push(`The goal has ${question.goal.length} checks, but ${question.labels.length} labels.`);
  }
  if (units.length < 2) errors.push('There is nothing to partition.');
  if (errors.length > 0) return failed(errors.join(' '));
  const grade = (sides: (typeof partitions)[number]) =>
    gradePartition(question, sides, runner.scenario, runner.module, bindRun(runner));
  const partitions = listPartitions(units, question.maxSides);
  const solutions = partitions.filter((sides) => grade(sides).isMet).map(formatPartition);
  const validPartitions = new Set(partitions.map(formatPartition));
  if (!solutions.includes(formatPartition(question.solution))) {
    errors.push(
      validPartitions.has(formatPartition(question.solution))
        ? `The solution does not meet the goal. ${runner.getFailures(question.goal, createPartitionVariant(question, runner.scenario, question.solution)).join(' ')}`
        : 'The solution is not a valid partition.',
    );
  }
  question.nearMisses.forEach(({ sides }, i) => {
    const text = formatPartition(sides);
    if (!validPartitions.has(text)) errors.push(`Near miss ${i + 1} is not a valid partition.`);
    else if (solutions.includes(text)) errors.push(`Near miss ${i + 1} meets the goal.`);
  });
  if (solutions.length === 0) errors.push('No partition meets the goal.');
  if (solutions.length === partitions.length)
    errors.push('Every partition meets the goal, so the question is trivial.');
  if (errors.length > 0) return failed(errors.join(' '));
  return passed(
    `All ${partitions.length} partitions were run; ${solutions.length} meet the goal: ${solutions.join('; ')}.`,
  );
}

const formatSettings = (knobs: Settings): string =>
  Object.entries(knobs)
    .map(([id, value]) => `${id} ${value}`)
    .join(', ');

function verifyTune(runner: ScenarioRunner, question: QuestionOf<'tune'>): Verdict {
  const { goal, labels, solution, nearMisses } = question;
  const errors = question.knobs
    .filter((id) => !runner.scenario.knobs.some((knob) => knob.id === id))
    .map((id) => `${id} is not a knob of the scenario.`);
  if (labels.length !== goal.length) {
    errors.push(`The goal has ${goal.length} checks, but ${labels.length} labels.`);
  }
  for (const knobs of [solution, ...nearMisses.map((nearMiss) => nearMiss.knobs)]) {
    const unknownIds = Object.keys(knobs).filter((id) => !question.knobs.includes(id));
    if (unknownIds.length > 0)
      errors.push(`${unknownIds.join(', ')} is not adjustable, but is set in ${formatSettings(knobs)}.`);
  }
  if (errors.length > 0) return failed(errors.join(' '));
  const grade = (knobs: Settings) =>
    gradeTune(question, knobs, runner.scenario, runner.module, (variant) => runner.run(variant));
  const initialGrade = grade({});
  const nearMissGrades = nearMisses.map(({ knobs }) => grade(knobs));
  if (initialGrade.isMet) errors.push('The start meets the target already.');
  if (!grade(solution).isMet) {
    errors.push(
      `The solution does not meet the target. ${runner.getFailures(goal, createTuneVariant(question, solution)).join(' ')}`,
    );
  }
  nearMissGrades.forEach(({ isMet }, i) => {
    if (isMet) errors.push(`Near miss ${i + 1} meets the target.`);
  });
  labels.forEach((clause, i) => {
    const failsInAnyRun = [initialGrade, ...nearMissGrades].some(
      ({ outcomes }) => outcomes[i]?.holds === false,
    );
    if (!failsInAnyRun) errors.push(`The condition "${clause}" holds at the start and for every near miss.`);
  });
  if (errors.length > 0) return failed(errors.join(' '));
  const initialSettings = formatSettings(
    Object.fromEntries(getTunableKnobs(question, runner.scenario).map((k) => [k.knob.id, k.initial])),
  );
  return passed(
    `The start (${initialSettings}) misses the target, ${formatSettings(solution)} meets it, and ${nearMisses.length} near misses do not.`,
  );
}

type FillClocks = QuestionOf<'fill-clocks'>;

/** Checks the preconditions of the clock rules. */
function validateClockScript({ clock, nodes, events, prefilled, expected }: FillClocks): readonly string[] {
  const errors: string[] = [];
  const ids = events.map((e) => e.id);
  const duplicates = ids.filter((id, i) => ids.indexOf(id) < i);
  if (duplicates.length > 0) errors.push(`Two events are called ${duplicates.join(', ')}.`);
  const unknownIds = prefilled.filter((id) => !ids.includes(id));
  if (unknownIds.length > 0) errors.push(`Unknown prefilled events: ${unknownIds.join(', ')}.`);
  if (expected.length !== events.length) {
    errors.push(`There are ${events.length} events, but ${expected.length} expected rows.`);
  }
  const sent = new Set<string>();
  for (const { id, node, kind, message, wallMs } of events) {
    if (!nodes.includes(node)) errors.push(`${id} happens at ${node}, which is not a node.`);
    if ((kind === 'local') !== (message === undefined))
      errors.push(`${id} must have a message if and only if it is a send or a receive.`);
    if (clock === 'hlc' && wallMs === undefined) errors.push(`${id} has no wallMs.`);
    if (kind === 'receive' && !sent.has(message ?? ''))
      errors.push(`${id} receives ${message}, which was never sent.`);
    if (kind === 'send') {
      if (sent.has(message ?? '')) errors.push(`${message} is sent twice.`);
      sent.add(message ?? '');
    }
  }
  return errors;
}

export function verifyFillClocks(question: FillClocks): Verdict {
  const errors = [...validateClockScript(question)];
  if (errors.length > 0) return failed(errors.join(' '));
  const { events, blankIds } = computeFillClocksKey(question);
  events.forEach(({ id, row }, i) => {
    const expectedRow = (question.expected[i] ?? []).join(', ');
    if (expectedRow !== row.join(', '))
      errors.push(`${id} is expected to be ${expectedRow}, but the clock gives ${row.join(', ')}.`);
  });
  const detectable = new Map<string, string[]>();
  for (const { id, errors: mistakes } of events) {
    if (!blankIds.includes(id)) continue;
    for (const name of Object.keys(mistakes)) detectable.set(name, [...(detectable.get(name) ?? []), id]);
  }
  if (blankIds.length < 2) errors.push('There are fewer than two events to fill in.');
  if (detectable.size < 2) errors.push('Fewer than two common mistakes would change an answer.');
  if (errors.length > 0) return failed(errors.join(' '));
  const summary = [...detectable].map(([name, ids]) => `${name} at ${ids.join(' ')}`).join('; ');
  return passed(
    `The ${question.clock} clock gives all ${events.length} rows as expected. Detectable mistakes: ${summary}.`,
  );
}

/**
 * Verifies one question.
 * @param variants All of the lesson's variants, used to test options that claim to be wrong in every variant.
 */
export function verifyQuestion(
  runner: ScenarioRunner,
  question: Question,
  variants: readonly Variant[] = [],
): Verdict {
  const computeKey = <K extends AnswerKey['kind']>(keyed: KeyedQuestion & { kind: K }) =>
    computeAnswerKey(keyed, runner.scenario, runner.module, (variant) => runner.run(variant)) as Extract<
      AnswerKey,
      { kind: K }
    >;
  switch (question.kind) {
    case 'predict':
      return verifyPredict(runner, question, computeKey(question), variants);
    case 'transfer':
      return verifyTransfer(question);
    case 'order':
      return verifyOrder(question, computeKey(question));
    case 'diagnose':
      return verifyDiagnose(question, computeKey(question));
    case 'strongest-model':
      return verifyStrongestModel(runner, question);
    case 'linearization-points':
      return verifyLinearizationPoints(runner, question);
    case 'place-partition':
      return verifyPlacePartition(runner, question);
    case 'fill-clocks':
      return verifyFillClocks(question);
    case 'tune':
      return verifyTune(runner, question);
    case 'adversary':
      return verifyAdversary(runner, question);
  }
}

function verifyPredict(
  runner: ScenarioRunner,
  question: QuestionOf<'predict'>,
  key: Extract<AnswerKey, { kind: 'predict' }>,
  variants: readonly Variant[],
): Verdict {
  const correctIds = key.options.filter((o) => o.isCorrect).map((o) => o.id);
  const errors: string[] = [];
  if (correctIds.length !== 1) {
    errors.push(
      `Exactly one option must be correct, but the correct ones are: ${correctIds.join(' and ') || 'none'}.`,
    );
  }
  for (const option of key.options) {
    const authored = question.options.find((o) => o.id === option.id);
    const counterfactual = authored?.counterfactual;
    if (option.isCorrect) {
      if (counterfactual) errors.push(`${option.id} is right, but has a counterfactual.`);
      continue;
    }
    if (!counterfactual) errors.push(`${option.id} is wrong, but has no counterfactual.`);
    else if ('none' in counterfactual) {
      const match = variants.find((variant) => runner.getFailures(authored.checks, variant).length === 0);
      if (match)
        errors.push(`${option.id} claims to be wrong in every variant, but is right in one of the lesson's.`);
    } else if (!option.counterfactual?.isCorrect) {
      const failures = runner.getFailures(authored.checks, counterfactual.variant);
      errors.push(`${option.id} is not right in its counterfactual either. ${failures.join(' ')}`);
    }
  }
  const wrongCount = key.options.length - 1;
  const subjectText = wrongCount === 1 ? 'the other is' : `each of the ${wrongCount} others is`;
  return failIfAny(errors, `${correctIds[0]} is right; ${subjectText} wrong, with a valid counterfactual.`);
}

/** The limits keep an exhibit readable on a phone. */
const MAX_EXHIBIT_LINES = 16;
const MAX_EXHIBIT_COLUMNS = 60;

/** Checks only the form of a transfer question, because its key is the author's. */
function verifyTransfer({ exhibit, options, isMultiple }: QuestionOf<'transfer'>): Verdict {
  const correctIds = options.filter(({ isCorrect }) => isCorrect).map(({ id }) => id);
  const errors: string[] = [];
  if (correctIds.length === 0) errors.push('No option is right.');
  if (correctIds.length > 1 && !isMultiple)
    errors.push(`${correctIds.join(' and ')} are right, but isMultiple is not set.`);
  const lines = exhibit.type === 'proposal' ? [] : exhibit.text.split('\n');
  if (lines.length > MAX_EXHIBIT_LINES)
    errors.push(`The exhibit has ${lines.length} lines. The limit is ${MAX_EXHIBIT_LINES}.`);
  lines.forEach(({ length }, i) => {
    if (length > MAX_EXHIBIT_COLUMNS)
      errors.push(
        `Line ${i + 1} of the exhibit has ${length} characters. The limit is ${MAX_EXHIBIT_COLUMNS}.`,
      );
  });
  return failIfAny(errors, `Well formed. The author's key is ${formatIds(correctIds)}.`);
}

function verifyOrder(question: QuestionOf<'order'>, key: Extract<AnswerKey, { kind: 'order' }>): Verdict {
  const errors = key.events.filter((e) => e.entry === null).map((e) => `The run has no event "${e.id}".`);
  const ids = key.events.flatMap((e) => (e.entry ? [e.entry.id] : []));
  if (new Set(ids).size < ids.length) errors.push('Two of the events match the same entry.');
  if (key.before.length === 0) errors.push('All events are concurrent, so every order would be correct.');
  const formatPair = ([earlier, later]: EventPair) => `${earlier} before ${later}`;
  const [causal, required] = [key.before.map(formatPair), getRequiredPairs(question).map(formatPair)];
  for (const pair of required.filter((other) => !causal.includes(other)))
    errors.push(`The key requires ${pair}, but happens-before does not.`);
  for (const pair of causal.filter((other) => !required.includes(other)))
    errors.push(`The run has ${pair} by happens-before, but the key does not require it.`);
  const eventCount = key.events.length;
  const pairCount = (eventCount * (eventCount - 1)) / 2;
  return failIfAny(
    errors,
    `${key.before.length} of ${pairCount} pairs are ordered by happens-before; the others may go either way.`,
  );
}

function verifyDiagnose(
  question: QuestionOf<'diagnose'>,
  key: Extract<AnswerKey, { kind: 'diagnose' }>,
): Verdict {
  const consistentIds = key.candidates.filter(({ isConsistent }) => isConsistent).map(({ id }) => id);
  const errors = question.candidates.flatMap(({ id, isPossible }) => {
    if (isPossible === consistentIds.includes(id)) return [];
    return isPossible
      ? `${id} is marked possible, but ${question.node} can tell its variant from the actual run.`
      : `${id} is marked impossible, but ${question.node} sees the same in its variant.`;
  });
  if (consistentIds.length === 0) errors.push('No candidate is consistent with what the node saw.');
  return failIfAny(errors, `What the node saw fits ${consistentIds.join(', ')}.`);
}

function verifyAdversary(runner: ScenarioRunner, question: QuestionOf<'adversary'>): Verdict {
  const errors: string[] = [];
  const meetsGoal = (variant: Variant) => runner.getFailures(question.goal, variant).length === 0;
  if (meetsGoal(question.variant)) errors.push('The start meets the goal already.');
  const failures = runner.getFailures(question.goal, question.solution);
  if (failures.length > 0) errors.push(`The solution does not meet the goal. ${failures.join(' ')}`);
  question.nearMisses.forEach((nearMiss, i) => {
    if (meetsGoal(nearMiss)) errors.push(`Near miss ${i + 1} meets the goal.`);
  });
  const nearMissCount = question.nearMisses.length;
  return failIfAny(
    errors,
    `The start does not meet the goal, the solution does, and ${nearMissCount} near misses do not.`,
  );
}
