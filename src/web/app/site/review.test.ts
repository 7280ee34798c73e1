// @vitest-environment happy-dom
import { act } from 'react';
import { expect, test } from 'vitest';
import { getProgressStore } from '#/web/progress/use-progress';
import { clickButtons, clickWhenReady, readParts } from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, readTitle, reload } from './site.fixture';

const listAnswers = () => Object.values(getProgress().practice).flat();

test('a review records a miss once, outlasts a reload, and names the section to reread', async () => {
  await openSite('/practice/');
  expect(readMain()).toContain('Nothing to review now');
  const firstAnswers = {
    retry: { answer: { kind: 'responses', responses: ['one'] }, isCorrect: false, hints: 0 },
  };
  const lessons = { neither: { isDone: true, finishedOn: '2020-01-01', firstAnswers } };
  await act(() => getProgressStore().importJson(JSON.stringify({ version: 5, lessons })));
  await clickWhenReady('Start today’s review', 'Yes', 'Next case', 'Yes', 'Next case', 'Yes');
  expect(listAnswers()).toMatchObject([{ mode: 'review', isCorrect: false }]);
  clickButtons('Next question');
  await reload();
  expect(readTitle()).toBe('Review: 2 of 3');
  clickButtons('Stop');
  expect(readTitle()).toBe('Review: 0 of 1 right');
  expect(readMain()).toContain('Only some errors prove that a call failed');
  await expect.poll(readMain).toContain('2 questions to review');
});

test('the final test records an answer, and then goes on with the other lessons', async () => {
  await openSite('/course/summary/');
  await clickWhenReady('Start the test', 'Not at all');
  const total = Number(readTitle()?.replace('Test: 1 of ', ''));
  expect(readParts('feedback')[0]).toContain('Not quite');
  expect(listAnswers()).toMatchObject([{ mode: 'final-test', isCorrect: false }]);
  clickButtons('Stop');
  await expect.poll(readMain).toContain('A retry can repeat the work');
  await clickWhenReady('Continue the test');
  await expect.poll(readTitle).toBe(`Test: 1 of ${total - 1}`);
});
