// @vitest-environment happy-dom
/** When a lesson and its quiz have their ticks, and where Continue leads until then. */
import { puzzles } from 'virtual:lesson-puzzle-index';
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import type { Question } from '#/course/schema/quiz';
import { answerQuestions } from '#/web/pages/lesson/quiz/answers.fixture';
import { emptyLessonProgress, PROGRESS_KEY } from '#/web/progress/progress';
import { getProgressStore } from '#/web/progress/use-progress';
import { click, clickButtons, clickWhenReady, findButton, getElement } from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, visit } from './site.fixture';

const { quiz } = neitherLesson;
const puzzleIds = puzzles.flatMap(({ id, lesson, isOptional }) =>
  lesson === 'neither' && !isOptional ? id : [],
);

const settle = () => act(() => vi.dynamicImportSettled());
const isFinished = () => getProgress().lessons.neither?.isDone === true;
const readQuizStatus = () =>
  getElement('[data-part=outline] a[href="#the-quiz"]').parentElement?.dataset.status;

function answer(questions: readonly Question[], isCorrect = true): void {
  act(() => getProgressStore().update('neither', (lesson) => answerQuestions(lesson, questions, isCorrect)));
}

function win(ids: readonly string[]): void {
  const grader = { isWin: () => true, isUnaided: () => true };
  for (const id of ids)
    act(() => getProgressStore().savePlay(id, { moves: ['wait'], hints: 0, best: ['wait'] }, grader));
}

test('a correction in Review finishes the lesson, and the miss before it doesn’t', async () => {
  await openSite('/practice/');
  const missed = quiz.filter(({ id }) => id === 'safe-to-resend');
  win(puzzleIds);
  answer(missed, false);
  answer(quiz.filter((question) => !missed.includes(question)));
  await clickWhenReady('Start review', 'No', 'Next case', 'Yes', 'Next case');
  await settle();
  expect(isFinished()).toBe(false);
  clickButtons('No');
  await expect.poll(isFinished).toBe(true);
  await visit('/course/');
  expect(readMain()).toMatch(/How much time do you have\?1 of \d+ done/);
});

test('the last puzzle finishes the lesson on its own page', async () => {
  await openSite('/play/pay-in-silence/');
  answer(quiz);
  win(puzzleIds.filter((id) => id !== 'pay-in-silence'));
  await settle();
  expect(isFinished()).toBe(false);
  await clickWhenReady('Show me');
  await expect.poll(isFinished).toBe(true);
});

test.each<[string, (text: string) => unknown]>([
  ['an imported file', (text) => getProgressStore().importJson(text)],
  [
    'another tab',
    (text) => {
      localStorage.setItem(PROGRESS_KEY, text);
      dispatchEvent(new StorageEvent('storage', { key: PROGRESS_KEY }));
    },
  ],
])('the answers from %s finish a lesson whose puzzles were won here', async (_, deliver) => {
  await openSite('/about/');
  win(puzzleIds);
  const lessons = { neither: answerQuestions(emptyLessonProgress, quiz) };
  await act(async () => deliver(JSON.stringify({ ...getProgress(), lessons, puzzles: {} })));
  await expect.poll(isFinished).toBe(true);
});

test('a restart and a miss take the quiz’s tick, and no restart takes the lesson’s', async () => {
  await openSite('/about/');
  answer(quiz);
  win(puzzleIds);
  await visit('/learn/neither/');
  await expect.poll(isFinished).toBe(true);
  await expect.poll(readQuizStatus).toBe('done');
  await clickWhenReady('Result', 'Restart the questions', 'Clear my answers');
  expect(readQuizStatus()).toBe('open');
  click(getElement('[data-part=quiz] [data-option=one]'));
  expect(findButton('Question 1')?.getAttribute('aria-label')).toMatch(/Missed$/);
  expect(readQuizStatus()).toBe('open');
  clickButtons('Start this lesson again', 'Start again');
  await visit('/course/');
  expect(readMain()).toMatch(/How much time do you have\?1 of \d+ done/);
});

test('Continue leads to where the work goes on', async () => {
  const readTarget = () => findButton('Continue')?.getAttribute('href')?.replace('../learn/neither/', '');
  const [first, second, third] = puzzleIds;
  await openSite('/course/');
  act(() => getProgressStore().update('neither', (lesson) => ({ ...lesson, isIntroTouched: true })));
  expect(readTarget()).toBe(`#puzzle-${first}`);
  win([second as string]);
  expect(readTarget()).toBe(`#puzzle-${third}`);
  answer(quiz.slice(0, 1));
  expect(readTarget()).toBe('#the-quiz');
  win(puzzleIds.slice(2));
  answer(quiz.slice(1), false);
  expect(readTarget()).toBe(`#puzzle-${first}`);
  win([first as string]);
  expect(readTarget()).toBe('#the-quiz');
  expect(findButton('Everything')?.getAttribute('href')).toBe('../learn/neither/#the-quiz');
  await settle();
});
