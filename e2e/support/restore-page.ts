import { openCoursePage, waitForPage } from './actions';
import { expect, type Page } from './fixtures';

async function leaveAndGoBack(page: Page): Promise<void> {
  await openCoursePage(page);
  await expect(page).toHaveTitle(/^Learn/);
  await page.goBack();
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await waitForPage(page);
}

/** The ways to return to a page, each with its name. */
export const RESTORES = Object.entries({ Back: leaveAndGoBack, reload });
