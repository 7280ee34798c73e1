// Puzzles in a lesson's article: the first screen, their boxes, their explanations, and finishing the lesson.

import { button, getByPart, routeFrameScripts, waitForPage, waitForShell } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { puzzleSlider } from './support/frame';
import { openFolds } from './support/lesson-puzzles';
import { lessonSlugs, listArticlePuzzleIds, sampleLessonVariants } from './support/lesson-slugs';
import { goToSection } from './support/outline';

const PHONE = { width: 390, height: 664 };
const VIEWPORTS = [PHONE, { width: 1366, height: 650 }, { width: 1440, height: 900 }];
const PATH = 'learn/neither/';
const OPENING = 'pay-in-silence';

const box = (page: Page, id = OPENING) => page.locator(`#puzzle-${id}`);
const frame = (page: Page, id = OPENING) => box(page, id).locator('[data-part=panel]');
const explanation = (page: Page, id = OPENING) => page.locator(`#explanation-${id}`);

async function open(page: Page, hash = ''): Promise<void> {
  await page.goto(PATH + hash);
  await waitForPage(page);
}

/** Returns the top and the height of each puzzle's box. Under the quiz, which fits its question, tops count from its end. */
const measureBoxes = (page: Page) =>
  getByPart(page, 'article-puzzle').evaluateAll((boxes) => {
    const quizEnd = document.getElementById('the-quiz')?.getBoundingClientRect().bottom ?? Infinity;
    return boxes.map((element) => {
      const { top } = element.getBoundingClientRect();
      return [Math.round(top > quizEnd ? top - quizEnd : top + scrollY), element.clientHeight];
    });
  });

test.use({ viewport: PHONE, contextOptions: { reducedMotion: 'reduce' } });

for (const [slug, viewport] of sampleLessonVariants(VIEWPORTS, 9))
  test(`lesson ${slug}: its opening’s stage and tools fit, and no puzzle moves the page (${viewport.width} px)`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    let releaseScripts = () => {};
    const released = new Promise<void>((resolve) => {
      releaseScripts = resolve;
    });
    await routeFrameScripts(page, `learn/${slug}/`, (route) => released.then(() => route.continue()));
    await page.goto(`learn/${slug}/`);
    await waitForShell(page);
    await page.evaluate(() => document.fonts.ready);
    const opening = getByPart(page, 'opening');
    for (const part of [page.locator('h1'), page.locator('#the-first-puzzle'), opening.getByRole('img')])
      await expect(part).toBeInViewport({ ratio: 1 });
    await openFolds(page);
    const before = await measureBoxes(page);

    releaseScripts();
    const ids = listArticlePuzzleIds(slug);
    await frame(page, ids[0]).waitFor();
    if (viewport.width > PHONE.width) await expect(frame(page, ids[0])).toBeInViewport({ ratio: 1 });
    await expect(frame(page, ids.at(-1))).toHaveCount(0);
    for (const id of ids) {
      await box(page, id).scrollIntoViewIfNeeded();
      await frame(page, id).waitFor();
    }
    await expect(page.getByText('Loading the cards…')).toHaveCount(0);
    expect(await measureBoxes(page)).toEqual(before);
  });

// Never a sample, because one more word in any set-up can add a line. The toolbar may be below the first screen.
test('every lesson’s opening has all its controls on a phone’s first screen', async ({ page }) => {
  const tooLow: string[] = [];
  for (const slug of lessonSlugs) {
    await page.goto(`learn/${slug}/`);
    const controls = getByPart(getByPart(page, 'opening'), 'controls').locator('button, input');
    await controls.first().waitFor({ state: 'attached' });
    await page.evaluate(() => document.fonts.ready);
    const bottom = await controls.evaluateAll((all) =>
      Math.max(...all.map((control) => control.getBoundingClientRect().bottom)),
    );
    if (bottom > PHONE.height) tooLow.push(`${slug}: ${Math.ceil(bottom - PHONE.height)} px`);
  }
  expect(tooLow, 'Shorten the set-up in <Opening> to three lines').toEqual([]);
});

test('Shift+Tab leads from the quiz to the opening, and never drops the focus', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page);
  await button(page, /^Question 1: /).focus();
  while ((await getByPart(page, 'opening').locator(':focus').count()) === 0) {
    await page.keyboard.press('Shift+Tab');
    await expect(page.locator('main :focus')).toBeVisible();
  }
});

test('a win removes the still below the window, and a later visit has it', async ({ page }) => {
  await open(page);
  const still = getByPart(page, 'still').first();
  await puzzleSlider(frame(page)).press('End');
  await expect(still).toBeHidden();
  await page.reload();
  await expect(frame(page)).toBeVisible();
  await expect(still).toBeVisible();
});

test('the header leads to the statement', async ({ page }) => {
  await open(page);
  await page.getByRole('link', { name: 'Definition: Unknown outcome' }).click();
  await expect(page.getByRole('region', { name: 'Definition Unknown outcome' })).toBeInViewport();
});

test('the Tab key skips no puzzle', async ({ page }) => {
  await open(page);
  await explanation(page, 'exactly-once').evaluate((element) => element.focus({ preventScroll: true }));
  await page.keyboard.press('Shift+Tab');
  await expect(box(page, 'exactly-once')).toBeFocused();
  await expect(frame(page, 'exactly-once')).toBeVisible();
});

test('says that the puzzles didn’t load, and shows the whole text', async ({ page, monitor }) => {
  monitor.allow(/puzzles\.|ERR_FAILED/, 'The test blocks the puzzles.');
  await page.route(/lesson\.neither\.puzzles\./, (route) => route.abort());
  await page.goto(PATH);
  await expect(page.locator('#load-failure')).toBeVisible();
  await button(page, 'Dismiss').click();
  await expect(explanation(page)).toBeVisible();
});

test('Show me counts towards finishing', async ({ page }) => {
  await open(page);
  const end = getByPart(page, 'lesson-end');
  for (const id of listArticlePuzzleIds('neither')) {
    await goToSection(page, `puzzle-${id}`);
    await expect(box(page, id)).toBeFocused();
    await button(frame(page, id), 'Show me').click();
  }
  await expect(end).toContainText('finish its quiz at any time');

  await open(page);
  await expect(end).toContainText('finish its quiz at any time');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('has the goals, the explanations and their stills', async ({ page }) => {
    await page.goto(PATH);
    await expect(box(page)).toContainText('although she has paid');
    await expect(explanation(page).getByRole('img', { name: /\$10 charged/ })).toBeVisible();
  });
});
