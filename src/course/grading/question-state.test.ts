import { describe, expect, it } from 'vitest';
import { type QuestionOf, quiz } from '../schema/quiz';
import { requestLost, smallLesson } from '../small-lesson.fixture';
import { getTwinQuestion } from './choices';
import { describeKey, getQuestionState } from './question-state';

const [predict, possibilities, transfer] = quiz.parse(smallLesson.quiz) as [
  QuestionOf<'predict'>,
  QuestionOf<'possibilities'>,
  QuestionOf<'transfer'>,
];

describe('a prediction', () => {
  it('shows its paused run, and ends with a right answer', () => {
    expect(getQuestionState(predict, [])).toMatchObject({
      prompt: { run: { variant: predict.variant, pauseBefore: predict.pauseBefore } },
      isFirstAttemptCorrect: null,
    });
    expect(getQuestionState(predict, ['once'])).toMatchObject({
      isFinished: true,
      isFirstAttemptCorrect: true,
    });
  });

  it('asks the twin after a miss', () => {
    expect(getQuestionState(predict, ['none'])).toMatchObject({
      prompt: {
        text: predict.twin?.question,
        change: predict.twin?.difference,
        run: { variant: predict.twin?.variant },
      },
      isFinished: false,
      isFirstAttemptCorrect: false,
    });
  });

  it('offers the run in which a miss is right, whichever miss it was', () => {
    expect(getQuestionState(predict, ['none']).attempts[0]?.rightIf?.variant).toEqual(requestLost);
    expect(getQuestionState(predict, ['twice']).attempts[0]?.rightIf?.difference).toBe('the browser retries');
  });

  it('ends with a miss if it has no twin', () => {
    expect(getQuestionState({ ...predict, twin: undefined }, ['none'])).toMatchObject({
      isFinished: true,
      isFirstAttemptCorrect: false,
    });
  });

  it.each([
    ['one', true],
    ['two', false],
  ])('grades %s by the twin’s key, after a miss and alone', (response, isCorrect) => {
    const attempt = { isCorrect, feedback: predict.twin?.because, variant: predict.twin?.variant };
    expect(getQuestionState(predict, ['none', response])).toMatchObject({
      attempts: [{}, attempt],
      isFinished: true,
      isFirstAttemptCorrect: false,
    });
    const twin = getTwinQuestion(predict);
    expect(twin && getQuestionState(twin, [response])).toMatchObject({
      attempts: [attempt],
      isFinished: true,
      isFirstAttemptCorrect: isCorrect,
    });
  });
});

it('strikes only the missed option of a transfer question, and asks again', () => {
  expect(getQuestionState(transfer, ['slow']).prompt?.options.map(({ isStruck }) => isStruck)).toEqual([
    false,
    true,
    false,
  ]);
  expect(getQuestionState(transfer, ['slow', 'twice'])).toMatchObject({
    isFinished: true,
    isFirstAttemptCorrect: false,
  });
});

it.each([
  [['yes'], 'calm', null],
  [['no'], 'calm', false],
  [['yes', 'yes'], undefined, false],
  [['yes', 'no'], undefined, true],
])('asks each possibility once: %j', (responses, nextId, isCorrect) => {
  const { prompt, attempts, isFirstAttemptCorrect } = getQuestionState(possibilities, responses);
  expect([prompt?.id, isFirstAttemptCorrect]).toEqual([nextId, isCorrect]);
  expect(attempts[0]?.variant).toEqual(requestLost);
});

it('ignores unknown, struck and surplus responses', () => {
  const { attempts } = getQuestionState(transfer, ['gone', 'slow', 'slow', 'twice', 'fine']);
  expect(attempts.map(({ response }) => response)).toEqual(['slow', 'twice']);
  expect(getQuestionState(possibilities, ['maybe']).attempts).toEqual([]);
});

it('puts the keys into words', () => {
  expect([predict, possibilities, transfer].map(describeKey)).toEqual([
    ['Once.'],
    ['Could the request be lost? Yes.', 'Could all be well? No.'],
    ['It may charge twice.'],
  ]);
});
