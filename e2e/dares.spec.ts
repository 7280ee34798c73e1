// "Safe, or broken?". The slow tests in src/course/dares play every dare's attacks.
import { button, getByPart, waitForPage, watchClipboard } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { startIsolatedSite } from './support/isolated-site';

test.use({ viewport: { width: 390, height: 664 } });

async function open(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await waitForPage(page);
}

async function press(page: Page, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) await button(page, name).press('Enter');
}

const headline = (page: Page) => getByPart(page, 'headline');

test('breaks a design by keyboard, across a reload, and earns its mark', async ({ page, axe }) => {
  await open(page, 'dare/gym-membership/');
  await press(page, 'Broken', 'Let the rest run');
  await expect(getByPart(page, 'feedback')).toContainText('kept every promise');
  await press(page, 'Undo', /^Nora: send/, /^Gym: read/, /^Gym: send/);
  await axe('an attack');
  await press(page, 'Fail: Gym');
  await page.getByRole('menuitem', { name: 'Crash before this step' }).press('Enter');
  await open(page, 'dare/gym-membership/');
  await expect(getByPart(page, 'feedback')).toContainText('1 failure left');
  await press(page, 'Let the rest run');
  await expect(headline(page)).toHaveText('You broke it Nora pays twice');
  await page.getByRole('link', { name: 'All puzzles' }).click();
  await expect(page.getByRole('link', { name: /: The gym membership/ })).toBeVisible();
});

test('gives no mark for "broken" without an attack', async ({ page }) => {
  await open(page, 'dare/room-12/');
  await press(page, 'Broken', 'I can’t break it');
  await expect(headline(page)).toContainText('Not yet');
  await page.getByRole('link', { name: 'All puzzles' }).click();
  await expect(page.getByRole('link', { name: 'Room 12', exact: true })).toBeVisible();
});

test('asks why a design is safe, also offline', { tag: '@slow' }, async ({ browser }) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser);
  await server.close();
  monitor.allow(/dare\/book-auction\/ \(|ERR_CONNECTION_REFUSED$/, 'pages try the network before the cache');
  await open(page, 'dare/book-auction/');
  await press(page, 'Safe', 'It’s safe', /^The read makes/);
  await expect(headline(page)).toContainText('Not quite');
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
  await open(page, 'play/last-seat/');
  await press(page, 'Attack', 'Share');
  await followLink('/dare/#design=');
  await expect(button(page, 'Safe')).toBeVisible();
  await expect(getByPart(page, 'mark').or(headline(page))).toHaveCount(0);
  await press(page, 'Safe', /^Ann: send/, /^Bob: send/, /^Shop \(Bob\): read/, 'Let the rest run');
  await expect(headline(page)).toHaveText('Not quite The seat is sold twice');
  await press(page, 'Send your attack');
  await followLink('&attack=');
  await expect(headline(page)).toHaveText('The seat is sold twice');
});

test('explains damaged links', async ({ page }) => {
  await open(page, 'dare/#design=__proto__&brief=last-seat');
  await expect(page.getByText('This link can’t be opened')).toBeVisible();
  await open(page, 'dare/room-12/#attack=request.0+step.7');
  await expect(page.getByText('The attack in this link is cut short')).toBeVisible();
  await expect(button(page, 'Broken')).toBeVisible();
});
