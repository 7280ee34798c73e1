import { expect, it } from 'vitest';
import { variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { lessonData } from '../schema/lesson';
import type { QuestionOf } from '../schema/quiz';
import { requestLost, smallLesson } from '../small-lesson.fixture';
import { ScenarioRunner } from './scenario-runner';
import { scoreTwinStrategy, twinStrategies } from './twin-strategies';

const { scenario, quiz } = lessonData.parse(smallLesson);
const runner = new ScenarioRunner(scenario, await loadProtocol('rpc'));
const question = quiz[0] as QuestionOf<'predict'>;
const twin = question.twin as NonNullable<typeof question.twin>;

const getScores = (changes: Partial<typeof twin>) =>
  Object.fromEntries(
    Object.entries(twinStrategies).map(([name, strategy]) => [
      name,
      scoreTwinStrategy(runner, { ...question, twin: { ...twin, ...changes } }, strategy)?.score,
    ]),
  );

it('recognises the revealed answer under another id, text and check', () => {
  const options = twin.options.map((option, charges) => ({ ...option, checks: [{ facts: { charges } }] }));
  expect(getScores({ options })).toEqual({
    'repeat your wrong answer': 0,
    'watch for the button': 0,
    'repeat the revealed answer': 1,
    'avoid the revealed answer': 0,
  });
});

it('exposes a twin whose key was a wrong answer', () => {
  expect(getScores({ variant: variant.parse(requestLost), key: 'zero' })).toEqual({
    'repeat your wrong answer': 0.5,
    'watch for the button': 0.5,
    'repeat the revealed answer': 0,
    'avoid the revealed answer': 0.5,
  });
});

it('guesses if the answer to repeat is not on offer', () => {
  expect(getScores({ options: twin.options.slice(0, 2) })['repeat your wrong answer']).toBe(0.25);
});
