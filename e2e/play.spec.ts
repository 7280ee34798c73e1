// The game at /play/, the puzzles' own addresses, and their list.
import { fileURLToPath } from 'node:url';
import { readCourse } from '../src/course/node/read-course';
import { getFullRules } from '../src/course/puzzles/full-rules';
import { stripTerms } from '../src/course/term-markup';
import { sample } from '../src/engine/sim/testing/sample.fixture';
import { button, getByPart, waitForPage, watchClipboard } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { readSolvedPuzzles, solvePuzzle } from './support/frame';
import { keyboardDriver, pointerDriver } from './support/input-driver';
import { startIsolatedSite } from './support/isolated-site';
import { getBox } from './support/stage';

const root = fileURLToPath(new URL('..', import.meta.url));
const { slugs, game: chapters, finalBreaks } = readCourse(root);
const game = chapters.flatMap(({ levels }) => levels);
const puzzles = (await Promise.all(slugs.map(readSolvedPuzzles))).flat();

const PHONE = { width: 390, height: 664 };
const PHONE_ON_ITS_SIDE = { width: 667, height: 320 };
const LAPTOP = { width: 1366, height: 650 };

const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });
const moveButton = (page: Page, id: string) => page.locator(`[data-move="${id}"]`);

function getLevel(id: string) {
  const level = puzzles.find(({ puzzle }) => puzzle.id === id);
  if (!level) throw new Error(`There is no puzzle ${id}.`);
  return level;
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
async function solve(page: Page, id: string, input = pointerDriver(page)): Promise<void> {
  const level = getLevel(id);
  await expect(heading(page)).toHaveText(level.puzzle.title);
  await solvePuzzle(getByPart(page, 'panel'), level, input, (state) => expectNoScrolling(page, state));
  // A board of cards may scroll on a phone.
  if (level.puzzle.kind === 'brief') return;
  await expect(getByPart(page, 'next')).toBeVisible();
  await expect(getByPart(page, 'headline')).toBeInViewport();
}

async function playOpening(page: Page, input = pointerDriver(page)): Promise<void> {
  const press = async (name: string) => {
    await expect(button(page, name)).toBeVisible();
    await expectNoScrolling(page, `the opening before ${name}`);
    await input.press(button(page, name));
  };
  await press('Pay $10');
  await press('Pay again');
  await expect(heading(page)).toHaveText('You paid $20');
  await expect(getByPart(page, 'stage-text')).toContainText('$20 charged');
  await press('Could I have known?');
  await expect(heading(page)).toHaveText('You couldn’t have known');
  await input.press(link(page, 'Now you are the network'));
}

const ENDING_BUTTONS: Record<string, readonly (string | RegExp)[]> = {
  finale: ['Open the shop', /^Now run/],
  'bank-finale': ['Pay them all', 'Refuse them all'],
  'raft-finale': [/^Replay .* robbery$/, 'Show the result'],
};

/** Plays the chapter's ending, if this level is its last. finale.spec.ts watches the animation. */
async function playEndingAfter(page: Page, id: string): Promise<void> {
  const ending = chapters.find(({ levels }) => levels.at(-1) === id)?.ending;
  if (!ending) return;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const name of ENDING_BUTTONS[ending] ?? []) {
    await button(page, name).click();
    await expectNoScrolling(page, `${ending} after ${name}`);
  }
  await getByPart(page, 'next').click();
  await page.emulateMedia({ reducedMotion: null });
}

test('leads from the home page’s first screen to a first win', { tag: '@slow' }, async ({ page }) => {
  await page.setViewportSize(PHONE);
  await open(page, '');
  await expect(link(page, 'Start the first lesson')).toBeInViewport({ ratio: 1 });
  await link(page, 'Puzzles').click();
  await expect(link(page, 'Play the game')).toBeInViewport({ ratio: 1 });
  await link(page, 'Play the game').click();
  await playOpening(page);
  await solve(page, 'pay-twice');
  await expect(getByPart(page, 'next')).toHaveText(getLevel('beat-the-key').puzzle.title);
});

for (const viewport of sample([PHONE, PHONE_ON_ITS_SIDE, LAPTOP], 3)) {
  test(`plays the whole game without scrolling at ${viewport.width} × ${viewport.height}`, async ({
    page,
    baseURL,
  }) => {
    const readClipboard = await watchClipboard(page);
    await page.setViewportSize(viewport);
    await open(page, 'play/');
    await playOpening(page);
    for (const id of game) {
      await solve(page, id);
      await getByPart(page, 'next').click();
      await playEndingAfter(page, id);
    }
    await expect(page.getByText(`${game.length} levels, ${game.length} unaided`)).toBeVisible();
    await expect(page.getByRole('list', { name: 'Your results' }).locator('b')).toHaveText(
      game.map((id) => getLevel(id).puzzle.concept),
    );
    await button(page, 'Share').click();
    await expect.poll(readClipboard).toContain(`${baseURL}play/`);
    await expect(getByPart(page, 'suggestion')).toHaveCount(3);
    await link(page, 'Play again').click();
    await link(page, 'Skip').click();
    await expect(button(page, 'Reset')).toBeDisabled();
    await open(page, 'play/end/');
    await link(page, `All ${puzzles.length - finalBreaks.length} puzzles`).click();
    await expect(heading(page)).toHaveText('Puzzles');
    await expect(
      page.getByText(`${game.length} of ${puzzles.length - finalBreaks.length} solved`),
    ).toBeVisible();
    await expect(
      page.getByRole('listitem').filter({ hasText: getLevel('charge-once').puzzle.title }),
    ).toContainText('Done unaided');
  });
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
  for (const move of getLevel('unpaid-pizza').moves.slice(1)) await moveButton(page, move).click();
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

test('plays the opening and a level by keyboard', async ({ page }) => {
  const input = keyboardDriver(page);
  await open(page, 'play/');
  await playOpening(page, input);
  await solve(page, 'pay-twice', input);
  await input.press(getByPart(page, 'next'));
  await expect(page.getByRole('heading', { name: getLevel('beat-the-key').puzzle.title })).toBeFocused();
});

test('works offline once entered, and names only what was solved', async ({ browser }) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser, undefined, 'play/');
  const lessons = await Promise.all(
    slugs.map(async (slug) =>
      (await readSolvedPuzzles(slug)).some(({ puzzle }) => game.includes(puzzle.id)) ? slug : [],
    ),
  );
  const listCached = () =>
    page.evaluate(
      async (name) => (await (await caches.open(name)).keys()).map(({ url }) => url).join(),
      `lessons of ${server.url}`,
    );
  for (const slug of lessons.flat()) await expect.poll(listCached).toContain(`lesson.${slug}.puzzles.`);
  await server.close();
  monitor.allow(/play\/[^/]+\/ \(|ERR_CONNECTION_REFUSED$/, 'puzzle pages try the network before the cache');
  await open(page, 'play/beat-the-key/');
  await solve(page, 'beat-the-key');
  for (const id of game.slice(game.indexOf('beat-the-key'))) {
    await expect(heading(page)).toHaveText(getLevel(id).puzzle.title);
    await link(page, 'Skip').click();
    await playEndingAfter(page, id);
  }
  await expect(page.getByRole('list', { name: 'Your results' }).locator('b')).toHaveText([
    getLevel('beat-the-key').puzzle.concept,
  ]);
  await cleanUp();
});

test('follows the filtered list, also after a reload and Back', async ({ page }) => {
  await open(page, 'puzzles/');
  await page.getByRole('group', { name: 'Kind' }).getByText('Break').click();
  await page.getByLabel('Topic').selectOption('Consensus');
  const links = page.getByRole('main').getByRole('region').getByRole('link');
  const titles = await links.allInnerTexts();
  expect(titles).toContain(getLevel('pick-the-leader').puzzle.title);
  expect(titles).not.toContain(getLevel('pay-twice').puzzle.title);
  const [first = '', second = '', third = ''] = titles;
  await links.first().click();
  await expect(heading(page)).toHaveText(first);
  await page.goBack();
  await expect(links).toHaveText(titles);
  await page.goForward();
  await expect(heading(page)).toHaveText(first);
  await page.reload();
  await waitForPage(page);
  await expect(page.getByText('Part of this link is damaged.')).toBeHidden();
  for (const title of [second, third]) {
    await link(page, 'Skip').click();
    await expect(heading(page)).toHaveText(title);
  }
  await link(page, 'Puzzles').click();
  await expect(links).toHaveText(titles);
});

test('leads from a dare to the next one in the list', async ({ page }) => {
  await open(page, 'puzzles/?kind=dare');
  const links = page.getByRole('region', { name: 'Judge' }).getByRole('link');
  const second = await links.nth(1).innerText();
  await links.first().click();
  await link(page, 'Skip').click();
  await expect(heading(page)).toContainText(second);
});

test('explains a term in the rules on a tap', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await open(page, 'play/keep-a-cook/');
  await button(page.locator('dfn'), 'Serializable').click();
  await expect(page.getByRole('group', { name: 'Serializable' })).toContainText('one after another');
});

test('gives a puzzle its own link preview, and a link to its lesson', async ({ page }) => {
  const { puzzle } = getLevel('unpaid-pizza');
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
    await expect(heading(page)).toHaveText(getLevel('beat-the-key').puzzle.title);
  }
  await page.goto('play/beet-the-key/');
  await expect(page.getByText('There is no puzzle at this address')).toBeVisible();
  await expect(heading(page)).toHaveText('Puzzles');
});

for (const colorScheme of ['light', 'dark'] as const) {
  test(`has no axe violations with reduced motion (${colorScheme})`, async ({ page, axe }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await open(page, 'play/');
    await button(page, 'Pay $10').click();
    expect(await getByPart(page, 'panel').ariaSnapshot()).not.toContain('charged');
    await axe('the opening, covered');
    await button(page, 'Don’t pay again').click();
    expect(await getByPart(page, 'panel').ariaSnapshot()).toContain('$10 charged');
    await axe('the opening, uncovered');
    for (const id of ['pay-in-silence', 'pay-twice', 'count-approvals', 'charge-once']) {
      await open(page, `play/${id}/`);
      await axe(id);
      await solve(page, id);
      await axe(`${id}, won`);
    }
    for (const path of ['play/end/', 'puzzles/']) {
      await open(page, path);
      await axe(path);
    }
  });
}
