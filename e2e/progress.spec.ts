// Loading saved progress that is damaged or out of date, and starting a lesson again.

import { readFile } from 'node:fs/promises';
import { button, openLesson, waitForPage } from './support/actions';
import { expect, test } from './support/fixtures';

const createSetStep = (i: number) => ({
  index: 5 + i,
  at: 10,
  command: { verb: 'set', param: 'queueCapacity', value: i },
});
const oversizedRun = { savedAtMs: 1, steps: Array.from({ length: 700 }, (_, i) => createSetStep(i)) };

test('keeps the valid parts of progress that has an oversized run and an invalid field', {
  tag: '@slow',
}, async ({ page }) => {
  const lessons = { neither: { isDone: true }, cap: { isDone: true, finishedOn: 4 } };
  await page.addInitScript(
    (text) => localStorage.setItem('faultline.progress.11', text),
    JSON.stringify({ version: 5, lessons, runs: { neither: [oversizedRun] } }),
  );
  await page.goto('');
  await waitForPage(page);
  const warning = page.getByText('Part of your progress could not be read.').first();
  await expect(warning).toBeVisible();
  const exported = page.waitForEvent('download');
  await button(page, 'Save as a file').click();
  const saved = JSON.parse(await readFile(await (await exported).path(), 'utf8'));
  expect(saved.lessons).toMatchObject({ neither: { isDone: true }, cap: { isDone: true, finishedOn: null } });
  expect(saved.runs.neither[0].steps).toHaveLength(500);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download the unreadable part' }).first().click();
  expect((await download).suggestedFilename()).toBe('faultline-unreadable.json');
});

test('names the unknown scenarios of saved runs, and keeps the runs', async ({ page }) => {
  const runs = { 'no-such-scenario': [{ savedAtMs: 1, steps: [createSetStep(0)] }] };
  await page.addInitScript(
    (text) => localStorage.setItem('faultline.progress.11', text),
    JSON.stringify({ version: 5, runs }),
  );
  await page.goto('lab/#scenario=neither');
  await expect(page.getByText('this version of Faultline doesn’t have: “no-such-scenario”')).toBeVisible();
  const saved = await page.evaluate(() => JSON.parse(localStorage.getItem('faultline.progress.11') ?? '{}'));
  expect(saved.runs).toEqual(runs);
});

test('starts a quiz and then its lesson again, and keeps the first answer', async ({ page }) => {
  const attempt = { answer: { kind: 'responses', responses: ['zero'] }, isCorrect: false, hints: 0 };
  const lessons = {
    neither: {
      isDone: true,
      questions: { 'slow-request': { responses: ['zero', 'three'], hints: 0, isFinished: true } },
      firstAnswers: { 'slow-request': attempt },
    },
    cap: { isDone: true },
  };
  await page.addInitScript(
    (text) => localStorage.setItem('faultline.progress.11', text),
    JSON.stringify({ version: 5, lessons }),
  );
  await page.goto('learn/neither/');
  await waitForPage(page);
  const steps = page.getByRole('navigation', { name: 'Questions', exact: true });
  await button(steps, 'Result').click();
  await button(page, 'Restart the questions').click();
  await button(page, 'Clear my answers').click();
  await button(steps, 'Result').click();
  await expect(page.getByText('You have finished this lesson.')).toBeVisible();

  await button(page, 'Start this lesson again').click();
  await button(page, 'Start again').click();
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await expect(page.getByText('You have finished this lesson.')).toBeVisible();
  const saved = await page.evaluate(() => JSON.parse(localStorage.getItem('faultline.progress.11') ?? '{}'));
  expect(saved.lessons).toMatchObject({
    neither: { isDone: true, isIntroTouched: false, firstAnswers: { 'slow-request': attempt } },
    cap: { isDone: true },
  });
});

test('the tour warns in sight if storage is blocked, until that is dismissed', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('Access is denied.', 'SecurityError');
      },
    }),
  );
  await page.goto('tour/');
  const warning = page
    .locator('main [data-notice]')
    .filter({ hasText: 'does not let Faultline keep anything' });
  await expect(warning).toBeInViewport({ ratio: 1 });
  await warning.getByRole('button', { name: 'Dismiss' }).click();
  await page.getByRole('link', { name: 'Skip' }).click();
  await expect(page).toHaveURL(/tour\/map\/$/);
  await expect(warning).toHaveCount(0);
});

test('a save that fails in the quiz warns there, once', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openLesson(page, 'neither');
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('Full.', 'QuotaExceededError');
    };
  });
  await button(page, /^Question 1: /).click();
  await page.locator('[data-option=zero]').click();
  const warning = page.getByText('This browser can’t save your progress.');
  await expect(warning).toBeInViewport({ ratio: 1 });
  await button(page, 'Dismiss').click();
  await button(page, 'Try a similar case').click();
  await page.locator('[data-option=three]').click();
  await expect(button(page, /^Question 1: .*Missed$/)).toBeVisible();
  await expect(warning).toHaveCount(0);
});
