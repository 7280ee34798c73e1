// A lesson's quiz: loading, order, saved plays and printing.

import type { Route } from '@playwright/test';
import { button, getByPart, openLesson, waitForPage } from './support/actions';
import { expect, test } from './support/fixtures';
import { pointerDriver } from './support/input-driver';
import { revealPuzzle, solveFirstLessonPuzzles } from './support/lesson-puzzles';
import { listArticlePuzzleIds } from './support/lesson-slugs';
import { goToSection } from './support/outline';
import { answerCorrectly, answerIncorrectly, completeQuiz, goToNextStep, quizPanel } from './support/quiz';
import { loadQuiz } from './support/responses';
import { getBox } from './support/stage';

for (const size of [
  { width: 390, height: 664 },
  { width: 1366, height: 650 },
]) {
  test(`the quiz loads on demand, and keeps each question in view (${size.width} wide)`, async ({ page }) => {
    await page.setViewportSize(size);
    await openLesson(page, 'neither');
    await expect(getByPart(page, 'quiz').locator('[data-part=panel]')).toHaveCount(0);
    await goToSection(page, 'the-quiz');
    await expect(quizPanel(page).locator('[data-option]').last()).toBeInViewport({ ratio: 0.99 });
    await answerIncorrectly(page, pointerDriver(page));
    await answerCorrectly(page, pointerDriver(page));
    await goToNextStep(page, pointerDriver(page));
    await expect(page.getByRole('region', { name: /^Question 2 of \d: / })).toBeFocused();
    await expect(quizPanel(page).locator('[data-option]').last()).toBeInViewport({ ratio: 0.99 });
    // The sticky header could cover it within the viewport.
    const [header, skip] = [
      await getBox(page.getByRole('banner')),
      await getBox(button(page, 'Skip this question')),
    ];
    expect(skip.y).toBeGreaterThanOrEqual(header.y + header.height - 1);
  });
}

test('a reload shows the result and Next together, and Next stays still', {
  tag: ['@slow', '@firefox'],
}, async ({ page }) => {
  await openLesson(page, 'neither');
  await completeQuiz(page, pointerDriver(page));
  const next = page.locator('a[rel=next]');
  const measureGap = async () => Math.round((await getBox(next)).y - (await getBox(quizPanel(page))).y);
  for (const size of [
    { width: 390, height: 664 },
    { width: 1366, height: 650 },
    { width: 1440, height: 900 },
  ]) {
    await page.setViewportSize(size);
    for (const [part, block] of [
      [getByPart(page, 'quiz'), 'start'],
      [next, 'center'],
    ] as const) {
      await part.evaluate((element, block) => element.scrollIntoView({ block }), block);
      const gap = await measureGap();
      await page.reload();
      await quizPanel(page).waitFor();
      await expect.poll(measureGap).toBe(gap);
      await expect(next).toBeInViewport();
      await expect(quizPanel(page)).toBeInViewport();
    }
  }

  const download = new Promise<Route>((resolve) => page.route('**/QuizResult-*.js', resolve));
  const gap = await measureGap();
  await page.reload({ waitUntil: 'commit' });
  await page.getByText('To complete this lesson, finish its puzzles at any time.').waitFor();
  await waitForPage(page);
  await next.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  const { y } = await getBox(next);
  await (await download).continue();
  await expect.poll(measureGap).toBe(gap);
  expect((await getBox(next)).y).toBeCloseTo(y, -1);
});

test('wins survive a reload', async ({ page }) => {
  await openLesson(page, 'neither');
  await solveFirstLessonPuzzles(page, pointerDriver(page));
  await page.reload();
  await waitForPage(page);
  for (const id of listArticlePuzzleIds('neither'))
    await expect(await revealPuzzle(page, id)).toHaveAttribute('data-tone', 'success');
});

test('a miss survives a reload, and its dot leads to its retry', async ({ page }) => {
  await openLesson(page, 'neither');
  await answerIncorrectly(page, pointerDriver(page));
  await page.reload();
  await waitForPage(page);
  await button(page, /^Question 1: /).click();
  await quizPanel(page).locator('[data-option=three]').click();
  await expect(button(page, /^Question 1: .*Right on a later try$/)).toBeVisible();
});

test('the fix shows without the quiz, and prints with the questions and the takeaways', async ({ page }) => {
  await openLesson(page, 'neither');
  const code = getByPart(page, 'recap').locator('pre:visible');
  await expect(code).toHaveCount(2);
  await page.emulateMedia({ media: 'print' });
  await expect(code).toHaveCount(2);
  await expect(getByPart(page, 'printed-questions').getByRole('heading')).toHaveCount(
    (await loadQuiz('neither')).length,
  );
  await expect(getByPart(page, 'recap').getByRole('listitem')).toHaveCount(3);
});

test('a link to the takeaways opens the recap', async ({ page }) => {
  await page.goto('learn/neither/#what-to-remember');
  await expect(page.getByRole('heading', { name: 'What to remember' })).toBeInViewport();
});

test('a learner keeps the same seed for shuffling across reloads', async ({ page }) => {
  await page.goto('course/');
  await waitForPage(page);
  const seed = await page.locator('html').getAttribute('data-shuffle-seed');
  expect(seed).toMatch(/^\w+$/);
  await page.reload();
  await waitForPage(page);
  await expect(page.locator('html')).toHaveAttribute('data-shuffle-seed', seed ?? '');
});
