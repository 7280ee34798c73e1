import { expect, it } from 'vitest';
import { type Question, question } from '../schema/quiz';
import { smallLesson } from '../small-lesson.fixture';
import { scoreBlindStrategies } from './blind-strategies';

/** Creates a question from its options' texts. A leading + marks a correct option. */
const createQuestion = (id: string, texts: string[], flags: { isScale?: true } = {}): Question => ({
  kind: 'transfer',
  id,
  name: id,
  question: 'Which?',
  section: 'Questions',
  hints: ['Read.'],
  reason: 'It is so.',
  exhibit: { type: 'log', caption: 'Log', text: 'started' },
  options: texts.map((text) => ({
    id: text,
    text: text.replace('+', ''),
    isCorrect: text.startsWith('+'),
    because: 'Yes.',
  })),
  ...flags,
});

const getScores = (...questions: Question[]) =>
  Object.fromEntries(
    scoreBlindStrategies(questions).map(({ strategy, score, chance }) => [strategy, [score, chance]]),
  );

it('scores length strategies, and splits ties', () => {
  const questions = [
    createQuestion('short', ['+a', 'bb', 'ccc', 'ddd']),
    createQuestion('tie', ['a', 'b', '+cc', 'dd']),
  ];
  expect(getScores(...questions)).toEqual({ shortest: [0.5, 0.25], longest: [0.25, 0.25] });
  expect(scoreBlindStrategies(questions).map(({ solvedIds }) => solvedIds)).toEqual([['short'], ['tie']]);
});

it('scores positions only on scales', () => {
  const scale = createQuestion('scale', ['1', '+2', '3', '4'], { isScale: true });
  expect(getScores(scale, createQuestion('shuffled', ['+a', 'b', 'c', 'd']))).toMatchObject({
    'first on a scale': [0, 0.25],
    'middle of a scale': [0.5, 0.25],
    'last on a scale': [0, 0.25],
  });
});

it('scores possibilities item by item', () => {
  const items = ['a', 'b'].map((id) => ({ id, text: 'Is it so?', isYes: true, because: 'It is.' }));
  const mixed = question.parse(smallLesson.quiz[1]);
  expect(getScores(mixed, question.parse({ ...mixed, items }))).toEqual({
    'always yes': [0.75, 0.5],
    'always no': [0.25, 0.5],
    'same as the last answer': [0.5, 0.5],
    'opposite of the last answer': [0.5, 0.5],
  });
  expect(getScores(mixed)['opposite of the last answer']).toEqual([1, 0.5]);
});
