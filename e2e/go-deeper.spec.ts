// The folded sections after a lesson's quiz. `cap-journey.ts` follows a link into one in each browser.

import { getByPart, openLesson, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { getBox } from './support/stage';

const getRow = (page: Page, title: string) => page.locator('summary', { hasText: title });
const getOpenRows = (page: Page) => page.locator('[data-part=fold][open] > summary');

for (const javaScriptEnabled of [true, false])
  test.describe(`${javaScriptEnabled ? 'with' : 'without'} JavaScript`, () => {
    test.use({ javaScriptEnabled });
    // A text fragment searches the page as find-in-page does.
    for (const hash of ['#in-production', '#:~:text=may%20offer%20the%20choice'])
      test(`${hash} opens its section, and no other`, async ({ page }) => {
        await page.goto(`learn/cap/${hash}`);
        if (javaScriptEnabled) await waitForPage(page);
        await expect(getOpenRows(page)).toHaveText(['In production']);
        await expect(getOpenRows(page)).toBeInViewport();
      });
  });

test('a link opens its section again after the reader has closed it', async ({ page }) => {
  await openLesson(page, 'cap');
  const link = page.getByRole('link', { name: 'numbers its requests' });
  await link.press('Enter');
  await getOpenRows(page).press('Enter');
  await expect(getOpenRows(page)).toHaveCount(0);
  await link.press('Enter');
  await expect(getOpenRows(page)).toBeInViewport();
});

test('Back and reload return to the same place in an open section', { tag: '@firefox' }, async ({ page }) => {
  await openLesson(page, 'cap');
  for (const title of ['Two sides can’t', 'Two withdrawals']) await getRow(page, title).press('Enter');
  const link = page.getByRole('link', { name: 'elect a new leader' });
  await link.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
  const { y } = await getBox(link);
  await link.click();
  await expect(page.locator('main h1')).toContainText('Raft');
  await expect(getOpenRows(page)).toHaveCount(0);
  for (const comeBack of [() => page.evaluate('history.back()'), () => page.reload()]) {
    await comeBack();
    await expect(getOpenRows(page)).toHaveCount(2);
    await expect.poll(async () => (await getBox(link)).y).toBeCloseTo(y, -1);
  }
});

test('a folded puzzle loads once it is opened', async ({ page, axe }) => {
  await openLesson(page, 'cap');
  const fold = getByPart(page, 'fold').filter({ has: page.locator('#puzzle-overdraw') });
  await getRow(page, 'In production').click();
  await getRow(page, 'Sources').click();
  await expect(getByPart(fold, 'panel')).toHaveCount(0);
  await fold.locator('summary').click();
  await expect(getByPart(fold, 'panel')).toBeVisible();
  await axe('Go deeper', '[data-part=fold]');
});

test('printing leaves open only what the reader had opened', async ({ page }) => {
  await openLesson(page, 'cap');
  await getRow(page, 'Sources').click();
  await page.pdf();
  await expect(getOpenRows(page)).toHaveText(['Sources']);
});
