// The handout: a lesson on paper has its text, a blank box to predict in, its figure and every step of its story.
import { expect, type Page, test } from './support/fixtures';
import { lessonFigure, part, ready } from './support/steps';

/**
 * What a browser does when it prints: it says so, and takes the rules for paper. Debian's Firefox takes no notice
 * of an emulated medium, so the rules' own conditions are turned round.
 */
async function toPaper(page: Page, paper: boolean): Promise<void> {
  await page.evaluate((on) => {
    const always = 'all and (min-width: 0px)';
    const [from, to] = on ? ['print', always] : [always, 'print'];
    const turn = (rules: CSSRuleList): void => {
      for (const rule of rules) {
        if (rule instanceof CSSMediaRule && rule.media.mediaText === from) {
          rule.media.mediaText = to;
        }
        if (rule instanceof CSSGroupingRule) turn(rule.cssRules);
      }
    };
    for (const sheet of document.styleSheets) turn(sheet.cssRules);
    window.dispatchEvent(new Event(on ? 'beforeprint' : 'afterprint'));
  }, paper);
}

test('a lesson prints as a handout', { tag: '@firefox' }, async ({ page }) => {
  await page.goto('learn/neither/');
  await ready(page);
  const blank = part(page, 'bet').getByText('Your prediction, in your own words');
  await expect(blank).toBeHidden();
  const pictures = part(page, 'beats').getByRole('img', { name: /^The figure at step/ });
  await expect(pictures).toHaveCount(0);
  await toPaper(page, true);
  await expect(blank).toBeVisible();
  await expect(page.locator('main h1')).toBeVisible();
  await expect(
    page.getByText('When no reply comes back, you can’t tell whether your request ran.'),
  ).toBeVisible();
  // Nothing that can only be pressed is on the paper.
  await expect(part(page, 'bet').getByRole('button', { name: 'Hint' })).toBeHidden();
  await expect(page.getByRole('group', { name: 'Theme' })).toBeHidden();
  await expect(page.getByRole('button', { name: 'Play', exact: true }).filter({ visible: true })).toHaveCount(
    0,
  );
  // The figure is on it, with what it came to, and so is each step of the story, in words and as a picture.
  await expect(lessonFigure(page)).toBeVisible();
  for (const words of ['The browser asks', 'The service charges the card', 'The receipt is lost'])
    await expect(part(page, 'beats').getByText(words, { exact: true })).toBeVisible();
  await expect(pictures).toHaveCount(4);
});
