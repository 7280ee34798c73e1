import { describe, expect, it } from 'vitest';
import type { Question } from '#/course/schema/quiz';
import { emptyLessonProgress, emptyProgress, type PracticeAnswer, type Progress } from '#/web/progress';
import { getLessonProgress, restartLesson } from '#/web/progress/progress';
import { clampTimestamps } from '#/web/progress/timestamps';
import { listFinished } from './list-finished';
import { createPool } from './question-pool';
import { getSchedule, toDay } from './review-schedule';
import { selectReview, selectTest, selectTopic } from './select-questions';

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
  const getIds = (
    pools: ReturnType<typeof createPools>,
    progress: Progress,
    days = 100,
    core: string[] = [],
  ) => selectReview(pools, progress, getTime(days), core).questions.map(({ questionId }) => questionId);

  it('offers only due questions: missed ones first, then the most overdue', () => {
    const pools = createPools(['known', 'right', 'new', 'missed']);
    const progress = createProgress(
      { known: true, right: true, missed: true },
      { 'cap/known': [answerOn(9)], 'cap/missed': [answerOn(9, { isCorrect: false })] },
    );
    expect(getIds(pools, progress, 0)).toEqual([]);
    expect(getIds(pools, progress, 10)).toEqual(['missed', 'new', 'right']);
  });

  it('offers twelve questions a day, counting earlier reviews but not tests', () => {
    const pools = createPools(Array.from({ length: 20 }, (_, i) => `q${i}`));
    const progress = createProgress(
      {},
      { 'cap/q0': [answerOn(5)], 'cap/q1': [answerOn(5, { mode: 'final-test' })] },
    );
    expect(getIds(pools, progress, 5)).toHaveLength(11);
    expect(getIds(pools, progress, 6)).toHaveLength(12);
  });

  it('lifts the limit when the next day starts, and not 24 hours later', () => {
    const pools = createPools(['q', 'r']);
    const evening = Array.from({ length: 12 }, () => answerOn(5, { answeredAtMs: getTime(5, 22) }));
    const progress = createProgress({ q: true, r: false }, { 'cap/q': evening });
    expect(selectReview(pools, progress, getTime(6, 3), [])).toEqual({ questions: [], waitDays: 1 });
    expect(selectReview(pools, progress, getTime(6, 5), [])).toMatchObject({ questions: [{}], waitDays: 0 });
  });

  it('makes no card of a skill, and doesn’t ask one in place of another question', () => {
    const skill = { ...createQuestion('skill'), kind: 'fill-clocks' } as Question;
    const pools = [createPool('cap', { quiz: [createQuestion('q'), skill] })];
    expect(getIds(pools, createProgress({ q: true, skill: false }))).toEqual(['q']);
    expect(getIds(pools, createProgress({ q: true }))).toEqual(['q']);
  });

  it('gives two cards different questions', () => {
    const ids = getIds(createPools(['q', 'r'], ['spare']), createProgress({ q: true, r: true }));
    expect([ids[0], new Set(ids).size]).toEqual(['spare', 2]);
  });

  it('keeps no question back once the lesson has been tested', () => {
    const progress = createProgress({ q: true }, { 'cap/q': [answerOn(1, { mode: 'final-test' })] });
    expect(getIds(createPools(['q'], ['spare']), progress, 100, ['cap'])).toEqual(['spare']);
  });

  it('prefers an unseen twin, then an unseen question, then what was seen longest ago', () => {
    const answers = [answerOn(1, { questionId: 'run-twin' }), answerOn(2, { questionId: 'spare' })];
    const asked = [0, 1, 2].flatMap((count) =>
      getIds(
        createPools(['run'], ['spare']),
        createProgress({ run: true }, { 'cap/run': answers.slice(0, count) }),
      ),
    );
    expect(asked).toEqual(['run-twin', 'spare', 'run']);
  });

  it('follows a miss with an unseen question, and repeats the missed one only if none is left', () => {
    const pools = createPools(['q'], ['spare']);
    const miss = answerOn(3, { questionId: 'spare', isCorrect: false });
    expect(getIds(pools, createProgress({ q: false }))).toEqual(['spare']);
    expect(getIds(pools, createProgress({ q: true }, { 'cap/q': [miss] }))).toEqual(['spare']);
  });

  it('asks the twin of a replaced question’s successor', () => {
    const quiz = [{ ...createQuestion('run'), replaces: ['old'] }];
    const pools = [createPool('cap', { quiz, finalQuestion: createQuestion('spare') })];
    expect(getIds(pools, createProgress({ old: true }))).toEqual(['run-twin']);
  });

  it('leaves an unseen question of a core lesson for the final test', () => {
    expect(getIds(createPools(['q'], ['spare']), createProgress({ q: true }), 100, ['cap'])).toEqual(['q']);
  });

  it.each([
    ['renamed', createPools(['run', 'renamed'])],
    ['removed', createPools(['run'])],
    ['moved to the final test', createPools(['run'], ['q'])],
  ])('keeps the due counts if a question is %s', (_, pools) => {
    const progress = createProgress({ run: false, q: true }, { 'cap/q': [answerOn(3)] });
    for (const version of [createPools(['run', 'q']), pools])
      expect([0, 5, 100].map((days) => new Set(getIds(version, progress, days)).size)).toEqual([0, 1, 2]);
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

it('practises a topic without any progress, with unseen questions first, and the final test’s last among them', () => {
  const pools = createPools(['hard', 'q', 'r'], ['test']);
  const listIds = (progress: Progress) =>
    selectTopic(pools, progress, ['cap']).map(({ questionId }) => questionId);
  expect(listIds(emptyProgress)).toEqual(['hard', 'q', 'r', 'test']);
  expect(listIds(createProgress({}, { 'cap/hard': [answerOn(0)] }, null))).toEqual([
    'q',
    'r',
    'test',
    'hard',
  ]);
});

it('practises at most eight questions of a topic, from each lesson in turn, and none with its twin', () => {
  const quiz = ['run', 'a', 'b', 'c', 'd'].map(createQuestion);
  const pools = ['cap', 'raft'].map((slug) => createPool(slug, { quiz }));
  expect(selectTopic(pools, emptyProgress, []).map(({ slug, cardId }) => `${slug}/${cardId}`)).toEqual(
    ['run', 'a', 'b', 'c'].flatMap((id) => [`cap/${id}`, `raft/${id}`]),
  );
});

it('still reviews a lesson that was finished and then started again', () => {
  const cap = restartLesson(getLessonProgress(createProgress({}), 'cap'));
  const lessons = { cap, neither: emptyLessonProgress };
  expect(listFinished({ ...emptyProgress, lessons }).map(({ slug }) => slug)).toEqual(['cap']);
});
