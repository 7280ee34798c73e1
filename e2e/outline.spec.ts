// A lesson's page as a whole: its left edge, its outline, and the air under its puzzles.

import { button, getByPart, openLesson } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { puzzleSlider } from './support/frame';
import { openFolds } from './support/lesson-puzzles';
import { listArticlePuzzleIds, sampleLessonVariants } from './support/lesson-slugs';
import { goToSection, outline } from './support/outline';
import { getBox } from './support/stage';

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 650 };
const DESKTOP = { width: 1440, height: 900 };
const LARGE = { width: 1920, height: 1080 };

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Waits until the page has stood still for some frames. */
const settle = (page: Page) =>
  page.evaluate(async () => {
    for (let stillFrames = 0, last = -1; stillFrames < 6; last = scrollY) {
      await new Promise(requestAnimationFrame);
      stillFrames = scrollY === last ? stillFrames + 1 : 0;
    }
  });

for (const [slug, viewport] of sampleLessonVariants([PHONE, LAPTOP, DESKTOP], 9))
  test(`lesson ${slug}: the outline leads to each whole frame, and figures have one width (${viewport.width} px)`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await openLesson(page, slug);
    const header = await getBox(page.getByRole('banner'));
    const ids = await outline(page)
      .locator('[data-status=open] > a')
      .evaluateAll((links) => links.map((link) => link.getAttribute('href')?.slice(1) ?? ''));
    // A question is as high as its text needs.
    for (const id of ids.slice(0, -1)) {
      await goToSection(page, id);
      const frame = page.locator('main :target');
      await getByPart(frame, 'panel').or(getByPart(frame, 'playground')).waitFor();
      const { y, height } = await getBox(frame);
      expect(y, id).toBeGreaterThanOrEqual(header.height);
      // Free play has its further controls below the window. `playground.spec.ts` checks what is in sight.
      if (id !== 'sandbox') expect(y + height, id).toBeLessThanOrEqual(viewport.height);
      await expect(outline(page).locator('[aria-current]')).toHaveAttribute('href', `#${id}`);
      expect(await getBox(page.getByRole('banner'))).toEqual(header);
    }
    // The playground also takes the outline's room.
    const boxes = await Promise.all(
      (await page.locator('[data-wide]:not(#sandbox):visible').all()).map(getBox),
    );
    expect(new Set(boxes.map(({ x, width }) => `${Math.round(x)} ${Math.round(width)}`)).size).toBe(1);
    // On a phone, figures reach further out than the text.
    if (viewport !== PHONE) expect((await getBox(page.locator('#what-to-remember'))).x).toBe(boxes[0]?.x);
  });

for (const [slug, viewport] of sampleLessonVariants([PHONE, LAPTOP, DESKTOP, LARGE], 8))
  test(`lesson ${slug}: no answer is on the screen with its whole puzzle (${viewport.width} px)`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await openLesson(page, slug);
    await openFolds(page);
    const header = await getBox(page.getByRole('banner'));
    for (const id of listArticlePuzzleIds(slug)) {
      const puzzle = await getBox(page.locator(`#puzzle-${id}`));
      const answer = await getBox(page.locator(`#explanation-${id}`));
      expect(answer.y - puzzle.y, id).toBeGreaterThanOrEqual(viewport.height - header.height);
    }
  });

test('“Read why” leads from a win to its explanation, and the outline has its tick', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openLesson(page, 'neither');
  const opening = getByPart(page, 'opening');
  await puzzleSlider(opening).press('End');
  await button(opening, 'Read why').click();
  const explanation = page.locator('#explanation-pay-in-silence');
  await expect(explanation).toBeFocused();
  expect((await getBox(explanation)).y).toBeGreaterThan((await getBox(page.getByRole('banner'))).height);
  await expect(explanation.getByRole('heading').first()).toBeInViewport({ ratio: 1 });
  await expect(outline(page).locator('a').first()).toHaveText(/, done$/);
});

test('the quiz hides the outline’s conclusions, and moves none of its links', async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await openLesson(page, 'neither');
  await puzzleSlider(getByPart(page, 'opening')).press('End');
  await goToSection(page, 'puzzle-pay-twice');
  const conclusion = getByPart(outline(page), 'conclusion');
  await expect(conclusion).toBeVisible();
  const lastLink = outline(page).getByRole('link').last();
  const before = await getBox(lastLink);
  await goToSection(page, 'the-quiz');
  await expect(conclusion).toBeHidden();
  expect(await getBox(lastLink)).toEqual(before);

  await page.setViewportSize(PHONE);
  await goToSection(page, 'the-quiz');
  await button(page, 'Show the outline').click();
  await expect(lastLink).toBeVisible();
  await expect(conclusion).toBeHidden();
});

test('the outline’s button is a 44 px target, and covers no control of the header', async ({ page, axe }) => {
  await openLesson(page, 'neither');
  for (const width of [320, 390, 560, 700, 1100]) {
    await page.setViewportSize({ width, height: 650 });
    const controls = page.locator(':is([data-part=site-header], [data-part=outline]) :is(a, button)');
    const boxes = await Promise.all((await controls.filter({ visible: true }).all()).map(getBox));
    let right = 0;
    for (const box of boxes.toSorted((a, b) => a.x - b.x)) {
      expect(Math.min(box.width, box.height), `at ${width} px`).toBeGreaterThanOrEqual(44);
      expect(Math.ceil(box.x), `at ${width} px`).toBeGreaterThanOrEqual(Math.floor(right));
      right = box.x + box.width;
    }
  }
  await page.setViewportSize(LAPTOP);
  await axe('the outline beside the text', '[data-part=outline]');
  await page.setViewportSize(PHONE);
  await button(page, 'Show the outline').click();
  for (const link of await outline(page).getByRole('link').all())
    expect((await getBox(link)).height).toBeGreaterThanOrEqual(44);
  await axe('the outline as a list', '[data-part=outline]');
  await page.keyboard.press('Escape');
  await expect(button(page, 'Show the outline')).toBeFocused();
});

test('the outline stays in sight, takes the focus and folds without moving the page', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openLesson(page, 'neither');
  await goToSection(page, 'puzzle-pay-twice');
  await settle(page);
  const before = await getBox(page.locator('#puzzle-pay-twice'));
  await expect(outline(page)).toBeInViewport({ ratio: 0.99 });
  for (const link of await page.locator(':is([data-part=site-header], [data-part=outline]) a:visible').all())
    await link.focus();
  await outline(page).getByRole('button', { expanded: true }).press('Enter');
  await expect(outline(page).getByRole('link')).toHaveCount(0);
  expect(await getBox(page.locator('#puzzle-pay-twice'))).toEqual(before);
});

test('the header scrolls away in a low window, and isn’t printed', async ({ page }) => {
  await page.setViewportSize({ width: 683, height: 325 });
  await openLesson(page, 'neither');
  await goToSection(page, 'puzzle-pay-twice');
  await expect(outline(page)).not.toBeInViewport();
  await page.emulateMedia({ media: 'print' });
  await expect(outline(page)).toBeHidden();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: PHONE });

  test('the outline’s links work', async ({ page }) => {
    await page.goto('learn/neither/');
    await goToSection(page, 'the-quiz');
    await expect(page.locator('#the-quiz')).toBeInViewport();
  });
});
