// Accessibility checks of the home page, Practice, the first lesson and the Lab, in each state and in both themes.

import { button, forEachTab, labFrame, openLabScenario, seekToEnd, waitForPage } from './support/actions';
import { expect, test } from './support/fixtures';
import { skipToResult } from './support/frame';
import { pointerDriver } from './support/input-driver';
import { openArticle } from './support/lesson-puzzles';
import { answerCorrectly, answerIncorrectly } from './support/quiz';
import { selectTheme, themes } from './support/themes';

for (const theme of themes) {
  test(`the home page has no axe violations (${theme.toLowerCase()})`, async ({ page, axe }) => {
    await page.goto('');
    await waitForPage(page);
    await selectTheme(page, theme);
    await axe(`home, ${theme}`);
    for (const fault of ['Cut the link', 'Crash B', 'Make B slow']) await button(page, fault).click();
    await expect(page.getByText('Server A can’t tell: all three faults look the same.')).toBeVisible();
    await axe(`home, ${theme}, everything tried`, 'main');
    await page.getByRole('button', { name: 'Delete it all' }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await axe(`home, ${theme}, dialog open`);
  });

  test(`Practice and the final test have no axe violations (${theme.toLowerCase()})`, async ({
    page,
    axe,
  }) => {
    await page.goto('practice/');
    await waitForPage(page);
    await selectTheme(page, theme);
    await axe(`practice, ${theme}`);
    await page.goto('course/summary/');
    await waitForPage(page);
    await button(page, 'Start the test').click();
    const option = page.locator('[data-option]').first();
    await expect(option).toBeVisible();
    await axe(`test, ${theme}, question`, 'main');
    await option.click();
    await axe(`test, ${theme}, answered`, 'main');
    await button(page, 'Stop').click();
    await axe(`test, ${theme}, results`, 'main');
  });

  test(`the first lesson has no axe violations (${theme.toLowerCase()})`, async ({ page, axe }) => {
    const frame = await openArticle(page, 'neither');
    await selectTheme(page, theme);
    await axe(`lesson, ${theme}`);
    const scanFrame = (state: string) => axe(`lesson, ${theme}, ${state}`, '[data-part=opening]');
    await button(frame, 'More').click();
    await expect(page.getByRole('menuitem').first()).toBeVisible();
    await scanFrame('menu open');
    await page.keyboard.press('Escape');
    await button(frame, 'Crash').click();
    await scanFrame('a tool picked');
    await button(frame, 'Crash payment').click();
    await scanFrame('a fault playing');
    await skipToResult(frame);
    await scanFrame('a miss');
    await answerIncorrectly(page, pointerDriver(page));
    await axe(`lesson, ${theme}, quiz wrong`, '[data-part=quiz]');
    await answerCorrectly(page, pointerDriver(page));
    await axe(`lesson, ${theme}, quiz right`);
  });

  test(`the Lab has no axe violations (${theme.toLowerCase()})`, async ({ page, axe }) => {
    await openLabScenario(page, 'network-is-reliable');
    await selectTheme(page, theme);
    // Scan the whole page at the start, and then only the frame.
    await axe(`Lab, ${theme}`);
    const scanLab = (state: string) => axe(`Lab, ${theme}, ${state}`, '[data-part=lab]');
    const lab = labFrame(page);
    await button(lab, 'More').click();
    await expect(page.getByRole('menuitem').first()).toBeVisible();
    await scanLab('menu open');
    await page.keyboard.press('Escape');
    await button(lab, 'Crash').click();
    await scanLab('a tool picked');
    await button(lab, 'Crash Sam').click();
    await seekToEnd(lab);
    await forEachTab(lab, (name) => scanLab(`${name} open`));
  });
}

test('axe reports low contrast in the dark theme', async ({ page, axe }) => {
  await page.goto('');
  await waitForPage(page);
  await selectTheme(page, 'Dark');
  await page.evaluate(() => {
    const text = document.createElement('p');
    text.textContent = 'Low-contrast text.';
    text.style.color = '#333';
    document.querySelector('main')?.append(text);
  });
  await expect(axe('low-contrast text')).rejects.toThrow('color-contrast');
});

test('axe reports elements added since the last scan', { tag: '@firefox' }, async ({ page, axe }) => {
  await page.goto('');
  await waitForPage(page);
  await axe('before');
  await page.locator('main').evaluate((main) => main.append(document.createElement('button')));
  await expect(axe('a button without a name')).rejects.toThrow('button-name');
});

test('axe rejects an image without a name', async ({ page, axe }) => {
  await page.route('**/broken.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: '<!doctype html><html lang="en"><title>x</title><link rel="icon" href="data:,"><main><h1>x</h1><img src="data:image/gif;base64,R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw=="></main></html>',
    }),
  );
  await page.goto('broken.html');
  await expect(axe('an image without a name')).rejects.toThrow('image-alt');
});
