import { openLesson } from './support/actions';
import { expect, test } from './support/fixtures';
import { revealQuiz } from './support/lesson-puzzles';
import { getPinnedHeights } from './support/pinned-heights';

for (const slug of ['neither', 'raft'])
  test(`${slug} pins its header, its outline and a phone’s quiz dots, and nothing in a low window`, async ({
    page,
  }) => {
    await openLesson(page, slug);
    for (const [width, height, count, maxPinnedPx] of [
      [390, 664, 3, 48],
      [844, 390, 0, 0],
      [1366, 650, 2, 48],
      [1440, 900, 2, 56],
    ] as const) {
      await page.setViewportSize({ width, height });
      await revealQuiz(page);
      const heights = await getPinnedHeights(page);
      expect(heights, `${width} × ${height}`).toHaveLength(count);
      // The outline lies on top of the header, or in a wide window beside the text.
      const aboveText = width >= 1200 ? heights.slice(0, 1) : heights;
      expect(Math.max(0, ...aboveText), `${width} × ${height}`).toBeLessThanOrEqual(maxPinnedPx);
    }
  });
