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
/** It breaks from 140 ms, in steps of 10 ms. */
const question = data.quiz.find(({ id }) => id === 'too-slow') as BreakingPoint;
const { stops, safe } = question;

it.each<[string, Partial<BreakingPoint>, RegExp]>([
  ['a wrong key', { key: 100 }, /first breaks at 140/],
  ['a slider that never breaks', { stops: stops.slice(0, 10) }, /It breaks at: none/],
  ['a slider that starts broken', { stops: stops.toReversed() }, /must start safe/],
  ['a slider that is safe again later', { stops: [...stops, ...stops.slice(0, 1)] }, /to its end/],
  ['sides that overlap', { broken: safe }, /exactly one side/],
  ['a right answer at the end', { stops: stops.slice(0, 14) }, /The end of the slider/],
  [
    'the key in the situation',
    { situation: 'It gives up after 140 ms.' },
    /Copying “140 ms” from the question/,
  ],
  ['the limit in another unit', { question: 'It has 0.135 s. When?' }, /Copying “0.135 s”/],
  ['the key’s digits with another unit', { situation: 'It waits 140 seconds.' }, /Copying “140 seconds”/],
  ['a number in a hint that rounds to the key', { hints: ['Why 144 ms?'] }, /Copying “144 ms”/],
  ['a mistake that rounds to the key', { mistakes: { 'forgets a trip': 132 } }, /who forgets a trip/],
  ['a mistake whose limit is the last safe stop', { mistakes: { rounds: 130 } }, /who rounds/],
  ['a question without mistakes', { mistakes: {} }, /List the mistakes/],
])('rejects %s', (_, change, message) => {
  expect(JSON.stringify(verifyBreakingPoint(runner, { ...question, ...change }))).toMatch(message);
});

it('accepts numbers that lead to the stops beside the key', () => {
  const changed = { ...question, situation: 'It has 130 ms, 146 ms and $140.' };
  expect(verifyBreakingPoint(runner, changed).verdict).not.toBe('failed');
});

it('rejects a number on the stage, and a count in words', () => {
  // The stage shows each copy's $100.
  const counted = { ...question, unit: '', key: 100, situation: '' };
  expect(JSON.stringify(verifyBreakingPoint(runner, counted))).toMatch(/Copying “100” from the stage/);
  const small = { ...counted, key: 20, stops: stops.map((stop) => ({ ...stop, value: stop.value / 10 })) };
  expect(
    JSON.stringify(verifyBreakingPoint(runner, { ...small, key: 4, situation: 'Four shards.' })),
  ).toMatch(/Copying “Four”/);
});

it('offers only the first stop that breaks as a right answer', () => {
  const options = getQuestionState(question, []).prompt?.options ?? [];
  const right = options.filter(({ id }) => getQuestionState(question, [id]).isFirstAttemptCorrect);
  expect(right.map(({ id }) => id)).toEqual(['140']);
  expect(options.every(({ id }) => getQuestionState(question, [id]).isFinished)).toBe(true);
});

it.each([
  ['120', false],
  ['130', true],
  ['140', true],
  ['150', true],
  ['160', false],
  ['135', null],
])('grades the answer %s, saved by release 5.0.0, as %s', (response, isCorrect) => {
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

it('prints the key', () => {
  expect(describeKey(question)).toEqual(['140 ms']);
});
