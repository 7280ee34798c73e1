// Spaced review on the Review page. `axe.spec.ts` and `offline.spec.ts` start a test.

import { button, waitForPage } from './support/actions';
import { expect, test } from './support/fixtures';

test('a review starts with the missed question, links to its section, and remembers the answer', async ({
  page,
}) => {
  const answers = { retry: [{ answer: { kind: 'predict', option: 'one' }, isCorrect: false, hints: 0 }] };
  const lessons = { neither: { isDone: true, finishedOn: '2020-01-01', answers } };
  await page.addInitScript(
    // This also runs on a reload, which must keep the new answer.
    (text) =>
      localStorage.setItem('faultline.progress.5', localStorage.getItem('faultline.progress.5') ?? text),
    JSON.stringify({ version: 5, lessons }),
  );
  for (const path of ['', 'course/']) {
    await page.goto(path);
    await waitForPage(page);
    await expect(page.getByText('4 questions to review')).toBeVisible();
  }
  await page.getByRole('link', { name: 'Review', exact: true }).last().click();
  await button(page, 'Start today’s review').click();
  await expect(page.getByRole('heading', { name: /^Question 1 of 4/ })).toBeFocused();
  await expect(page.getByRole('article')).toContainText('A browser asks a payment service');
  await page.getByRole('radio', { name: 'Once' }).check();
  await button(page, 'Certain').click();
  await expect(page.getByRole('heading', { name: 'Not quite.' })).toBeFocused();
  await button(page, 'Stop here').click();

  await page.reload();
  await expect(page.getByRole('heading', { name: '0 of 1 right' })).toBeVisible();
  await page.getByRole('link', { name: 'A retry can charge the card twice' }).click();
  await expect(page.getByRole('heading', { name: 'A retry can charge the card twice' })).toBeInViewport();
  await page.goBack();
  await button(page, 'Back to Review').click();
  await button(page, 'Start today’s review').click();
  await expect(page.getByRole('heading', { name: /^Question 1 of 3/ })).toBeVisible();
});
