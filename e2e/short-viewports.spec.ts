import { openLesson } from './support/actions';
import { expect, test } from './support/fixtures';
import { revealQuiz } from './support/lesson-puzzles';
import { getPinnedHeights } from './support/pinned-heights';

for (const slug of ['neither', 'raft'])
  test(`${slug} pins nothing, in any window`, async ({ page }) => {
    await openLesson(page, slug);
    for (const [width, height] of [
      [390, 844],
      [844, 390],
      [1366, 650],
      [1440, 900],
    ] as const) {
      await page.setViewportSize({ width, height });
      await revealQuiz(page);
      expect(await getPinnedHeights(page), `${width} × ${height}`).toEqual([]);
    }
  });
