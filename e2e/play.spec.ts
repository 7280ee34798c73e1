// The puzzles' own addresses under /play/, and their list.
import { fileURLToPath } from 'node:url';
import { readCourse } from '../src/course/node/read-course';
import { getFullRules } from '../src/course/puzzles/full-rules';
import { stripTerms } from '../src/course/term-markup';
import { sample } from '../src/engine/sim/testing/sample.fixture';
import { button, getByPart, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { readSolvedPuzzles, solvePuzzle } from './support/frame';
import { pointerDriver } from './support/input-driver';
import { getBox } from './support/stage';

const root = fileURLToPath(new URL('..', import.meta.url));
const { slugs, finalBreaks } = readCourse(root);
const puzzles = (await Promise.all(slugs.map(readSolvedPuzzles))).flat();

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 650 };

const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });
const moveButton = (page: Page, id: string) => page.locator(`[data-move="${id}"]`);

function getPuzzle(id: string) {
  const solved = puzzles.find(({ puzzle }) => puzzle.id === id);
  if (!solved) throw new Error(`There is no puzzle ${id}.`);
  return solved;
}

async function open(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await waitForPage(page);
}

async function expectNoScrolling(page: Page, state: string): Promise<void> {
  const overflow = await page
    .locator('html')
    .evaluate((html) => [html.scrollWidth - html.clientWidth, html.scrollHeight - html.clientHeight]);
  expect.soft(overflow, `overflow of ${state}`).toEqual([0, 0]);
}

/** Plays the recorded solution of the puzzle on the page. */
async function solve(page: Page, id: string): Promise<void> {
  const solved = getPuzzle(id);
  await expect(heading(page)).toHaveText(solved.puzzle.title);
  const frame = getByPart(page, 'panel');
  // A board of cards may scroll.
  if (solved.puzzle.kind === 'brief') return solvePuzzle(frame, solved);
  await solvePuzzle(frame, solved, pointerDriver(page), (state) => expectNoScrolling(page, state));
  await expect(getByPart(page, 'next')).toBeVisible();
  await expect(getByPart(page, 'headline')).toBeInViewport();
}

for (const slug of sample(slugs, 9)) {
  test(`lesson ${slug}: its puzzles can be won on a phone, with everything in sight`, async ({ page }) => {
    await page.setViewportSize(PHONE);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    for (const { puzzle } of await readSolvedPuzzles(slug)) {
      if (finalBreaks.includes(puzzle.id)) continue;
      await open(page, `play/${puzzle.id}/`);
      await button(page, 'Hint').click();
      await expect(getByPart(page, 'feedback')).toContainText('Hint:');
      await solve(page, puzzle.id);
    }
  });

  test(`lesson ${slug}: its Live puzzles can be won on a laptop, with everything in sight`, async ({
    page,
  }) => {
    await page.setViewportSize(LAPTOP);
    for (const { puzzle } of await readSolvedPuzzles(slug)) {
      if (puzzle.kind !== 'live') continue;
      await open(page, `play/${puzzle.id}/`);
      await solve(page, puzzle.id);
    }
  });
}

test('a test with three faults leaves room for the stage on a phone', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const id of ['mean-saved', 'safe-failover']) {
    await open(page, `play/${id}/`);
    await solve(page, id);
    await expect(getByPart(page, 'fault-bar').filter({ visible: true })).toHaveCount(3);
    expect(await getByPart(page, 'timeline').ariaSnapshot()).toContain('A down');
    expect((await getBox(getByPart(page, 'stage'))).height, id).toBeGreaterThan(140);
  }
});

test('finds a dead end in a worker, and leads back to a win', { tag: '@firefox' }, async ({ page }) => {
  await open(page, 'play/beat-the-key/');
  for (const move of ['deliver order 1 phone>till', 'wait']) await moveButton(page, move).click();
  await button(page, 'Hint').click();
  await expect(getByPart(page, 'feedback')).toContainText('its key is saved before');
  await button(page, /^Go back/).click();
  await solve(page, 'beat-the-key');
});

test('lets a lost play go on, says which move lost, and counts a win after that as unaided', async ({
  page,
}) => {
  await open(page, 'play/unpaid-pizza/');
  for (const [deadEnd, moves] of [
    [1, ['do crash', 'deliver order 1 phone>till', 'wait']],
    [2, ['deliver order 1 phone>till', 'wait']],
  ] as const) {
    for (const move of moves) {
      await expect(getByPart(page, 'headline')).toBeHidden();
      await moveButton(page, move).click();
    }
    await expect(getByPart(page, 'headline')).toContainText('Not yet');
    await expect(getByPart(page, 'feedback')).toContainText(`Move ${deadEnd} was a dead end`);
    await button(page, /^Go back/).click();
  }
  // The first move was right, and stays.
  for (const move of getPuzzle('unpaid-pizza').moves.slice(1)) await moveButton(page, move).click();
  await expect(link(page, /free pizza, done unaided$/)).toBeVisible();
});

test('shows the moves as a diagram: below the stage on a laptop, and in its place on a phone', async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP);
  await open(page, 'play/extra-pizza/');
  await solve(page, 'extra-pizza');
  for (const part of ['timeline', 'deciding-event']) await expect(getByPart(page, part)).toBeVisible();
  await page.setViewportSize(PHONE);
  await button(page, 'Diagram').click();
  await expect(getByPart(page, 'timeline')).toHaveAttribute('data-expanded');
  await expectNoScrolling(page, 'the diagram');
});

test('follows a topic’s list, also after a reload and Back', async ({ page }) => {
  await open(page, 'practice/');
  await page.locator('#puzzles-consensus').click();
  await expect(page).toHaveURL(/\?topic=consensus$/);
  const links = page.locator('main details[open] a');
  const titles = (await links.allTextContents()).map((title) => title.trim());
  expect(titles).toContain(getPuzzle('pick-the-leader').puzzle.title);
  expect(titles).not.toContain(getPuzzle('pay-twice').puzzle.title);
  const [first = '', second = '', third = ''] = titles;
  await links.first().click();
  await expect(heading(page)).toHaveText(first);
  await page.goBack();
  await expect(links).toHaveText(titles);
  await page.goForward();
  await expect(heading(page)).toHaveText(first);
  await page.reload();
  await waitForPage(page);
  for (const title of [second, third]) {
    await link(page, 'Skip').click();
    await expect(heading(page)).toContainText(title);
  }
  await link(page, 'Practice').click();
  await expect(links).toHaveText(titles);
  await expect(links.first()).toBeInViewport();
});

test('leads from the old list’s address to the puzzles in Practice', async ({ page }) => {
  await page.goto('puzzles/?kind=dare#list');
  await expect(page).toHaveURL(/practice\/\?kind=dare#puzzles$/);
  await expect(page.getByRole('heading', { name: 'Puzzles' })).toBeInViewport();
});

test('explains a term in the rules on a tap', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await open(page, 'play/keep-a-cook/');
  await button(page.locator('dfn'), 'Serializable').click();
  await expect(page.getByRole('group', { name: 'Serializable' })).toContainText('one after another');
});

test('gives a puzzle its own link preview, and a link to its lesson', async ({ page }) => {
  const { puzzle } = getPuzzle('unpaid-pizza');
  await open(page, 'play/unpaid-pizza/');
  await expect(page.locator('[property="og:title"]')).toHaveAttribute(
    'content',
    `${puzzle.title} · Faultline`,
  );
  await expect(page.locator('[property="og:description"]')).toHaveAttribute(
    'content',
    `A puzzle. ${stripTerms(getFullRules(puzzle))}`,
  );
  await expect(page.locator('[property="og:image"]')).toHaveAttribute(
    'content',
    /play\/unpaid-pizza\/preview\.png$/,
  );
  await expect(link(page, 'Lesson')).toHaveAttribute('href', /learn\/idempotency-keys\/$/);
});

test('explains a damaged link, and opens its puzzle or the list', async ({ page, monitor }) => {
  monitor.allow(
    /404|manifest\.webmanifest/,
    'a damaged address gets the 404 page, which searches for the base path',
  );
  // Static hosts answer an unknown address with 404.html, which the test server doesn't.
  await page.route(/play\/(beat-the-k|beet-the-key)\/?$/, (route) =>
    route.fulfill({ status: 404, path: `${root}dist/404.html` }),
  );
  for (const path of ['play/beat-the-key/#s=%%', 'play/beat-the-key/?moves=x', 'play/beat-the-k']) {
    await page.goto(path);
    await expect(page.getByText('Part of this link is damaged.')).toBeVisible();
    await expect(heading(page)).toHaveText(getPuzzle('beat-the-key').puzzle.title);
  }
  await page.goto('play/beet-the-key/');
  await expect(heading(page)).toHaveText('There is no puzzle at this address');
});

for (const colorScheme of ['light', 'dark'] as const) {
  test(`has no axe violations with reduced motion (${colorScheme})`, async ({ page, axe }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    for (const id of ['pay-in-silence', 'pay-twice', 'count-approvals', 'charge-once']) {
      await open(page, `play/${id}/`);
      await axe(id);
      await solve(page, id);
      await axe(`${id}, won`);
    }
    await open(page, 'practice/?topic=clocks');
    await axe('the list');
  });
}
