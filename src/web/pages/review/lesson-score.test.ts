import { quizQuestions } from 'virtual:lesson-practice-index';
import { expect, it } from 'vitest';
import { emptyLessonProgress, emptyProgress, type PracticeAnswer, type Progress } from '#/web/progress';
import { countResults, formatScore } from '#/web/progress/score';
import { findResult, findWeakest, getScore } from './lesson-score';

/** The quiz's first answer to `id` was wrong, and its retry is finished. */
const createProgress = (id: string, ...answers: Partial<PracticeAnswer>[]): Progress => ({
  ...emptyProgress,
  lessons: {
    cap: {
      ...emptyLessonProgress,
      firstAnswers: {
        [id]: { answer: { kind: 'responses', responses: ['no'] }, isCorrect: false, hints: 0 },
      },
      questions: { [`${id}-retry-1`]: { responses: ['yes'], hints: 0, isFinished: true } },
    },
  },
  practice: {
    [`cap/${id}`]: answers.map((answer, i) => ({
      answeredAtMs: i,
      mode: 'review',
      isCorrect: true,
      ...answer,
    })),
  },
});

it.each<[string, Partial<PracticeAnswer>[], string]>([
  ['a retry in the quiz', [], 'wrong'],
  ['a right answer in a review', [{}], 'right'],
  ['a right answer to its twin', [{ questionId: 'q-twin' }], 'right'],
  ['a right answer with a hint', [{ hints: 1 }], 'hinted'],
  ['a right answer to another question', [{ questionId: 'other' }], 'wrong'],
  ['a right answer and another miss', [{}, { isCorrect: false }], 'wrong'],
])('scores a miss that is followed by %s', (_, answers, result) => {
  expect(findResult('cap', { id: 'q' }, createProgress('q', ...answers))).toBe(result);
});

it('keeps the result of a replaced question', () => {
  expect(findResult('cap', { id: 'new', replaces: ['q'] }, createProgress('q'))).toBe('wrong');
});

it('says how many of a lesson’s questions were not tried', () => {
  const [first, ...others] = quizQuestions.cap ?? [];
  expect(formatScore(getScore([{ slug: 'cap' }], createProgress(first?.id ?? '')))).toBe(
    `0 right, 1 wrong, ${others.length} not tried`,
  );
});

it('finds the weakest topic, which a single miss doesn’t make', () => {
  const toTopic = (right: number, wrong: number) => ({ score: { ...countResults([]), right, wrong } });
  const topics = [toTopic(0, 0), toTopic(0, 1), toTopic(2, 6), toTopic(20, 7)];
  expect(findWeakest(topics)).toBe(topics[2]);
  expect(findWeakest([toTopic(0, 0), toTopic(3, 0)])).toBeUndefined();
});
