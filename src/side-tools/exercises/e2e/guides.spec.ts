// The project in the list of exercises, and the guides to its stages.

import { readdirSync } from 'node:fs';
import { expect, test } from '#e2e/support/fixtures';
import { findLayoutProblems } from '#e2e/support/picture-layout';

const stageCount = readdirSync(new URL('../content/raft/project/', import.meta.url), {
  withFileTypes: true,
}).filter((entry) => entry.isDirectory()).length;

for (const viewport of [
  { width: 1100, height: 800 },
  { width: 390, height: 844 },
])
  test(`each stage’s guide shows its pictures at ${viewport.width} px`, async ({ page, axe }) => {
    await page.setViewportSize(viewport);
    await page.goto('exercises/');
    const project = page.getByRole('region', { name: 'Build a Raft key-value store' });
    await expect(project.getByRole('listitem')).toHaveCount(stageCount);
    await axe('the list of exercises');
    await project.getByRole('link', { name: 'Start stage 1' }).click();
    for (let stage = 1; stage <= stageCount; stage++) {
      const link = page
        .getByRole('navigation', { name: 'Stages' })
        .getByRole('link')
        .nth(stage - 1);
      if (stage > 1) await link.click();
      await expect(link).toHaveAttribute('aria-current', 'page');
      await expect(
        page.getByRole('button', { name: 'Test', exact: true, includeHidden: true }),
      ).toBeAttached();
      await page.getByRole('tab', { name: 'Guide' }).click();
      const pictures = page.locator('[data-picture]');
      await expect(pictures.nth(1).locator('[data-part=verdict]')).toBeVisible();
      for (const picture of await pictures.all()) {
        await picture.scrollIntoViewIfNeeded();
        expect.soft(await picture.evaluate(findLayoutProblems), `stage ${stage}`).toEqual([]);
      }
      await axe(`the guide to stage ${stage}`, '[role=tabpanel]:has([data-picture])');
    }
  });
