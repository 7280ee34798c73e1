// Every lesson in Readability, the library behind Firefox's reader view.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type * as library from '@mozilla/readability';
import { expect, type Page, test } from './support/fixtures';
import { openArticle, revealQuiz } from './support/lesson-puzzles';
import { lessonSlugs } from './support/lesson-slugs';

declare const Readability: typeof library.Readability;

const source = readFileSync(
  createRequire(import.meta.url).resolve('@mozilla/readability/Readability.js'),
  'utf8',
);

/** Each must be in the lesson, and survive word for word. */
const PASSAGES = {
  opening: '#the-first-puzzle',
  goal: '#the-article [data-part=article-puzzle] :is([data-part=puzzle-placeholder] > p, [data-part=rules])',
  // The incident is prose too.
  prose: '.prose:not(:has(> nav)) > :is(h2, h3, h4, p, ul, ol, dl, pre, table, blockquote)',
  question: '[data-part=pause] > :first-child',
  explanation: '[id^=explanation-] > p',
  statement: '#the-statement',
  foldTitle: '[data-part=fold] > summary > h2',
  caption: 'figcaption',
  recap: '[data-part=recap] :is(h2, h3, li, pre)',
};

async function findReaderProblems(page: Page): Promise<string[]> {
  await page.evaluate(`${source}; window.Readability = Readability; undefined`);
  return page.evaluate((passages) => {
    const copyPage = () => document.cloneNode(true) as Document;
    const squeeze = (node: Node) => (node.textContent ?? '').replace(/\s/g, '');
    const article = new Readability(copyPage(), { serializer: (node) => node as Element }).parse()?.content;
    if (!article) return ['no article'];
    const text = squeeze(article);
    const lesson = copyPage();
    for (const extra of lesson.querySelectorAll(
      'dfn > :not(:first-child), [data-part=picture-links], figcaption button',
    ))
      extra.remove();
    const lost = Object.entries(passages).flatMap(([name, selector]) => {
      const all = [...lesson.querySelectorAll(selector)];
      if (all.length === 0) return `no ${name}`;
      return all
        .filter((passage) => !text.includes(squeeze(passage)))
        .map(({ textContent }) => `lost ${name}: ${textContent.slice(0, 80)}`);
    });
    // Without its style sheet, a drawing is black shapes and loose labels.
    const label = article.querySelector('svg text');
    return label ? [...lost, `loose label: ${label.textContent}`] : lost;
  }, PASSAGES);
}

test.describe('as served', () => {
  test.use({ javaScriptEnabled: false });
  for (const slug of lessonSlugs)
    test(`lesson ${slug}: reader view keeps every sentence`, async ({ page }) => {
      await page.goto(`learn/${slug}/`);
      expect(await findReaderProblems(page)).toEqual([]);
    });
});

test('reader view keeps every sentence once the puzzles run', { tag: '@slow' }, async ({ page }) => {
  await openArticle(page, 'cap');
  await revealQuiz(page);
  expect(await findReaderProblems(page)).toEqual([]);

  await page
    .locator('[id^=explanation-] > p dfn > [role=button]')
    .first()
    .evaluate((term) => {
      term.replaceWith(Object.assign(document.createElement('button'), { textContent: term.textContent }));
    });
  expect(await findReaderProblems(page), 'with a term as a button').toContainEqual(
    expect.stringMatching(/^lost explanation/),
  );
});
