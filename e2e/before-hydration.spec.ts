// Input before hydration is queued and replayed exactly once.

import {
  button,
  faultBars,
  labFrame,
  resultLine,
  routeFrameScripts,
  seekToEnd,
  waitForPage,
  waitForShell,
} from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { openingFrame } from './support/lesson-puzzles';
import { nodeTarget } from './support/stage';

/** Opens a page with its scripts blocked. Returns a function that unblocks them. */
async function openWithScriptsBlocked(page: Page, route: string): Promise<() => void> {
  let unblock = () => {};
  const unblocked = new Promise<void>((resolve) => {
    unblock = resolve;
  });
  await page.route(/\/assets\/(?!boot-).*\.js$/, async (request) => {
    await unblocked;
    await request.continue();
  });
  await page.goto(route);
  await expect(page.locator('html')).not.toHaveAttribute('data-ready');
  return unblock;
}

test('replays clicks and slider changes made before hydration', {
  tag: '@firefox',
}, async ({ page }) => {
  const unblockScripts = await openWithScriptsBlocked(page, 'embed/network-is-reliable/');
  const lab = labFrame(page);
  await lab.getByRole('slider', { name: 'Messages lost' }).press('Home');
  await button(lab, 'Crash').click();
  unblockScripts();
  await waitForPage(page);
  await expect(button(lab, 'Crash')).toHaveAttribute('aria-pressed', 'true');
  await expect(lab.getByRole('slider', { name: 'Messages lost' })).toHaveValue('0');
  // A tool's prompt takes the place of the ending.
  await button(lab, 'Crash').click();
  await seekToEnd(lab);
  await expect(resultLine(lab)).toContainText('6 orders, 6 pizzas');
});

test('opens the quiz step that was pressed before hydration', async ({ page }) => {
  const unblockScripts = await openWithScriptsBlocked(page, 'learn/neither/');
  await button(page, /^Question 2: /).click();
  unblockScripts();
  await expect(page.locator('[data-step=after-silence] [data-part=panel]')).toBeVisible();
});

/** A second click would remove the fault. */
async function expectAppCrashed(page: Page): Promise<void> {
  await expect(faultBars(labFrame(page))).toHaveText(['App down']);
}

test('replays a click on the prerendered stage', { tag: '@firefox' }, async ({ page }) => {
  const [x, y] = await findNodeCenter(page);
  const unblockScripts = await openWithScriptsBlocked(page, 'embed/network-is-reliable/');
  await page.mouse.click(x, y);
  unblockScripts();
  await expectAppCrashed(page);
});

/** Returns the centre of the Lab's first node, once it has loaded. */
async function findNodeCenter(page: Page): Promise<[number, number]> {
  await page.goto('embed/network-is-reliable/');
  await waitForPage(page);
  const box = await nodeTarget(labFrame(page), 'app').boundingBox();
  if (!box) throw new Error('The node has no bounding box.');
  return [Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)];
}

test('replays a click at its place on the page, after scrolling away', async ({ page }) => {
  const [x, y] = await findNodeCenter(page);
  const unblockScripts = await openWithScriptsBlocked(page, 'embed/network-is-reliable/');
  await page.mouse.click(x, y);
  const clicks = await labFrame(page)
    .locator('[data-part=panel]')
    .evaluateHandle((panel: HTMLElement) => {
      const clicks: number[][] = [];
      panel.addEventListener('click', ({ pageX, pageY, detail }) => clicks.push([pageX, pageY, detail]));
      document.body.style.paddingBottom = '200vh';
      scrollTo({ top: 900, behavior: 'instant' });
      return clicks;
    });
  unblockScripts();
  await expect.poll(() => clicks.jsonValue()).toEqual([[x, y, 1]]);
  await expectAppCrashed(page);
});

test('keeps a click whose press began before hydration', async ({ page }) => {
  const [x, y] = await findNodeCenter(page);
  const unblockScripts = await openWithScriptsBlocked(page, 'embed/network-is-reliable/');
  await page.mouse.move(x, y);
  await page.mouse.down();
  unblockScripts();
  await waitForPage(page);
  await page.mouse.up();
  await expectAppCrashed(page);
});

test('replays a click while only the shell has hydrated', async ({ page }) => {
  let unblock = () => {};
  const unblocked = new Promise<void>((resolve) => {
    unblock = resolve;
  });
  await routeFrameScripts(page, '', (route) => unblocked.then(() => route.continue()));
  await page.goto('');
  await waitForShell(page);
  await button(page, 'Cut the link').click();
  unblock();
  await expect(button(page, 'Repair the link')).toBeVisible();
});

const PHONE = { width: 390, height: 844 };
const LAPTOP = { width: 1366, height: 650 };
const VIEWPORTS = [PHONE, LAPTOP, { width: 1280, height: 800 }];

/** Returns the top coordinate of each Lab part. Runs in the page. */
function measureParts(): Record<string, number> {
  const topByName: Record<string, number> = {};
  for (const item of document.querySelectorAll('[data-part=lab] [data-part]')) {
    if (!item.checkVisibility()) continue;
    const name = item.getAttribute('data-part') ?? '';
    topByName[name] ??= Math.round(item.getBoundingClientRect().top);
  }
  return topByName;
}

for (const size of VIEWPORTS) {
  const { width, height } = size;
  test(`the prerendered Lab does not shift on hydration (${width} × ${height})`, {
    tag: '@firefox',
  }, async ({ page }) => {
    // Phones have no scrollbar that takes up width, but desktop Firefox has.
    const scrollbarPx = await page.evaluate(() => {
      const box = document.body.appendChild(document.createElement('div'));
      box.style.overflow = 'scroll';
      return box.offsetWidth - box.clientWidth;
    });
    await page.setViewportSize({ width: width + (size === PHONE ? scrollbarPx : 0), height });
    for (const slug of ['network-is-reliable', 'cascading', 'idempotency-keys', 'paxos']) {
      const unblockScripts = await openWithScriptsBlocked(page, `embed/${slug}/`);
      await page.evaluate(() => document.fonts.ready);
      const before = await page.evaluate(measureParts);
      unblockScripts();
      await waitForPage(page);
      await page.waitForLoadState('networkidle');
      const after = await page.evaluate(measureParts);
      const shiftedParts = Object.keys(before).filter((item) => {
        const newTop = after[item];
        return newTop !== undefined && Math.abs(newTop - (before[item] as number)) > 2;
      });
      expect(shiftedParts, slug).toEqual([]);
      expect(Object.keys(after).filter((item) => item in before).length).toBeGreaterThan(5);
      await page.unrouteAll();
    }
  });
}

test('shows Play as busy before hydration, and plays once', async ({ page }) => {
  const unblockScripts = await openWithScriptsBlocked(page, 'embed/network-is-reliable/');
  const lab = labFrame(page);
  const play = button(lab, 'Play');
  // Replaying both clicks would pause again.
  for (const _ of [1, 2]) await play.click();
  await expect(play).toHaveAttribute('aria-busy', 'true');
  unblockScripts();
  await waitForPage(page);
  await expect(button(lab, 'Play again')).toBeVisible();
  await expect(lab.locator('[aria-busy]')).toHaveCount(0);
});

test('hydrates and plays the first puzzle without any input', async ({ page }) => {
  await page.goto('learn/neither/');
  await expect(page.locator('html')).toHaveAttribute('data-hydrated', '');
  await expect(button(openingFrame(page), 'Pause')).toBeVisible();
});

test('keeps the text visible if the frame’s scripts fail, and recovers with a reload', async ({
  page,
  monitor,
}) => {
  monitor.allow(/request failed|Failed to (load|fetch)|error loading/i, 'the test blocks the network');
  await routeFrameScripts(page, 'learn/neither/', (route) => route.abort());
  const failure = page.waitForEvent('requestfailed');
  await page.goto('learn/neither/');
  await waitForShell(page);
  await failure;
  await expect(page.getByText('Inside one process, a call')).toBeVisible();
  await expect(page.locator('html')).not.toHaveAttribute('data-hydrated');
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Reload', exact: true }).click();
  await expect(page.locator('html')).toHaveAttribute('data-hydrated', '');
});
