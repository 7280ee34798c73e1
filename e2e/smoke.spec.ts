import { expect, test } from './support/fixtures';
import { lessonSlugs } from './support/lesson-slugs';
import { button, openLesson, part, result, time } from './support/steps';

for (const slug of lessonSlugs) {
  test(`lesson ${slug}: loads, plays and reaches a result`, { tag: '@smoke' }, async ({ page }) => {
    const figure = await openLesson(page, slug);
    if (await button(figure, 'Play').isEnabled()) await button(figure, 'Play').click();
    else {
      // This lesson asks for a prediction before it plays.
      const prediction = part(page, 'bet');
      await prediction.getByRole('radio').first().press('Space');
      await button(prediction, 'Certain').press('Enter');
      await button(prediction, 'Run it').press('Enter');
    }
    await expect(time(figure)).not.toHaveValue('0');
    await time(figure).press('End');
    await expect(figure).toContainText('the end');
    await expect(result(figure)).not.toBeEmpty();
  });
}
