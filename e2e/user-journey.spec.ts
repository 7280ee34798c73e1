// A learner's whole journeys, by pointer and by keyboard. `webkit.spec.ts` repeats the one through CAP.

import { waitForPage, waitForShell, watchClipboard } from './support/actions';
import { finishCapLesson } from './support/cap-journey';
import { expect, test } from './support/fixtures';
import { keyboardDriver, pointerDriver } from './support/input-driver';
import { completeLesson, copyRunLink, expectLinkOpens, expectProgressRestored } from './support/user-journey';

test('a learner finishes the lesson on CAP', { tag: ['@slow', '@firefox'] }, ({ page, baseURL }) =>
  finishCapLesson(page, baseURL as string),
);

test('a new user completes the first lesson by pointer, returns and shares a run', {
  tag: ['@slow', '@firefox'],
}, async ({ page, browser, monitor, baseURL }) => {
  const input = pointerDriver(page);
  const readClipboard = await watchClipboard(page);
  await page.goto('');
  await waitForShell(page);
  await completeLesson(page, input);
  await expectProgressRestored(page);
  const { link, snapshot } = await copyRunLink(page, input, readClipboard);

  const recipientContext = await browser.newContext({ ...(baseURL ? { baseURL } : {}) });
  monitor.add(recipientContext);
  const recipientPage = await recipientContext.newPage();
  await expectLinkOpens(recipientPage, link, snapshot);
  // Opening a shared run does not count as progress.
  await recipientPage.goto('learn/neither/');
  await waitForPage(recipientPage);
  await expect(recipientPage.getByText('finish its puzzles and its quiz')).toBeAttached();
});

test('a new user completes the first lesson by keyboard, returns and copies a link', {
  tag: '@firefox',
}, async ({ page }) => {
  const input = keyboardDriver(page);
  const readClipboard = await watchClipboard(page);
  await page.goto('');
  await waitForShell(page);
  await completeLesson(page, input);
  await expectProgressRestored(page);
  const { link, snapshot } = await copyRunLink(page, input, readClipboard);
  await expectLinkOpens(page, link, snapshot);
});
