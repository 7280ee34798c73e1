// What the incidents need a browser for: their layout, the keyboard, axe and offline use.

import { fallacies, incidents } from '../lessons/incidents';
import { button, getByPart, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { startIsolatedSite } from './support/isolated-site';

const choice = (page: Page, name: string) => button(page, new RegExp(`^${name}`));
const measureLayout = (page: Page) =>
  page.evaluate(() => ({
    overflow: document.documentElement.scrollHeight - innerHeight,
    tops: [...document.querySelectorAll('fieldset button')].map(
      (choice) => choice.getBoundingClientRect().top,
    ),
  }));

// These leave 560 and 546 px below the bar.
for (const viewport of [
  { width: 390, height: 614 },
  { width: 1366, height: 600 },
]) {
  test(`all incidents fit ${viewport.width} × ${viewport.height}, and lead to the next part`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('course/');
    await page.getByRole('link', { name: 'Which fallacy caused this?' }).click();
    for (const { title, fallacy, fix, against } of incidents) {
      await expect(page.getByRole('heading', { name: title })).toBeVisible();
      const { tops } = await measureLayout(page);
      for (const [id, { name }] of Object.entries(fallacies)) {
        if (!(id in against)) continue;
        await choice(page, name).dispatchEvent('click');
        expect(await measureLayout(page), `${title}: ${name}`).toEqual({ overflow: 0, tops });
      }
      await choice(page, fallacies[fallacy].name).press('Enter');
      await expect(page.getByText(`The fix: ${fix}`).first()).toBeInViewport();
      expect((await measureLayout(page)).overflow, title).toBe(0);
      await getByPart(page, 'action').getByRole('link').press('Enter');
    }
    await expect(page).toHaveURL(/learn\/failover\/$/);
  });
}

test('an incident is announced, keeps the focus, shows its fix after the run, and passes axe', async ({
  page,
  axe,
}) => {
  const announcer = page.locator('#announcer');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('incidents/');
  await waitForPage(page);
  await choice(page, 'The network is reliable').press('Enter');
  await expect(announcer).toHaveAttribute('data-message', /^Not this one\. You would have seen/);
  await axe('after a miss');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(getByPart(page, 'goal')).toBeFocused();
  const fix = page.getByRole('paragraph').filter({ hasText: 'The fix:' });
  await expect(fix).toBeHidden();
  await expect(announcer).toHaveAttribute('data-message', /Right\. We believed “Latency is zero”/);
  await button(page, 'Skip to the result').press('Enter');
  await expect(announcer).toHaveAttribute('data-message', /The fix: Ask for all dishes/);
  await button(page, 'Play again').press('Enter');
  await expect(fix).toBeVisible();
  await axe('the run');
});

test('after one incident, the others open offline', async ({ browser }) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser);
  await page.goto('incidents/');
  const listCached = () =>
    page.evaluate(async () => {
      const stores = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
      return (await Promise.all(stores.map((store) => store.keys()))).flat().map(({ url }) => url);
    });
  await expect
    .poll(listCached)
    .toContainEqual(expect.stringMatching(/lesson\.network-is-homogeneous\..*puzzles/));
  await server.close();
  monitor.allow(/ERR_CONNECTION_REFUSED/, 'these pages try the network before the cache');
  await page.goto('incidents/failed-but-baked/');
  await button(page, 'Show me').click();
  await expect(getByPart(page, 'goal')).toContainText('The network is homogeneous');
  await cleanUp();
});
