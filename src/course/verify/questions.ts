/**
 * Verifies questions: computes each answer key, compares it with the author's expectations, and checks that
 * the answers that the author lists as wrong really are.
 */

import type { Variant } from '#/engine/scenario/schema/scenario';
import { computeFillClocksKey } from '../grading/fill-clocks';
import {
  computeLinearizationPointsKey,
  findConflict,
  getPointOrder,
  gradePoints,
  placeInOrder,
} from '../grading/linearization-points';
import type { Question, QuestionOf } from '../schema/quiz';
import { verifyPossibilities, verifyPredict, verifyTransfer } from './choice-questions';
import type { ScenarioRunner } from './scenario-runner';
import { failed, failIfAny, passed, unknown, type Verdict } from './verdict';

const bindRun = (runner: ScenarioRunner) => runner.run.bind(runner);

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
  switch (question.kind) {
    case 'predict':
      return verifyPredict(runner, question, variants);
    case 'transfer':
      return verifyTransfer(question);
    case 'possibilities':
      return verifyPossibilities(runner, question);
    case 'linearization-points':
      return verifyLinearizationPoints(runner, question);
    case 'fill-clocks':
      return verifyFillClocks(question);
  }
}
