import { openLesson } from './support/actions';
import { expect, test } from './support/fixtures';
import { revealQuiz } from './support/lesson-puzzles';
import { getPinnedHeights } from './support/pinned-heights';

for (const slug of ['neither', 'raft'])
  test(`${slug} pins only its header and its outline, and nothing in a low window`, async ({ page }) => {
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
      expect(heights, `${width} × ${height}`).toHaveLength(maxPinnedPx > 0 ? 2 : 0);
      // The outline lies on top of the header, or in a wide window beside the text.
      const aboveText = width >= 1200 ? heights.slice(0, 1) : heights;
      expect(Math.max(0, ...aboveText), `${width} × ${height}`).toBeLessThanOrEqual(maxPinnedPx);
    }
  });
