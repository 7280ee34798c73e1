// The glossary page, and the ways to reach an entry.
import { button, openLesson, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { selectTheme, themes } from './support/themes';

const filterField = (page: Page) => page.getByRole('searchbox', { name: 'Find a term' });
const terms = (page: Page) => page.locator('main dt');

test('a term’s pop-up shows its definition from another lesson, and leads to its entry', async ({
  page,
  axe,
}) => {
  await openLesson(page, 'idempotency-keys');
  const term = page.locator('dfn', { has: button(page, 'transaction') });
  const trigger = term.getByRole('button');
  for (const toggle of [() => trigger.click(), () => trigger.press('Enter'), () => trigger.press('Space')])
    for (const visible of [true, false]) {
      await toggle();
      await expect(trigger).toHaveAttribute('aria-expanded', String(visible));
      await expect(term.getByRole('group')).toBeVisible({ visible });
    }
  await trigger.click();
  await expect(term.getByRole('group')).toContainText('saved together');
  await term.getByRole('link', { name: 'Open in the glossary' }).click();
  const entry = page.locator('#transaction');
  await expect(entry).toBeFocused();
  await expect(entry).toBeInViewport();
  await expect(entry).toHaveAttribute('data-target');
  for (const theme of themes) {
    await selectTheme(page, theme);
    await axe(`glossary, ${theme}`);
  }
});

test('the filter finds a synonym, survives Back, and gives way to a search result', async ({ page }) => {
  await page.goto('glossary/');
  await waitForPage(page);
  await filterField(page).fill('LWW');
  await expect(terms(page)).toHaveText(['last writer wins']);
  await page.getByRole('link', { name: 'Taught in “Eventual consistency”' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'Eventual consistency' })).toBeVisible();
  await page.goBack();
  await expect(filterField(page)).toHaveValue('LWW');

  await button(page, 'Search').click();
  await page.getByRole('searchbox', { name: 'Search the course' }).fill('tombstone');
  await page
    .getByRole('list', { name: 'Glossary' })
    .getByRole('link', { name: /^tombstone/ })
    .click();
  await expect(page.locator('#tombstone')).toBeInViewport();
  await expect(filterField(page)).toHaveValue('');
});

test.describe('on a phone without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } });

  test('the letter index works, and the filter is hidden', async ({ page }) => {
    await page.goto('glossary/');
    await expect(filterField(page)).toBeHidden();
    await page.getByRole('navigation', { name: 'Letters' }).getByRole('link', { name: 'Q' }).click();
    await expect(page.locator('#quorum')).toBeInViewport();
  });
});
