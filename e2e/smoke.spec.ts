import { button, expectEnded, getByPart } from './support/actions';
import { startDevServer, waitForFirstBundle } from './support/dev-server';
import { expect, type Page, test } from './support/fixtures';
import { openArticle } from './support/lesson-puzzles';
import { sampleSlugs } from './support/lesson-slugs';

async function expectLessonPlays(page: Page, slug: string): Promise<void> {
  const frame = await openArticle(page, slug);
  await expect(button(frame, 'Pause')).toBeVisible();
  await button(frame, 'Show me').click();
  await expectEnded(frame);
  await expect(getByPart(frame, 'headline')).toHaveText(/^A solution: \S/);
}

const devServerTest = test.extend({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  baseURL: async ({}, use) => {
    const server = await startDevServer();
    await use(server.url);
    await server.stop();
  },
});

for (const slug of sampleSlugs.slice(0, 1))
  devServerTest(`lesson ${slug}: plays after npm start`, { tag: '@smoke' }, async ({ page }) => {
    await waitForFirstBundle(page.request);
    await expect(await page.request.get('favicon.ico'), 'the icon of Vite’s placeholder page').toBeOK();
    await expectLessonPlays(page, slug);
    // An open page would report the server's exit as an error.
    await page.close();
  });

for (const slug of sampleSlugs)
  test(`lesson ${slug}: loads, plays and reaches a result`, { tag: '@slow' }, async ({ page }) => {
    await expectLessonPlays(page, slug);
  });
