import { button, expectEnded, openLesson, resultLine, skipNarration, timeSlider } from './support/actions';
import { expect, test } from './support/fixtures';
import { sampleSlugs } from './support/lesson-slugs';

for (const slug of sampleSlugs) {
  test(`lesson ${slug}: loads, plays and reaches a result`, { tag: '@smoke' }, async ({ page }) => {
    const figure = await openLesson(page, slug);
    await skipNarration(figure);
    const getTime = async () => Number(await timeSlider(figure).inputValue());
    const start = await getTime();
    // The stage's slider follows only while the run stands.
    await expect(async () => {
      await button(figure, 'Play').click();
      await button(figure, 'Pause').click();
      expect(await getTime()).toBeGreaterThan(start);
    }).toPass();
    await timeSlider(figure).press('End');
    // A steady run has no end.
    if ((await figure.locator('[data-mode=steady]').count()) === 0) await expectEnded(figure);
    await expect(resultLine(figure)).not.toBeEmpty();
  });
}
