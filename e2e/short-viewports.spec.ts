import { openLesson } from './support/actions';
import { expect, test } from './support/fixtures';
import { revealQuiz } from './support/lesson-puzzles';
import { getPinnedHeights } from './support/pinned-heights';

for (const slug of ['neither', 'raft'])
  test(`${slug} pins only its header with the steps, and nothing in a low window`, async ({ page }) => {
    await openLesson(page, slug);
    for (const [width, height, maxPinnedPx] of [
      [390, 664, 48],
      [844, 390, 0],
      [1366, 650, 48],
      [1440, 900, 56],
    ] as const) {
      await page.setViewportSize({ width, height });
      await revealQuiz(page);
      const heights = await getPinnedHeights(page);
      // The steps lie on top of the header.
      expect(heights, `${width} × ${height}`).toHaveLength(maxPinnedPx > 0 ? 2 : 0);
      expect(Math.max(0, ...heights), `${width} × ${height}`).toBeLessThanOrEqual(maxPinnedPx);
    }
  });
