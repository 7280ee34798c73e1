import { expect, it } from 'vitest';
import { getQuestionState } from '#/course/grading/question-state';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import type { Question } from '#/course/schema/quiz';
import { emptyLessonProgress, type LessonProgress } from '#/web/progress/progress';
import { getQuestionProgress, saveResponses, saveRetry } from '#/web/progress/question-progress';
import { groupIdeas, scoreFirstAnswers } from './quiz-summary';
import { getStanding, type Turn } from './quiz-turns';

const question = neitherLesson.quiz.find(({ id }) => id === 'slow-request') as Question;

/** Adds one right or wrong response to a turn, as the quiz saves it. */
function respond(
  lesson: LessonProgress,
  turn: Turn | undefined,
  isCorrect: boolean,
  hints = 0,
): LessonProgress {
  if (!turn) throw new Error('No turn is open.');
  const { asked, round } = turn;
  const state = getQuestionState(asked, getQuestionProgress(lesson, asked.id).responses);
  const earlier = state.attempts.map(({ response }) => response);
  const responses =
    state.prompt?.options
      .map(({ id }) => [...earlier, id])
      .find((tried) => getQuestionState(asked, tried).attempts.at(-1)?.isCorrect === isCorrect) ?? [];
  return round === 0
    ? saveResponses(
        lesson,
        turn.question.id,
        { responses, hints },
        getQuestionState(asked, responses),
        '2026-03-09',
        asked.id,
      )
    : saveRetry(lesson, asked.id, { responses, hints, isFinished: true });
}

const answer = (results: readonly boolean[], start = emptyLessonProgress) =>
  results.reduce(
    (lesson, isCorrect) => respond(lesson, getStanding(lesson, question).open, isCorrect),
    start,
  );
const listAsked = (lesson: LessonProgress) =>
  getStanding(lesson, question).turns.map(({ asked }) => asked.id);

it('asks a missed question again until it is right, in turn with its twin', () => {
  const lesson = answer([false, false, false, true]);
  expect(listAsked(lesson)).toEqual([
    'slow-request',
    'slow-request-twin-retry-1',
    'slow-request-retry-2',
    'slow-request-twin-retry-3',
  ]);
  expect(getStanding(lesson, question).open).toBeUndefined();
});

it('brings a miss back even if its similar case was right', () => {
  const missed = answer([false]);
  const lesson = respond(missed, getStanding(missed, question).first, true);
  expect(getStanding(lesson, question).open?.asked.id).toBe('slow-request-retry-1');
});

it('keeps a retry’s answer if the similar case is answered afterwards', () => {
  const retried = answer([false, true]);
  const lesson = respond(retried, getStanding(retried, question).first, false);
  expect(getStanding(lesson, question).open).toBeUndefined();
});

it('changes no first answer and no mark in a retry', () => {
  const { firstAnswers, credits } = answer([false]);
  expect(answer([false, true])).toMatchObject({ firstAnswers, credits });
});

it.each([
  [true, 'slow-request', 'slow-request-twin'],
  [false, 'slow-request', 'slow-request'],
  [true, 'slow-request-twin', 'slow-request'],
])('in a new pass after a right answer (%s) and a credit for %s, asks %s', (isCorrect, creditId, askedId) => {
  const lesson: LessonProgress = {
    ...emptyLessonProgress,
    firstAnswers: { [question.id]: { answer: { kind: 'responses', responses: [] }, isCorrect, hints: 0 } },
    credits: { [creditId]: { mark: 'revisit', aidedOn: null } },
  };
  expect(listAsked(lesson)).toEqual([askedId]);
});

it('lists an idea as known only if all its questions were right without a hint, and never also to reread', () => {
  const cases = [
    ['mixed', true, 0],
    ['mixed', false, 0],
    ['hinted', true, 1],
    ['half skipped', true, 0],
    ['half skipped', null, 0],
    ['known', true, 0],
  ] as const;
  const standings = cases.map(([section, isCorrect, hints]) => {
    const asked = { ...question, section };
    const untried = getStanding(emptyLessonProgress, asked);
    return isCorrect === null
      ? untried
      : getStanding(respond(emptyLessonProgress, untried.first, isCorrect, hints), asked);
  });
  expect(groupIdeas(standings)).toMatchObject({
    known: [{ section: 'known' }],
    toReread: [{ section: 'mixed' }, { section: 'hinted' }],
  });
  expect(scoreFirstAnswers(standings)).toEqual({ right: 3, hinted: 1, wrong: 1, untried: 1 });
});
