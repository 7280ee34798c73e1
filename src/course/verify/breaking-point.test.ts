import { expect, it } from 'vitest';
import { loadProtocol } from '#/protocols/load-protocol';
import { quiz } from '../../../lessons/cap/lesson';
import scenario from '../../../lessons/cap/scenario';
import type { BreakingPoint } from '../grading/breaking-point';
import { describeKey, getQuestionState } from '../grading/question-state';
import { lessonData } from '../schema/lesson';
import { verifyBreakingPoint } from './breaking-point';
import { ScenarioRunner } from './scenario-runner';

const data = lessonData.parse({ scenario, quiz, claims: [] });
const runner = new ScenarioRunner(data.scenario, await loadProtocol(data.scenario.protocol));
/** It breaks from 140 ms, with a tolerance of 10 ms. */
const question = data.quiz.find(({ id }) => id === 'too-slow') as BreakingPoint;
const { stops, safe } = question;

it.each<[string, Partial<BreakingPoint>, RegExp]>([
  ['a wrong key', { key: 100 }, /first breaks at 140/],
  ['a slider that never breaks', { stops: stops.slice(0, 10) }, /It breaks at: none/],
  ['a slider that starts broken', { stops: stops.toReversed() }, /must start safe/],
  ['a slider that is safe again later', { stops: [...stops, ...stops.slice(0, 1)] }, /to its end/],
  ['sides that overlap', { broken: safe }, /exactly one side/],
  ['a tolerance that rewards guessing', { tolerance: 30 }, /7 of 20 stops are right/],
  ['a right answer at the end', { stops: stops.slice(0, 15) }, /An end of the slider/],
])('rejects %s', (_, change, message) => {
  expect(JSON.stringify(verifyBreakingPoint(runner, { ...question, ...change }))).toMatch(message);
});

it.each([
  ['120', false],
  ['130', true],
  ['150', true],
  ['160', false],
  ['135', null],
])('grades the answer %s as %s', (response, isCorrect) => {
  expect(getQuestionState(question, [response]).isFirstAttemptCorrect).toBe(isCorrect);
});

it('explains a miss by its side, and takes no second answer', () => {
  const listFeedback = (...responses: string[]) =>
    getQuestionState(question, responses).attempts.map(({ feedback }) => feedback);
  expect(listFeedback('50', '140')).toEqual([
    `You said 50 ms. ${safe.because} On this slider, the breaking point is 140 ms.`,
  ]);
  expect(listFeedback('200')[0]).toContain(question.broken.because);
});

it('prints the range that is right', () => {
  expect(describeKey(question)).toEqual(['140 ms (130 ms to 150 ms is right)']);
});
