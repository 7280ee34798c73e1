import { button, expectEnded, getByPart } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { openArticle } from './support/lesson-puzzles';
import { sampleSlugs } from './support/lesson-slugs';
import { startLocalSite } from './support/servers';

async function expectLessonPlays(page: Page, slug: string): Promise<void> {
  const frame = await openArticle(page, slug);
  await expect(button(frame, 'Pause')).toBeVisible();
  await button(frame, 'Show me').click();
  await expectEnded(frame);
  await expect(getByPart(frame, 'headline')).toHaveText(/^A solution: \S/);
}

const localSiteTest = test.extend({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  baseURL: async ({}, use) => {
    const server = await startLocalSite();
    await use(server.url);
    await server.stop();
  },
});

for (const slug of sampleSlugs.slice(0, 1))
  localSiteTest(`lesson ${slug}: plays after npm start`, { tag: '@smoke' }, async ({ page }) => {
    await expectLessonPlays(page, slug);
    await expect(page.getByRole('contentinfo'), 'without a service worker').not.toContainText('offline');
    // An open page would report the server's exit as an error.
    await page.close();
  });

for (const slug of sampleSlugs)
  test(`lesson ${slug}: loads, plays and reaches a result`, { tag: '@slow' }, async ({ page }) => {
    await expectLessonPlays(page, slug);
  });
