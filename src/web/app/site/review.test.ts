// @vitest-environment happy-dom
import { act } from 'react';
import { expect, test } from 'vitest';
import { getQuestionState } from '#/course/grading/question-state';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import type { Question } from '#/course/schema/quiz';
import { essentialLessons } from '#/web/pages/course/course-outline';
import { getStanding } from '#/web/pages/lesson/quiz/quiz-turns';
import { getLessonProgress } from '#/web/progress/progress';
import { saveResponses } from '#/web/progress/question-progress';
import { getProgressStore } from '#/web/progress/use-progress';
import {
  click,
  clickButtons,
  clickWhenReady,
  findButton,
  getElement,
  readParts,
} from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, readTitle, reload, visit } from './site.fixture';

const listAnswers = () => Object.values(getProgress().practice).flat();

const readScores = () => readParts('score').join('; ');

async function importMisses(...ids: string[]): Promise<void> {
  const miss = { answer: { kind: 'responses', responses: ['one'] }, isCorrect: false, hints: 0 };
  const lessons = { neither: { firstAnswers: Object.fromEntries(ids.map((id) => [id, miss])) } };
  await act(() => getProgressStore().importJson(JSON.stringify({ version: 5, lessons })));
}

const POSSIBILITIES_ID = 'safe-to-resend';
const missAllCases = () => clickWhenReady('Yes', 'Next case', 'Yes', 'Next case', 'Yes');

test('a review asks a miss of an unfinished lesson, outlasts a reload, and saves no retry', async () => {
  await openSite('/practice/');
  await expect.poll(readMain).toContain('Nothing to review yet');
  await importMisses(POSSIBILITIES_ID);
  expect(readMain()).toContain('The only topic you have tried Unknown outcomes');
  await clickWhenReady('Start review');
  await missAllCases();
  await reload();
  expect(readTitle()).toBe('Review: 1 of 1');
  clickButtons('Stop');
  expect(readMain()).toContain('This time: 0 right, 1 wrong');
  expect(readMain()).toContain('Only some errors prove that a call failed');
  clickButtons('Retry the 1 I missed');
  await missAllCases();
  clickButtons('Stop');
  expect(readMain()).toContain('Your retry: 0 right, 1 wrong');
  expect(listAnswers()).toMatchObject([{ mode: 'review', isCorrect: false }]);
  clickButtons('Practice');
  await expect.poll(readMain).toContain('You have 1 missed question waiting');
});

test('a right answer in Review settles the quiz’s retry, and changes no first answer', async () => {
  await openSite('/practice/');
  const question = neitherLesson.quiz.find(({ id }) => id === POSSIBILITIES_ID) as Question;
  const missed = { responses: ['yes', 'yes', 'yes'], hints: 0 };
  const state = getQuestionState(question, missed.responses);
  act(() =>
    getProgressStore().update('neither', (lesson) =>
      saveResponses(lesson, question.id, missed, state, '2026-03-09'),
    ),
  );
  const readLesson = () => getLessonProgress(getProgress(), 'neither');
  const { firstAnswers } = readLesson();
  expect(getStanding(readLesson(), question).open?.round).toBe(1);
  await clickWhenReady('Start review', 'No', 'Next case', 'Yes', 'Next case', 'No');
  expect(getStanding(readLesson(), question).open).toBeUndefined();
  expect(readLesson().firstAnswers).toEqual(firstAnswers);
});

test('Learn shows the same scores as Practice', async () => {
  await openSite('/practice/');
  await importMisses(POSSIBILITIES_ID);
  const scores = readScores();
  expect(scores).toMatch(/^0 right, 1 wrong, \d+ not tried; \d+ not tried/);
  await visit('/course/');
  expect(readScores()).toBe(scores);
});

test('Test me mixes the selected topics without hints, and counts nothing that was skipped', async () => {
  await openSite('/practice/');
  const scores = readScores();
  for (const label of document.querySelectorAll('label'))
    if (['Clocks', 'Consensus'].includes(label.textContent)) click(label);
  await clickWhenReady('Test me on');
  for (let step = 1; step <= 15; step++) {
    await expect.poll(readTitle).toBe(`Test me: ${step} of 15`);
    await expect.poll(() => readParts('panel')).toHaveLength(1);
    expect(findButton('Hint')).toBeUndefined();
    clickButtons('Skip');
  }
  expect(readMain()).toMatch(/ClocksThis time: 9 not tried.*ConsensusThis time: 6 not tried/);
  expect(findButton('Retry the')).toBeUndefined();
  clickButtons('Practice');
  await expect.poll(readTitle).toBe('Practice');
  expect(readScores()).toBe(scores);
});

test('a test that was left can be continued', async () => {
  await openSite('/practice/');
  for (const label of document.querySelectorAll('label')) if (label.textContent === 'Consensus') click(label);
  await clickWhenReady('Test me on');
  await expect.poll(readTitle).toBe('Test me: 1 of 15');
  clickButtons('Skip');
  history.back();
  await clickWhenReady('Continue your test: 2 of 15');
  await expect.poll(readTitle).toBe('Test me: 2 of 15');
});

/** Picks options until the question has a first attempt, right or wrong. */
async function answerAnyhow(): Promise<void> {
  await expect.poll(() => readParts('panel')).toHaveLength(1);
  click(getElement('[data-option]'));
  while (listAnswers().length === 0) {
    await clickWhenReady('Next case');
    click(getElement('[data-option]'));
  }
}

test('the final test records an answer, and then goes on with the other lessons', async () => {
  await openSite('/course/summary/');
  await clickWhenReady('Start the test');
  await answerAnyhow();
  const total = Number(readTitle()?.replace('Test: 1 of ', ''));
  expect(listAnswers()).toMatchObject([{ mode: 'final-test', testVersion: 2 }]);
  clickButtons('Stop');
  await clickWhenReady('Continue the test');
  await expect.poll(readTitle).toBe(`Test: 1 of ${total - 1}`);
});

test('the final test asks two generated cases, which outlast a reload, and records a first attempt once', async () => {
  await openSite('/course/summary/');
  act(() => {
    for (const { slug } of essentialLessons)
      getProgressStore().addPracticeAnswer(`${slug}/q`, {
        mode: 'final-test',
        testVersion: 2,
        isCorrect: true,
      });
  });
  await clickWhenReady('Continue the test');
  await expect.poll(readMain).toContain('Find a linearizable order');
  // The first event that is asked is a receive, so its timestamp is above 1.
  await clickWhenReady('Skip', '1');
  const rules = readParts('rules');
  await reload();
  await expect.poll(() => readParts('feedback')[0]).toContain('Not quite');
  expect(readParts('rules')).toEqual(rules);
  clickButtons('2');
  expect(getProgress().practice['drill/lamport-stamps']).toMatchObject([{ isCorrect: false }]);
  await clickWhenReady('Stop');
  expect(readMain()).toContain(
    'You got 0 of 1 exercise right without help. You have 1 exercise and 2 puzzles left.',
  );
});

test('a hint still counts after Stop and a new start, but not after its question is answered', async () => {
  await openSite('/course/summary/');
  await clickWhenReady('Start the test', 'Hint', 'Stop');
  await visit('/course/summary/');
  await clickWhenReady('Start the test');
  await expect.poll(() => readParts('feedback')[0]).toContain('Hint:');
  await answerAnyhow();
  clickButtons('Stop');
  expect(readMain()).toContain('You got 0 of 1 question right without help');
  expect(listAnswers()).toMatchObject([{ hints: 1 }]);
  await expect.poll(readMain).toContain('Read “');
  expect(Object.values(getProgress().openHints)).toMatchObject([{ count: 0 }]);
});

test('the hint of an exercise in the final test counts for its next case', async () => {
  await openSite('/course/summary/');
  act(() => {
    for (const { slug } of essentialLessons)
      getProgressStore().addPracticeAnswer(`${slug}/q`, {
        mode: 'final-test',
        testVersion: 2,
        isCorrect: true,
      });
  });
  for (const buttons of [['Hint', 'Stop'], ['1']]) {
    await clickWhenReady('Continue the test');
    await expect.poll(readMain).toContain('Find a linearizable order');
    await clickWhenReady('Skip', ...buttons);
  }
  expect(getProgress().practice['drill/lamport-stamps']).toMatchObject([{ hints: 1 }]);
});
