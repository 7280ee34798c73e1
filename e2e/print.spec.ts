// A printed lesson has its text, its puzzles, its pictures and its quiz.

import { getByPart, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { openArticle } from './support/lesson-puzzles';
import { listArticlePuzzleIds } from './support/lesson-slugs';

/**
 * Emulates printing by rewriting the media rules and dispatching the print event, because Debian's
 * Firefox ignores emulated media.
 */
async function emulatePrint(page: Page): Promise<void> {
  await page.evaluate(() => {
    const rewriteRules = (rules: CSSRuleList): void => {
      for (const rule of rules) {
        if (rule instanceof CSSMediaRule) {
          rule.media.mediaText = rule.media.mediaText.replace(/screen|print/g, (type) =>
            type === 'print' ? 'screen' : 'print',
          );
        }
        if (rule instanceof CSSGroupingRule) rewriteRules(rule.cssRules);
      }
    };
    for (const sheet of document.styleSheets) rewriteRules(sheet.cssRules);
    window.dispatchEvent(new Event('beforeprint'));
  });
}

async function expectHandout(page: Page): Promise<void> {
  await expect(page.locator('main h1')).toBeVisible();
  // A term is a button on screen, and a word of its sentence in print.
  await expect(page.locator('dfn > [role=button]').first()).toBeVisible();
  // Controls are not printed.
  await expect(page.getByRole('button', { name: 'Hint' })).toHaveCount(0);
  await expect(page.getByRole('group', { name: 'Theme' })).toBeHidden();
  await expect(page.getByRole('button', { name: 'Play', exact: true }).filter({ visible: true })).toHaveCount(
    0,
  );
  for (const picture of await page.locator('[data-picture]').all()) await expect(picture).toBeVisible();
  await expect(getByPart(page, 'answer-key')).toHaveCount(0);
}

test('a lesson prints as a handout', { tag: '@firefox' }, async ({ page }) => {
  const frame = await openArticle(page, 'neither');
  await emulatePrint(page);
  await expectHandout(page);
  await expect(frame).toBeHidden();
  await expect(getByPart(page, 'puzzle-placeholder').getByRole('img')).toHaveCount(4);
  await expect(page.getByText('Inside one process, a call')).toBeVisible();
  for (const id of listArticlePuzzleIds('neither'))
    await expect(page.locator(`#explanation-${id}`)).toBeVisible();
  await expect(getByPart(page, 'pause').filter({ visible: true })).toHaveCount(0);
});

test('a handout is compact, and its key adds a page of its own', async ({ page }) => {
  await page.goto('learn/outbox/');
  await waitForPage(page);
  // The puzzles load at the first scroll, and belong in both counts.
  await getByPart(page, 'quiz').scrollIntoViewIfNeeded();
  await expect(getByPart(page, 'quiz').locator('[data-part=panel]')).toBeVisible();
  const countPages = async () =>
    (await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g)?.length;
  const handoutPages = Number(await countPages());
  expect(handoutPages).toBeLessThanOrEqual(7);
  await page.evaluate(() => {
    window.print = () => {};
  });
  await page.getByRole('button', { name: 'Print with the answer key' }).click();
  await expect(getByPart(page, 'answer-key')).toContainText('Publish first, then mark the row.');
  await expect(getByPart(page, 'answer-key')).toBeHidden();
  expect(await countPages()).toBe(handoutPages + 1);
  await expect(getByPart(page, 'answer-key')).toHaveCount(0);
});
