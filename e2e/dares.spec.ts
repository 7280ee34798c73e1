// "Safe, or broken?". The slow tests in src/course/cards/dares play every dare's attacks.
import { button, getByPart, waitForPage, watchClipboard } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { startIsolatedSite } from './support/isolated-site';

test.use({ viewport: { width: 390, height: 664 } });

const SKIP = 'Skip to the result';

async function open(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await waitForPage(page);
}

async function press(page: Page, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) {
    await expect(page.locator('[data-part="choices"][aria-busy="true"]')).toHaveCount(0);
    await expect(button(page, name)).toBeEnabled();
    await button(page, name).press('Enter');
  }
}

const headline = (page: Page) => getByPart(page, 'headline');

test('breaks a design by keyboard, across a reload, and earns its mark', async ({ page, axe }) => {
  await open(page, 'dare/gym-membership/');
  await press(page, 'Broken', 'Let the rest run', SKIP);
  await expect(getByPart(page, 'prompt')).toContainText('kept every promise');
  await press(page, 'Undo', /^Nora: send/, /^Gym: read/, /^Gym: send/);
  await axe('an attack');
  await press(page, 'Fail: Gym');
  await page.getByRole('menuitem', { name: 'Crash before this step' }).press('Enter');
  await open(page, 'dare/gym-membership/');
  await expect(getByPart(page, 'prompt')).toContainText('1 failure left');
  await press(page, 'Let the rest run', SKIP);
  await expect(headline(page)).toHaveText('You broke it Nora pays twice.');
  await page.getByRole('link', { name: 'Practice', exact: true }).click();
  await expect(page.getByRole('link', { name: /: The gym membership/ })).toBeVisible();
});

test('breaks a design in the picture, and gives the verdict after the replay', async ({ page }) => {
  await open(page, 'dare/gym-membership/');
  await press(page, 'Broken');
  await page.locator('[data-target="Nora"]').click();
  for (const name of [/^Read/, /^Send/, /^Crash/]) {
    await page.locator('[data-target="Gym"]').click();
    await page.getByRole('menuitem', { name }).click();
  }
  await expect(getByPart(page, 'design-stage')).toContainText('crash');
  await press(page, 'Let the rest run');
  await expect(page.locator('[data-key-step=fatal]')).toBeInViewport();
  await expect(headline(page)).toHaveCount(0);
  await expect(getByPart(page, 'design-stage')).toContainText('I joined only once');
  await expect(headline(page)).toContainText('You broke it');
});

test('asks why a design is safe after a change of mind, also offline', { tag: '@slow' }, async ({
  browser,
}) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser);
  await server.close();
  monitor.allow(/dare\/book-auction\/ \(|ERR_CONNECTION_REFUSED$/, 'pages try the network before the cache');
  await open(page, 'dare/book-auction/');
  await press(page, 'Broken', 'It’s safe', /^The read makes/);
  await expect(getByPart(page, 'feedback')).toContainText('Not quite');
  await press(page, /^The update compares/);
  await expect(headline(page)).toContainText('Right reason');
  await cleanUp();
});

test('sends a design without its verdict, and an attack back', async ({ page }) => {
  const readClipboard = await watchClipboard(page);
  const followLink = async (part: string) => {
    await expect.poll(readClipboard).toContain(part);
    await open(page, (await readClipboard()).replace(/.* /, ''));
  };
  await open(page, 'play/last-pizza/');
  await press(page, 'Attack', SKIP, 'More');
  await page.getByRole('menuitem', { name: 'Send your design' }).click();
  await followLink('/dare/#design=');
  await expect(button(page, 'Safe')).toBeVisible();
  await expect(getByPart(page, 'mark').or(headline(page))).toHaveCount(0);
  await press(page, 'Safe', /^Ann: ask/, /^Ben: ask/, /^Shop \(Ben\): read/, 'Let the rest run', SKIP);
  await expect(headline(page)).toHaveText('You broke it The pizza is sold twice.');
  await press(page, 'Send your attack');
  await followLink('&attack=');
  await press(page, SKIP);
  await expect(headline(page)).toHaveText('It breaks: The pizza is sold twice.');
});

test('offers a brief’s own dares once it is solved', async ({ page }) => {
  const offers = page.getByText('Judge another design').getByRole('link');
  await open(page, 'play/last-pizza/');
  await press(page, 'Attack', SKIP);
  await expect(offers).toHaveCount(0);
  await press(page, 'Show me');
  await expect(offers).toHaveText(['Room 12', 'The restaurant review']);
  await offers.first().click();
  await expect(button(page, 'Broken')).toBeVisible();
});

test('explains damaged links', async ({ page }) => {
  await open(page, 'dare/#design=__proto__&brief=last-pizza');
  await expect(page.getByText('This link can’t be opened')).toBeVisible();
  for (const attack of ['request.0+step.7', 'request.0', 'request.0+request.1+step.1+rest']) {
    await open(page, `dare/room-12/#attack=${attack}`);
    await expect(page.getByText('The attack in this link is cut short')).toBeVisible();
    await expect(button(page, 'Broken')).toBeVisible();
  }
});
