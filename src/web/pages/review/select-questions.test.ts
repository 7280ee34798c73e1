import { describe, expect, it } from 'vitest';
import type { Question } from '#/course/schema/quiz';
import { emptyLessonProgress, emptyProgress, type PracticeAnswer, type Progress } from '#/web/progress';
import { getLessonProgress, restartLesson } from '#/web/progress/progress';
import { clampTimestamps } from '#/web/progress/timestamps';
import { listFinished } from './list-finished';
import { createPool } from './question-pool';
import { getSchedule, toDay } from './review-schedule';
import { selectReview, selectTest, selectTestMe } from './select-questions';

/** Returns a local time, `days` after the lesson was finished. */
const getTime = (days: number, hour = 12) => new Date(2026, 2, 9 + days, hour).getTime();
const FINISHED_DAY = toDay(getTime(0));

const card = { slug: 'cap', cardId: 'q' };

/** The question `run` is a prediction with a twin. */
const createQuestion = (id: string) =>
  ({
    id,
    kind: id === 'run' ? 'predict' : 'transfer',
    options: [],
    hints: [],
    twin: { options: [] },
  }) as unknown as Question;

const createPools = (quiz: string[], [finalId]: string[] = []) => [
  createPool('cap', {
    quiz: quiz.map(createQuestion),
    finalQuestion: finalId ? createQuestion(finalId) : undefined,
  }),
];

const answerOn = (days: number, overrides: Partial<PracticeAnswer> = {}): PracticeAnswer => ({
  answeredAtMs: getTime(days),
  mode: 'review',
  isCorrect: true,
  ...overrides,
});

/** @param quiz Whether the first attempt was right, by question id. */
function createProgress(
  quiz: Record<string, boolean>,
  practice: Progress['practice'] = {},
  finishedOn: string | null = '2026-03-09',
): Progress {
  const firstAnswers = Object.fromEntries(
    Object.entries(quiz).map(([id, isCorrect]) => [
      id,
      { answer: { kind: 'responses' as const, responses: [isCorrect ? 'yes' : 'no'] }, isCorrect, hints: 0 },
    ]),
  );
  return {
    ...emptyProgress,
    practice,
    lessons: { cap: { ...emptyLessonProgress, isDone: true, finishedOn, firstAnswers } },
  };
}

describe('getSchedule', () => {
  const getDue = (isRightInQuiz: boolean, ...answers: PracticeAnswer[]) =>
    getSchedule(card, createProgress({ q: isRightInQuiz }, { 'cap/q': answers }), getTime(400)).dueDay -
    FINISHED_DAY;

  it('repeats a miss in the quiz the next day, and a right answer later', () => {
    expect(getDue(false)).toBe(1);
    expect(getDue(true)).toBeGreaterThan(1);
  });

  it('lengthens the interval with each right answer, and less after a hint', () => {
    const first = getDue(true);
    const second = getDue(true, answerOn(first));
    expect(second - first).toBeGreaterThan(first);
    expect(getDue(true, answerOn(first), answerOn(second)) - second).toBeGreaterThan(second - first);
    expect(getDue(true, answerOn(first, { hints: 1 }))).toBeLessThan(second);
  });

  it('repeats a miss the next day, however well the question was known', () => {
    expect(getDue(true, answerOn(3), answerOn(20), answerOn(90), answerOn(300, { isCorrect: false }))).toBe(
      301,
    );
  });

  it('starts a day at four in the morning, local time', () => {
    for (const hour of [4, 23, 27])
      expect(getDue(true, answerOn(5, { answeredAtMs: getTime(5, hour), isCorrect: false }))).toBe(6);
  });

  it.each([23, 27])('lets a question that was missed at %i:55 rest until the next day', (hour) => {
    const answeredAtMs = getTime(5, hour) + 55 * 60_000;
    const progress = createProgress(
      { q: true },
      { 'cap/q': [answerOn(5, { answeredAtMs, isCorrect: false })] },
    );
    expect(getSchedule(card, progress, answeredAtMs + 7 * 60_000).isDue).toBe(false);
    expect(getSchedule(card, progress, getTime(6, 13)).isDue).toBe(true);
  });

  it('recovers from a clock that was years slow', () => {
    const progress = createProgress({ q: true }, { 'cap/q': [answerOn(6)] });
    const [before, after] = [progress, clampTimestamps(progress, getTime(-9_000))].map((copy) =>
      getSchedule(card, copy, getTime(7)),
    );
    expect(after).toEqual(before);
  });

  it('gives no more credit for a gap of years than for one of months', () => {
    expect(getDue(true, answerOn(390)) - 390).toBe(getDue(true, answerOn(60)) - 60);
  });

  it('keeps its dates when the lesson is started again', () => {
    const progress = createProgress({ q: true });
    const restarted = { ...progress, lessons: { cap: restartLesson(getLessonProgress(progress, 'cap')) } };
    expect(getSchedule(card, restarted, getTime(1))).toEqual(getSchedule(card, progress, getTime(1)));
  });

  it('accepts a test taken before the lesson was finished', () => {
    expect(getDue(true, answerOn(-4, { mode: 'final-test', isCorrect: false }))).toBeGreaterThan(0);
  });

  it.each([null, '2026-99-99'])('is due at once if the completion date is %s', (finishedOn) => {
    const progress = createProgress({ q: false }, {}, finishedOn);
    expect(getSchedule(card, progress, getTime(0))).toEqual({
      dueDay: 0,
      isDue: true,
      isMissed: true,
    });
  });
});

describe('selectReview', () => {
  const getIds = (pools: ReturnType<typeof createPools>, progress: Progress, days = 100) =>
    selectReview(pools, progress, getTime(days)).questions.map(({ questionId }) => questionId);

  it('offers only due questions: missed ones first, then the most overdue', () => {
    const pools = createPools(['known', 'right', 'missed']);
    const progress = createProgress(
      { known: true, right: true, missed: true },
      { 'cap/known': [answerOn(9)], 'cap/missed': [answerOn(9, { isCorrect: false })] },
    );
    expect(getIds(pools, progress, 0)).toEqual([]);
    expect(getIds(pools, progress, 10)).toEqual(['missed', 'right']);
  });

  it('offers twelve questions a day, counting earlier reviews but not the final test', () => {
    const pools = createPools(Array.from({ length: 20 }, (_, i) => `q${i}`));
    const progress = createProgress(
      Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`q${i}`, true])),
      { 'cap/q0': [answerOn(5)], 'cap/q1': [answerOn(5, { mode: 'final-test' })] },
    );
    expect(getIds(pools, progress, 5)).toHaveLength(11);
    expect(getIds(pools, progress, 6)).toHaveLength(12);
  });

  it('lifts the limit when the next day starts, and not 24 hours later', () => {
    const pools = createPools(['q', 'r']);
    const evening = Array.from({ length: 12 }, () => answerOn(5, { answeredAtMs: getTime(5, 22) }));
    const progress = createProgress({ q: true, r: true }, { 'cap/q': evening });
    expect(selectReview(pools, progress, getTime(6, 3))).toMatchObject({ questions: [], waitDays: 1 });
    expect(selectReview(pools, progress, getTime(6, 5))).toMatchObject({ questions: [{}], waitDays: 0 });
  });

  it('holds back no miss for the daily limit', () => {
    const test = Array.from({ length: 15 }, () => answerOn(5));
    const progress = createProgress({ q: true, r: false, s: true }, { 'cap/q': test });
    expect(getIds(createPools(['q', 'r', 's']), progress, 5)).toEqual(['r']);
  });

  it('brings a skill back only after a miss, and asks none in place of another question', () => {
    const skill = { ...createQuestion('skill'), kind: 'fill-clocks' } as Question;
    const pools = [createPool('cap', { quiz: [createQuestion('q'), skill] })];
    expect(getIds(pools, createProgress({ q: true, skill: false }))).toEqual(['skill', 'q']);
    expect(getIds(pools, createProgress({ q: true, skill: true }))).toEqual(['q']);
    expect(getIds(pools, createProgress({ q: true }))).toEqual(['q']);
  });

  it('asks only the misses of an unfinished lesson, at once', () => {
    const { lessons } = createProgress({ q: false, r: true }, {}, null);
    const cap = { ...getLessonProgress({ ...emptyProgress, lessons }, 'cap'), isDone: false };
    const pools = createPools(['q', 'r', 'unseen']);
    for (const days of [0, 100])
      expect(getIds(pools, { ...emptyProgress, lessons: { cap } }, days)).toEqual(['q']);
  });

  it('asks what Test me found missed in an unread lesson, from the next day', () => {
    const practice = { 'cap/q': [answerOn(0, { isCorrect: false })], 'cap/r': [answerOn(0)] };
    const asked = [0, 1, 100].map((days) =>
      getIds(createPools(['q', 'r']), { ...emptyProgress, practice }, days),
    );
    expect(asked).toEqual([[], ['q'], ['q']]);
  });

  it('asks no more questions after a finished lesson has gained some', () => {
    expect(getIds(createPools(['q', 'r', 'a', 'b', 'c']), createProgress({ q: true, r: true }))).toEqual([
      'a',
      'b',
    ]);
  });

  it('prefers an unseen twin, then an unseen question, then what was seen longest ago', () => {
    const answers = [answerOn(1, { questionId: 'run-twin' }), answerOn(2, { questionId: 'spare' })];
    const asked = [0, 1, 2].flatMap((count) =>
      getIds(
        createPools(['run', 'spare']),
        createProgress({ run: true }, { 'cap/run': answers.slice(0, count) }),
      ),
    );
    expect(asked).toEqual(['run-twin', 'spare', 'run']);
  });

  it('asks a missed question itself, also if it only stood in for another', () => {
    const pools = createPools(['q', 'spare']);
    const miss = answerOn(3, { questionId: 'spare', isCorrect: false });
    expect(getIds(pools, createProgress({ q: false }))).toEqual(['q']);
    expect(getIds(pools, createProgress({ q: true }, { 'cap/q': [miss] }))).toEqual(['spare']);
  });

  it('asks the twin of a replaced question’s successor', () => {
    const quiz = [{ ...createQuestion('run'), replaces: ['old'] }];
    const pools = [createPool('cap', { quiz, finalQuestion: createQuestion('spare') })];
    expect(getIds(pools, createProgress({ old: true }))).toEqual(['run-twin']);
  });

  it('asks the final test’s question, or its twin, only after the test has', () => {
    const pools = createPools(['q'], ['run']);
    const miss = answerOn(1, { mode: 'final-test', isCorrect: false });
    expect(getIds(pools, createProgress({ q: true }))).toEqual(['q']);
    expect(getIds(pools, createProgress({ q: true }, { 'cap/run': [miss] }))).toEqual(['run', 'q']);
  });

  it('keeps the due counts if a question is renamed', () => {
    const progress = createProgress({ run: false, q: true }, { 'cap/q': [answerOn(3)] });
    for (const pools of [createPools(['run', 'q']), createPools(['run', 'renamed'])])
      expect([0, 5, 100].map((days) => new Set(getIds(pools, progress, days)).size)).toEqual([0, 1, 2]);
  });
});

describe('selectTest', () => {
  const getIds = (progress: Progress) =>
    selectTest(createPools(['run', 'q'], ['spare']), progress).map(({ questionId }) => questionId);

  it('asks the final test’s own question, and then a twin', () => {
    expect(getIds(createProgress({ run: true }))).toEqual(['spare']);
    expect(getIds(createProgress({ run: true }, { 'cap/spare': [answerOn(1)] }))).toEqual(['run-twin']);
  });

  it('avoids what the lesson has asked, including the twin after a miss', () => {
    expect(getIds(createProgress({ run: false, spare: true }))).toEqual(['q']);
  });
});

describe('selectTestMe', () => {
  const getIds = (pools: ReturnType<typeof createPools>, progress: Progress) =>
    selectTestMe([pools], progress, 15, 'seed').map(({ questionId }) => questionId);

  it('asks an unseen twin in place of its original, and never the final test’s question', () => {
    expect(getIds(createPools(['run'], ['final']), createProgress({ run: true }))).toEqual(['run-twin']);
  });

  it('alternates untried and missed questions, and asks known ones last', () => {
    const pools = createPools(['known', 'missed1', 'missed2', 'new1', 'new2']);
    const ids = getIds(pools, createProgress({ known: true, missed1: false, missed2: false }));
    expect(ids.map((id) => id.replace(/\d/, ''))).toEqual(['new', 'missed', 'new', 'missed', 'known']);
  });

  it('gives each topic the same share, however many lessons it has', () => {
    const toPools = (...slugs: string[]) =>
      slugs.map((slug) => createPool(slug, { quiz: ['a', 'b', 'c', 'd'].map(createQuestion) }));
    const asked = selectTestMe([toPools('x', 'y', 'z'), toPools('cap')], emptyProgress, 6, 'seed');
    expect(asked.map(({ slug }) => slug).sort()).toEqual(['cap', 'cap', 'cap', 'x', 'y', 'z']);
  });
});

it('still reviews a lesson that was finished and then started again', () => {
  const cap = restartLesson(getLessonProgress(createProgress({}), 'cap'));
  const lessons = { cap, neither: emptyLessonProgress };
  expect(listFinished({ ...emptyProgress, lessons }).map(({ slug }) => slug)).toEqual(['cap']);
});
