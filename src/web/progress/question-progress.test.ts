import { expect, it } from 'vitest';
import { deliverAllEvents, FakeBrowser } from './fake-browser.fixture';
import { parseProgress } from './parse-progress';
import { emptyLessonProgress, getFirstAnswers, type LessonProgress, restartQuiz } from './progress';
import { getQuestionProgress, saveResponses } from './question-progress';

const respond =
  (responses: string[], hints = 0) =>
  (lesson: LessonProgress) =>
    saveResponses(
      lesson,
      'q',
      { responses, hints },
      {
        isFinished: responses.includes('right'),
        isFirstAttemptCorrect: responses.length === 0 ? null : responses[0] === 'right',
      },
    );

it('records the first attempt once, with the hints before it', () => {
  const changes = [
    respond([], 1),
    respond(['wrong'], 1),
    respond(['wrong', 'right'], 2),
    restartQuiz,
    respond(['right']),
  ];
  const lesson = changes.reduce((current, change) => change(current), emptyLessonProgress);
  expect(getFirstAnswers(lesson)).toEqual({
    q: { answer: { kind: 'responses', responses: ['wrong'] }, isCorrect: false, hints: 1 },
  });
});

it('carries responses and hints to other tabs and over a reload', async () => {
  const browser = new FakeBrowser();
  const [a, b] = [await browser.open(), await browser.open()];
  a.update('cap', respond(['wrong'], 1));
  await deliverAllEvents([a, b]);
  b.update('cap', respond(['wrong', 'right'], 2));
  await deliverAllEvents([a, b]);
  for (const tab of [a, b, await browser.open()])
    expect(tab.getLesson('cap').questions).toEqual({
      q: { responses: ['wrong', 'right'], hints: 2, isFinished: true },
    });
});

it('keeps the learner’s own responses in an import', async () => {
  const [tab, source] = [await new FakeBrowser().open(), await new FakeBrowser().open()];
  tab.update('cap', respond(['right']));
  source.update('cap', respond(['wrong', 'right']));
  await tab.importJson(source.exportJson());
  expect(tab.getLesson('cap').questions.q?.responses).toEqual(['right']);
});

it('counts an answer from an earlier release, and continues from it', () => {
  const attempt = { answer: { kind: 'predict', option: 'wrong' }, isCorrect: false, hints: 2 } as const;
  const lesson = { ...emptyLessonProgress, answers: { q: [attempt] } };
  expect(getQuestionProgress(lesson, 'q')).toEqual({ responses: ['wrong'], hints: 2, isFinished: true });
  expect(getFirstAnswers(respond(['wrong', 'right'])(lesson))).toEqual({ q: attempt });
});

it('keeps every field of an answer to a retired kind of question', () => {
  const attempt = {
    answer: { kind: 'order', events: ['a', 'b'] },
    isCorrect: true,
    hints: 0,
    confidence: 'certain',
  };
  const progress = { version: 5, lessons: { cap: { answers: { q: [attempt] } } } };
  expect(parseProgress(JSON.stringify(progress))).toMatchObject({ progress, invalidPaths: [] });
});
