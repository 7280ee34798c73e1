// Course navigation: the outline and search in the header, and Previous and Next at the end of a lesson.

import { button, openLesson, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { puzzleSlider } from './support/frame';
import { startIsolatedSite } from './support/isolated-site';
import { openArticle } from './support/lesson-puzzles';
import { essentialSlugs, lessonSlugs } from './support/lesson-slugs';
import { selectTheme, themes } from './support/themes';

const navLink = (page: Page, name: string) => page.getByRole('link', { name: new RegExp(`^${name}:`) });
const outline = (page: Page) => page.getByRole('dialog', { name: 'Lessons' });
const lessonLinks = (page: Page) => outline(page).getByRole('listitem').getByRole('link');
const searchField = (page: Page) => outline(page).getByRole('searchbox');

test('the topic is the heading, and Previous and Next lead to the adjacent lessons', async ({ page }) => {
  const number = lessonSlugs.indexOf('cap') + 1;
  const heading = page.getByRole('heading', { level: 1, name: 'The CAP theorem' });
  await openLesson(page, 'cap');
  await expect(page).toHaveTitle('The CAP theorem · Faultline');
  await expect(page.locator('main header')).toContainText('One account, two cash machines');
  await expect(heading).toBeVisible();
  await expect(navLink(page, 'Lessons')).toContainText(
    `Replication and CAP Lesson ${number} of ${lessonSlugs.length}`,
  );

  const [first = '', second = ''] = lessonSlugs;
  await openLesson(page, first);
  await navLink(page, 'Next').click();
  await expect(page).toHaveURL(new RegExp(`learn/${second}/$`));
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await navLink(page, 'Previous').click();
  await expect(page).toHaveURL(new RegExp(`learn/${first}/$`));
  await expect(navLink(page, 'Previous')).toHaveCount(0);
});

test('Next follows the chosen path', async ({ page }) => {
  await openLesson(page, 'latency-is-zero');
  await navLink(page, 'Next').click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/bandwidth/i);
  await button(page, `Switch to the ${essentialSlugs.length} essential lessons`).click();
  await navLink(page, 'Next').click();
  await expect(page).toHaveURL(/learn\/failover\/$/);
  await navLink(page, 'Next').filter({ hasText: 'CAP' }).click();
  await navLink(page, 'Next').filter({ hasText: 'Linearizability' }).click();
  await expect(page).toHaveURL(/learn\/linearizability\/$/);
});

test('the essential lessons end with what the learner has done, and what to do next', async ({
  page,
  axe,
}) => {
  await page.addInitScript(() =>
    localStorage.setItem(
      'faultline.progress.11',
      JSON.stringify({ version: 5, lessons: { neither: { isDone: true } } }),
    ),
  );
  await openLesson(page, String(essentialSlugs.at(-1)));
  await expect(
    page.getByText(`You have finished 1 of the ${essentialSlugs.length} essential lessons.`),
  ).toBeVisible();
  await page.locator('[data-part=lesson-end]').getByRole('link', { name: 'Take the final test' }).click();
  const getLinks = (name: string) => page.getByRole('region', { name }).getByRole('link');
  await expect(getLinks('Not finished yet')).toHaveCount(essentialSlugs.length - 1);
  await expect(getLinks('What to do next')).toHaveText(['Your system', 'Practice', 'Playground']);
  await axe('the summary');
});

test('the outline shows progress and the current lesson, and Escape closes it', async ({ page, axe }) => {
  await page.addInitScript(() =>
    localStorage.setItem(
      'faultline.progress.11',
      JSON.stringify({ version: 5, lessons: { neither: { isDone: true } } }),
    ),
  );
  await openLesson(page, 'cap');
  for (const theme of themes) {
    await selectTheme(page, theme);
    await navLink(page, 'Lessons').press('Enter');
    await expect(lessonLinks(page)).toHaveCount(lessonSlugs.length);
    await expect(outline(page)).toContainText(`1 of ${lessonSlugs.length} done`);
    await expect(lessonLinks(page).nth(lessonSlugs.indexOf('neither'))).toHaveAccessibleName(
      /Unknown outcomes.* done$/,
    );
    await expect(outline(page).locator('[aria-current=page]')).toContainText('The CAP theorem');
    await axe(`the outline, ${theme}`);
    await page.keyboard.press('Escape');
    await expect(outline(page)).toBeHidden();
    await expect(navLink(page, 'Lessons')).toBeFocused();
  }
});

test('slash opens the search, and a symptom finds its lesson', { tag: '@slow' }, async ({ page, axe }) => {
  await openLesson(page, 'neither');
  await page.keyboard.press('/');
  await page.keyboard.type('xylophone');
  await expect(searchField(page)).toHaveValue('xylophone');
  await expect(outline(page).locator('[data-part=status]')).toContainText('Nothing in the course matches.');
  await searchField(page).fill('thundering herd');
  await expect(lessonLinks(page).first()).toHaveText(/Retries.*Thundering herd/);
  await expect(lessonLinks(page).last()).toHaveText(/^thundering herd.*Many clients/);
  await axe('search results');
  await page.keyboard.press('ArrowDown');
  await expect(lessonLinks(page).first()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1, name: 'Retries' })).toBeFocused();

  await button(page, 'Search').click();
  await expect(outline(page)).toBeVisible();
  await page.goBack();
  await expect(outline(page)).toBeHidden();
});

test('a word from the text leads to its passage', async ({ page }) => {
  await openLesson(page, 'neither');
  await page.keyboard.press('/');
  await searchField(page).fill('max_slot_wal_keep_size');
  await expect(lessonLinks(page).first()).toContainText('In production PostgreSQL: max_slot_wal_keep_size');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/learn\/outbox\/#in-production$/);
  await expect(page.getByRole('link', { name: 'max_slot_wal_keep_size' })).toBeInViewport();
  expect(await page.evaluate(() => CSS.highlights.get('search')?.size)).toBeGreaterThan(0);
});

test('slash works on a Cyrillic layout, but not while typing', async ({ page }) => {
  const frame = await openArticle(page, 'neither');
  await puzzleSlider(frame).dispatchEvent('keydown', { key: '.', code: 'Slash' });
  await expect(searchField(page)).toBeFocused();

  await page.goto('lab/');
  await waitForPage(page);
  const field = page.getByLabel('Open a shared link');
  await field.pressSequentially('a/b');
  await expect(field).toHaveValue('a/b');
  await expect(outline(page)).toBeHidden();
});

test('the header is one row of 44 px targets at every width', async ({ page }) => {
  await openLesson(page, 'paxos');
  for (const width of [320, 375, 480, 600, 700, 990, 1340]) {
    await page.setViewportSize({ width, height: 800 });
    const header = page.getByRole('banner');
    expect((await header.boundingBox())?.height, `at ${width} px`).toBeLessThanOrEqual(68);
    expect(await header.evaluate((element) => element.scrollWidth)).toBeLessThanOrEqual(width);
    for (const control of await header.locator('a, button').filter({ visible: true }).all()) {
      const box = await control.boundingBox();
      expect(Math.min(box?.width ?? 0, box?.height ?? 0), `at ${width} px`).toBeGreaterThanOrEqual(44);
    }
  }
});

test('search and the glossary work offline without having been opened before', async ({ browser }) => {
  const { server, page, cleanUp } = await startIsolatedSite(browser);
  await server.close();
  await button(page, 'Search').click();
  await searchField(page).fill('quorum');
  await expect(lessonLinks(page).first()).toContainText('PACELC');
  await outline(page)
    .getByRole('link', { name: /^quorum/ })
    .click();
  await expect(page.locator('#quorum')).toBeFocused();
  await cleanUp();
});

test('opens the search with Ctrl+K', async ({ page }) => {
  await page.goto('practice/');
  await expect(page.getByRole('heading', { name: 'Nothing to review yet' })).toBeVisible();
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.getByRole('dialog')).toBeVisible();
});
