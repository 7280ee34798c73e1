// The interactive question kinds, tested on the gallery's samples.

import { waitForPage } from './support/actions';
import { startDevServer, waitForFirstBundle } from './support/dev-server';
import { test as base, expect } from './support/fixtures';
import { question } from './support/quiz';
import { selectTheme, themes } from './support/themes';

// The gallery is not published, so these tests share a development server.
const test = base.extend<object, { devServerUrl: string }>({
  devServerUrl: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
    async ({}, use) => {
      const server = await startDevServer();
      await use(server.url);
      await server.stop();
    },
    { scope: 'worker', timeout: 120_000 },
  ],
  baseURL: async ({ devServerUrl }, use) => use(devServerUrl),
});

test.beforeEach(({ request }) => waitForFirstBundle(request));

test('question figures do not narrow the rest of the gallery', async ({ page }) => {
  await page.goto('gallery/');
  await waitForPage(page);
  const [text, main] = [page.locator('main .subtitle'), page.locator('main')];
  const [mainWidth, textWidth] = [
    (await main.boundingBox())?.width ?? 0,
    (await text.boundingBox())?.width ?? 0,
  ];
  expect(textWidth).toBeGreaterThan(0.9 * mainWidth);
});

test('linearization points can be placed by keyboard alone', async ({ page }) => {
  await page.goto('gallery/');
  await waitForPage(page);
  const questionCard = question(page, 'points');
  await questionCard.getByRole('checkbox', { name: 'It never took effect' }).focus();
  await page.keyboard.press('Space');
  // Order the write of 2 before its read, and the write of 1 just before the final read.
  await questionCard.getByRole('slider', { name: '2, write 2 by B' }).focus();
  await page.keyboard.press('Home');
  await questionCard.getByRole('button', { name: 'After the point behind it: 1, write 1 by A' }).focus();
  await page.keyboard.press('Enter');
  await expect(questionCard.getByRole('checkbox', { name: 'It never took effect' })).toBeChecked();
  await expect(questionCard.getByRole('slider', { name: '1, write 1 by A' })).toHaveAttribute(
    'aria-valuetext',
    '4 of 4, after 4, read → 1 by C',
  );
  await questionCard.getByRole('button', { name: 'Before the point ahead of it: 1, write 1 by A' }).focus();
  await page.keyboard.press('Enter');
  await questionCard.getByRole('button', { name: 'Certain' }).focus();
  await page.keyboard.press('Enter');
  await expect(questionCard).toHaveAttribute('data-state', 'right');
  await expect(page.locator(':focus')).toHaveText('Right.');
});

test('tuning and clock questions can be answered by keyboard', async ({ page }) => {
  await page.goto('gallery/');
  await waitForPage(page);
  const tuneQuestion = question(page, 'tuned');
  await tuneQuestion.getByRole('combobox').focus();
  await page.keyboard.press('ArrowUp');
  await expect(tuneQuestion.getByRole('combobox')).toHaveValue('majority');
  const latency = tuneQuestion.getByRole('slider');
  await latency.focus();
  await page.keyboard.press('Home');
  await tuneQuestion.getByRole('button', { name: /^Run it/ }).focus();
  await page.keyboard.press('Enter');
  await expect(tuneQuestion).toHaveAttribute('data-state', 'right');
  await expect(page.locator(':focus')).toHaveText('Right.');
  const clockQuestion = question(page, 'filled');
  await clockQuestion.getByRole('textbox', { name: 'time of a2' }).focus();
  for (const [i, text] of ['11', '1', '11', '2', '15', '0'].entries()) {
    if (i > 0) await page.keyboard.press('Tab');
    await page.keyboard.type(text);
  }
  await clockQuestion.getByRole('button', { name: 'Certain' }).focus();
  await page.keyboard.press('Enter');
  await expect(clockQuestion).toHaveAttribute('data-state', 'right');
});

test('a dragged linearization point is clamped to its operation', { tag: '@firefox' }, async ({ page }) => {
  await page.goto('gallery/');
  await waitForPage(page);
  const questionCard = question(page, 'points');
  await questionCard.scrollIntoViewIfNeeded();
  const bar = questionCard.locator('[data-operation="2"] rect').last();
  const box = await bar.boundingBox();
  if (!box) throw new Error('The bar is not drawn.');
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width + 200, box.y + box.height / 2, { steps: 4 });
  await page.mouse.up();
  const slider = questionCard.getByRole('slider', { name: '2, write 2 by B' });
  await expect(slider).toHaveValue((await slider.getAttribute('max')) ?? '');
});

for (const theme of themes) {
  test(`questions have no axe violations (${theme.toLowerCase()})`, async ({ page, axe }) => {
    await page.goto('gallery/');
    await waitForPage(page);
    await selectTheme(page, theme);
    const confidenceQuestionIds = ['strongest', 'points', 'nowhere', 'partition', 'filled'];
    const allQuestionIds = [...confidenceQuestionIds, 'tuned'];
    for (const id of allQuestionIds) await question(page, id).scrollIntoViewIfNeeded();
    // One scan for all questions, because each scan reads the whole page.
    await axe(`questions, ${theme}`, '[data-question]');
    await question(page, 'strongest').getByLabel('Linearizable').check();
    await question(page, 'points').getByLabel('There is no such placement').check();
    await question(page, 'nowhere').getByLabel('There is no such placement').check();
    await question(page, 'partition').getByRole('radio', { name: 'Side 2' }).first().check({ force: true });
    const cells = question(page, 'filled').getByRole('textbox');
    for (const cell of await cells.all()) await cell.pressSequentially('4');
    for (const id of confidenceQuestionIds) {
      await question(page, id).getByRole('button', { name: 'Certain' }).click();
      await expect(question(page, id)).toHaveAttribute('data-state', id === 'nowhere' ? 'right' : 'wrong');
    }
    const tuneQuestion = question(page, 'tuned');
    await tuneQuestion.getByRole('button', { name: /^Run it/ }).click();
    await expect(tuneQuestion.getByText('Not met: Bob reads 1.')).toBeVisible();
    await axe(`all but the tuning question answered, ${theme}`, '[data-question]');
    await tuneQuestion.getByRole('button', { name: 'Show a solution' }).click();
    await expect(tuneQuestion).toHaveAttribute('data-state', 'wrong');
    await axe(`tuning solution revealed, ${theme}`, '[data-question=tuned]');
  });
}
