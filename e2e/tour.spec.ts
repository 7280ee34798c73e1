// The tour, from the home page to its last page. `src/web/app/site/tour.test.ts` has its saved place and its addresses.
import { fileURLToPath } from 'node:url';
import { fallacies, incidents } from '../lessons/incidents';
import { type Screen, stops } from '../lessons/tour';
import { readCourse } from '../src/course/node/read-course';
import { button, getByPart, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { readSolvedPuzzles, solvePuzzle } from './support/frame';
import { keyboardDriver, pointerDriver } from './support/input-driver';
import { startIsolatedSite } from './support/isolated-site';
import { getCentre, linkTarget } from './support/stage';

const { slugs } = readCourse(fileURLToPath(new URL('..', import.meta.url)));
const puzzles = (await Promise.all(slugs.map(readSolvedPuzzles))).flat();

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 650 };

const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });

interface Player {
  readonly page: Page;
  readonly input: ReturnType<typeof pointerDriver>;
  /** Called in each state of each screen. */
  readonly check: (state: string) => Promise<void>;
}

async function expectNoScrolling(page: Page, state: string): Promise<void> {
  const overflow = await page
    .locator('html')
    .evaluate((html) => [html.scrollWidth - html.clientWidth, html.scrollHeight - html.clientHeight]);
  expect.soft(overflow, `overflow of ${state}`).toEqual([0, 0]);
}

async function playOpening({ page, input, check }: Player): Promise<void> {
  await input.press(button(page, 'Pay $10'));
  await expect(heading(page)).toHaveText('Nothing comes back');
  expect(await getByPart(page, 'panel').ariaSnapshot()).not.toContain('charged');
  await check('the opening, covered');
  await input.press(button(page, 'Pay again'));
  await expect(getByPart(page, 'stage-text')).toContainText('$20 charged');
  await input.press(button(page, 'Could I have known?'));
  await expect(heading(page)).toHaveText('You couldn’t have known');
}

/** Wins a Live puzzle with the one tool that the tour shows, which its recorded solution doesn't use. */
const TOOL_WINS: Readonly<Record<string, readonly string[]>> = {
  'two-restaurants': ['cut Bob Cem'],
  'keep-the-shop-down': ['crash orders'],
};

async function playScreen({ page, input, check }: Player, screen: Screen): Promise<void> {
  switch (screen.kind) {
    case 'puzzle': {
      const solved = puzzles.find(({ puzzle }) => puzzle.id === screen.puzzle);
      if (!solved) throw new Error(`There is no puzzle ${screen.puzzle}.`);
      const moves = TOOL_WINS[screen.puzzle] ?? solved.moves;
      return solvePuzzle(getByPart(page, 'panel'), { ...solved, moves }, input, check);
    }
    case 'incident': {
      const [answer] = incidents
        .filter(({ id }) => id === screen.id)
        .map(({ fallacy }) => fallacies[fallacy]);
      await input.press(page.getByRole('button', { name: fallacies.reliable.name }));
      await check(`${screen.id}, missed`);
      return input.press(page.getByRole('button', { name: answer?.name ?? '' }));
    }
    case 'playground': {
      const slide = (name: string, value: number) => page.getByRole('slider', { name }).fill(String(value));
      const first = { 'fix-the-lamp': ['B’s clock', -300], 'four-chats': ['Bob–Cem delay', 120] } as const;
      const [name, value] = first[screen.id as keyof typeof first] ?? ['Load', 20];
      await slide(name, value);
      // With reduced motion, it waits to be run.
      if (await button(page, 'Step forward').isVisible()) await input.press(button(page, 'Run'));
      await input.press(button(page, 'Run faster'));
      if (screen.id === 'fix-the-lamp') {
        await expect(getByPart(page, 'prompt')).toContainText('fast clock');
        await slide(name, 300);
      } else if (screen.id === 'fix-the-shop') {
        await expect(getByPart(page, 'prompt')).toContainText('retry storm');
        await slide(name, 5);
      }
      return expect(button(page, 'See why')).toBeVisible();
    }
    case 'shop':
      await input.press(button(page, 'Open the shop'));
      await expect(getByPart(page, 'headline')).toContainText('of 100 overcharged');
      await check('the shop, broken');
      await input.press(page.getByRole('switch', { name: 'Safe key' }));
      return expect(getByPart(page, 'headline')).toContainText('Nobody overcharged');
    case 'bank':
      await input.press(button(page, 'Pay them all'));
      await expect(getByPart(page, 'headline')).toHaveText('The bank is $200 short');
      await check('the bank, short');
      await input.press(button(page, 'Refuse them all'));
      return expect(getByPart(page, 'headline')).toHaveText('90 can’t get their own money');
    case 'idea':
      return expect(heading(page)).toHaveText(screen.title);
  }
}

/** Plays every screen well, by its large button, from the opening to the last page. */
async function playTour(player: Player): Promise<void> {
  const { page, input, check } = player;
  async function goOn(state: string, id: string): Promise<void> {
    await expect(getByPart(page, 'next')).toBeVisible();
    await check(state);
    await input.press(getByPart(page, 'next'));
    await expect(page).toHaveURL(new RegExp(`tour/${id}/$`));
    await expect(heading(page)).toBeFocused();
  }
  await playOpening(player);
  await goOn('the opening', 'map');
  let state = 'the map';
  for (const stop of stops) {
    await expect(getByPart(page, 'feedback')).toContainText(stop.question);
    for (const screen of stop.screens) {
      await goOn(state, screen.id);
      await expect(getByPart(page, 'next')).toHaveCount(screen.kind === 'idea' ? 1 : 0);
      await check(screen.id);
      await playScreen(player, screen);
      state = `${screen.id}, done`;
    }
    await goOn(state, `after-${stop.id}`);
    state = `the map after ${stop.id}`;
  }
  await expect(page.getByRole('list', { name: 'Stops' }).getByText('Done')).toHaveCount(stops.length);
  await goOn(state, 'summary');
}

async function openFromHome(page: Page): Promise<void> {
  await page.goto('');
  await waitForPage(page);
  const start = link(page, /^Take the \d+-minute tour$/);
  await expect(start).toBeInViewport({ ratio: 1 });
  await start.click();
}

test('plays its opening in motion, and leads to a first win', { tag: '@slow' }, async ({ page }) => {
  const player = {
    page,
    input: pointerDriver(page),
    check: (state: string) => expectNoScrolling(page, state),
  };
  await page.setViewportSize(PHONE);
  await openFromHome(page);
  await playOpening(player);
  await link(page, 'Continue').click();
  await link(page, 'Stop 1: No answer').click();
  await playScreen(player, stops[0]?.screens[0] as Screen);
  await expect(link(page, 'Task 1, done')).toBeVisible();
});

for (const viewport of [PHONE, LAPTOP]) {
  const tag = viewport === LAPTOP ? ['@firefox'] : [];
  test(`is played without scrolling at ${viewport.width} × ${viewport.height}`, { tag }, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openFromHome(page);
    await playTour({ page, input: pointerDriver(page), check: (state) => expectNoScrolling(page, state) });
    await link(page, 'Faultline: home').click();
    await expect(link(page, 'Start the first lesson')).toBeVisible();
  });
}

for (const colorScheme of ['light', 'dark'] as const) {
  test(`is played by keyboard, with no axe violations (${colorScheme})`, async ({ page, axe }) => {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await openFromHome(page);
    await playTour({ page, input: keyboardDriver(page), check: axe });
    await axe('the last page');
  });
}

test('works offline once its map has been open', async ({ browser }) => {
  const { server, page, cleanUp } = await startIsolatedSite(browser, undefined, 'tour/map/');
  const listCached = () =>
    page.evaluate(
      async (name) => (await (await caches.open(name)).keys()).map(({ url }) => url).join(),
      `lessons of ${server.url}`,
    );
  for (const slug of ['idempotency-keys', 'bandwidth-is-infinite', 'cap', 'spectrum', 'clocks', 'cascading'])
    await expect.poll(listCached).toContain(`lesson.${slug}.puzzles.`);
  await server.close();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('tour/');
  await waitForPage(page);
  await playTour({ page, input: pointerDriver(page), check: async () => {} });
  await cleanUp();
});

test('cuts a second link, although the first cut’s Repair stands beside it', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await page.goto('tour/dinner/');
  await waitForPage(page);
  for (const friend of ['Ann', 'Bob']) {
    await button(page, 'Partition').click();
    const { x, y } = await getCentre(linkTarget(getByPart(page, 'panel'), friend, 'Cem'));
    await page.mouse.click(x, y);
  }
  await expect(getByPart(page, 'fault-bar')).toHaveText('Cem cut off');
});

test('Continue needs no download', async ({ page }) => {
  await page.goto('tour/after-fallacies/');
  await waitForPage(page);
  await page.waitForLoadState('networkidle');
  await page.route(/\.js$/, (route) => route.abort());
  await getByPart(page, 'next').click();
  await expect(heading(page)).toContainText('Rob a bank');
});

test('the last page prints on one sheet', async ({ page }) => {
  await page.goto('tour/summary/');
  await waitForPage(page);
  for (const format of ['A4', 'Letter']) {
    const pdf = (await page.pdf({ format })).toString('latin1');
    expect(pdf.match(/\/Type\s*\/Page\b/g), format).toHaveLength(1);
  }
});
