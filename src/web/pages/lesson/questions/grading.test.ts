import { describe, expect, it } from 'vitest';
import type { QuestionOf } from '#/course/grading/answer-key';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import type { Answer } from '#/web/progress/answer';
import { parseProgress } from '#/web/progress/parse-progress';
import { getCurrentAttempts, isCorrectAnswer, shuffleEvents } from './grading';

const findQuestion = <K extends 'diagnose' | 'adversary'>(kind: K) =>
  neitherLesson.quiz.find((q) => q.kind === kind) as QuestionOf<K>;
const orderQuestion: QuestionOf<'order'> = {
  id: 'order',
  name: 'Events in order',
  kind: 'order',
  question: 'Put the events of the story into an order.',
  section: 'Questions',
  hints: ['Begin.', 'Go on.', 'End.'],
  variant: neitherLesson.story.variant,
  reason: 'A message arrives after it was sent.',
  events: [
    { id: 'ask', after: [], text: 'The browser asks.', when: { type: 'sent', kind: 'charge' } },
    {
      id: 'write',
      after: ['ask'],
      text: 'The charge is written.',
      when: { type: 'persisted', key: 'ledger' },
    },
    { id: 'answer', after: ['write'], text: 'The receipt leaves.', when: { type: 'sent', kind: 'receipt' } },
    {
      id: 'loss',
      after: ['answer'],
      text: 'The receipt is lost.',
      when: { type: 'dropped', kind: 'receipt' },
    },
    {
      id: 'give-up',
      after: ['ask'],
      text: 'The browser gives up.',
      when: { type: 'completed', observation: 'timeout' },
    },
  ],
};

describe('grading', () => {
  it('accepts only the correct option of the prediction', () => {
    const acceptedOptions = ['none', 'once', 'twice'].filter((option) =>
      isCorrectAnswer(neitherLesson.prediction, { kind: 'predict', option }),
    );
    expect(acceptedOptions).toEqual(['once']);
  });

  it('accepts exactly the orders consistent with happens-before', () => {
    const grade = (text: string) =>
      isCorrectAnswer(orderQuestion, { kind: 'order', events: text.split(' ') });
    expect(grade('ask write answer loss give-up')).toBe(true);
    expect(grade('ask give-up write answer loss')).toBe(true);
    expect(grade('ask answer write loss give-up')).toBe(false);
    expect(grade('ask write loss answer give-up')).toBe(false);
    expect(grade('ask')).toBe(false);
    expect(grade('ask ask write answer loss')).toBe(false);
  });

  it('shuffles all events into an incorrect order', () => {
    const initialOrder = shuffleEvents(orderQuestion);
    expect([...initialOrder].sort()).toEqual(orderQuestion.events.map((e) => e.id).sort());
    expect(isCorrectAnswer(orderQuestion, { kind: 'order', events: initialOrder })).toBe(false);
  });

  it('requires all possible candidates of a diagnosis, and no others', () => {
    const possible = ['request-lost', 'receipt-lost', 'crash-before', 'crash-after', 'slow', 'declined'];
    const grade = (variants: string[]) =>
      isCorrectAnswer(findQuestion('diagnose'), { kind: 'diagnose', variants });
    expect(grade(possible)).toBe(true);
    expect(grade([...possible, 'error'])).toBe(false);
    expect(grade(possible.slice(1))).toBe(false);
  });

  it('ignores stored attempts whose options or key have changed', () => {
    const createAttempt = (variants: string[], isCorrect: boolean) =>
      ({ answer: { kind: 'diagnose', variants }, isCorrect, hints: 0 }) as const;
    const current = createAttempt(['request-lost'], false);
    const attempts = [createAttempt(['gone'], false), createAttempt(['request-lost'], true), current];
    expect(getCurrentAttempts(findQuestion('diagnose'), attempts)).toEqual([current]);
  });

  it('rejects an adversary answer without a run', () => {
    expect(isCorrectAnswer(findQuestion('adversary'), { kind: 'adversary', run: null })).toBe(false);
    expect(isCorrectAnswer(findQuestion('adversary'), { kind: 'adversary', run: { steps: [] } })).toBe(true);
  });

  it('rejects an answer of a different kind', () => {
    for (const quizQuestion of neitherLesson.quiz) {
      const answer: Answer =
        quizQuestion.kind === 'predict'
          ? { kind: 'adversary', run: { steps: [] } }
          : { kind: 'predict', option: 'once' };
      expect(isCorrectAnswer(quizQuestion, answer)).toBe(false);
    }
  });
});

it.each([
  { kind: 'stale-reads', reads: [5], none: false },
  { kind: 'predict-chart', chart: 'later' },
  { kind: 'fill-log', cells: { S3: [1, null, 0] } },
])('loads a saved answer of the retired kind $kind unchanged, and asks the question again', (answer) => {
  const attempt = { answer, isCorrect: true, hints: 0 };
  const saved = { answers: { q: [attempt] }, firstAnswers: { q: attempt } };
  const result = parseProgress(JSON.stringify({ version: 5, lessons: { cap: saved } }));
  if (!result.ok) throw new Error(result.reason);
  expect(result.invalidPaths).toEqual([]);
  expect(result.progress.lessons.cap).toMatchObject(saved);
  expect(getCurrentAttempts(neitherLesson.prediction, result.progress.lessons.cap?.answers.q)).toEqual([]);
});
