// axe on home and lesson in every state a figure and a question can be in, in both themes.
import { expect, test } from './support/fixtures';
import { pointer } from './support/hands';
import { answerRightly, answerWrongly } from './support/quiz';
import { button, lessonFigure, open, ready, toTheEnd } from './support/steps';
import { choose, themes } from './support/themes';

for (const theme of themes) {
  test(`axe finds nothing on home, ${theme.toLowerCase()}`, async ({ page, axe }) => {
    await page.goto('');
    await ready(page);
    await choose(page, theme);
    await axe(`home, ${theme}`);
    for (const fault of ['Cut the link', 'Crash B', 'Make B slow']) await button(page, fault).click();
    await expect(page.getByText('Three different faults look the same to A.')).toBeVisible();
    await axe(`home, ${theme}, everything tried`, 'main');
    await page.getByRole('button', { name: 'Forget it' }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await axe(`home, ${theme}, dialog open`);
  });

  test(`axe finds nothing in lesson 01, ${theme.toLowerCase()}`, async ({ page, axe }) => {
    test.setTimeout(300_000);
    await page.goto('learn/neither/');
    await ready(page);
    await choose(page, theme);
    // The whole page at first and at the end; between, the part that changes.
    await axe(`lesson, ${theme}`);
    const look = (state: string) => axe(`lesson, ${theme}, ${state}`, '[data-lesson-figure]');
    const figure = lessonFigure(page);
    await figure.locator('[data-spot=node]').last().click();
    await expect(page.getByRole('menuitem').first()).toBeVisible();
    await look('menu open');
    await page.getByRole('menuitem', { name: /^Crash( C)?$/ }).click();
    await figure.locator('[data-spot=link]').first().click();
    await look('one down, the link cut');
    const parts = figure.getByRole('group', { name: 'More about this run' }).getByRole('button');
    for (const name of await parts.allInnerTexts()) {
      await open(figure, name);
      await look(`${name} open`);
    }
    await toTheEnd(figure, pointer(page));
    await look('at its end');
    await answerWrongly(page, pointer(page));
    await axe(`lesson, ${theme}, quiz wrong`, '[data-question=retry]');
    await answerRightly(page, pointer(page));
    await axe(`lesson, ${theme}, quiz right`);
  });
}

test('axe rejects words too pale for a dark page', async ({ page, axe }) => {
  await page.goto('');
  await ready(page);
  await choose(page, 'Dark');
  await page.evaluate(() => {
    const words = document.createElement('p');
    words.textContent = 'Hardly to be read.';
    words.style.color = '#333';
    document.querySelector('main')?.append(words);
  });
  await expect(axe('pale words')).rejects.toThrow('color-contrast');
});

test('axe sees what has changed since its last look', { tag: '@firefox' }, async ({ page, axe }) => {
  await page.goto('');
  await ready(page);
  await axe('before');
  await page.locator('main').evaluate((main) => main.append(document.createElement('button')));
  await expect(axe('a button without a name')).rejects.toThrow('button-name');
});
