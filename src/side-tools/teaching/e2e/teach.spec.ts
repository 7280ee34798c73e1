// From the teachers' page to a table of grades.

import { readFileSync } from 'node:fs';
import { button, waitForPage } from '#e2e/support/actions';
import { expect, type Page, test } from '#e2e/support/fixtures';
import { quiz } from '../../../../lessons/outbox/lesson';
import puzzles from '../../../../lessons/outbox/puzzles';

async function download(page: Page, name: string) {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') };
}

test('a teacher assigns work, and grades three files of which one is damaged', async ({ page, axe }) => {
  await page.goto('');
  await waitForPage(page);
  await page.getByRole('contentinfo').getByRole('link', { name: /teach/i }).click();
  await page.getByLabel('Title').fill('Week 1');
  await page.getByText(/^Choose lessons/).click();
  await page.getByRole('checkbox', { name: 'Transactional outbox', exact: true }).check();
  await page.getByText(/^Choose coding exercises/).click();
  await page.getByRole('checkbox', { name: /^Ship every paid order/ }).check();
  await axe('the teachers’ page');
  await page.getByRole('link', { name: 'See it as a student' }).click();

  await page.getByRole('link', { name: /Ship every paid order/ }).click();
  await page.getByRole('tab', { name: 'Hints' }).click();
  await page.getByText('Show our solution').click();
  await expect(page.getByLabel('Our solution')).toBeVisible();
  await page.getByRole('link', { name: 'Back to your assignment: Week 1' }).click();
  await button(page, 'Download my work').click();
  await expect(page.getByText('Enter your name')).toBeVisible();
  await page.getByLabel('Your name').fill('Ann Lee');
  await page.getByLabel('Student ID').fill('S1');
  const ann = await download(page, 'Download my work');
  expect(ann.name).toBe('ann-lee-s1-week-1.json');
  await axe('an assignment');

  await page.evaluate(() => history.go(-3));
  await expect(page.getByLabel('Title')).toHaveValue('Week 1');
  const source = readFileSync(new URL('../../exercises/content/outbox/solution.js', import.meta.url), 'utf8');
  const exercises = [
    { slug: 'outbox', source, hints: 0, hasViewedSolution: false, hasComparedSolution: false },
  ];
  const texts = [
    ann.text,
    ann.text.slice(0, 60),
    JSON.stringify({ ...JSON.parse(ann.text), student: 'Bob', studentId: 'S2', exercises }),
  ];
  await page.locator('main input[type=file]').setInputFiles(
    texts.map((text, i) => ({
      name: `${i}.json`,
      mimeType: 'application/json',
      buffer: Buffer.from(text),
    })),
  );
  await expect(page.getByText('2 files graded, 1 with an error, 2 with a warning.')).toBeVisible({
    timeout: 120_000,
  });
  const csv = await download(page, 'Download grades.csv');
  const [headings, annRow, , bobRow] = csv.text.split('\r\n');
  const maximum = quiz.length + puzzles.length + 1;
  expect(headings).toContain('"assignment","score","maximum score"');
  expect(annRow).toContain(`"Week 1","0","${maximum}"`);
  expect(bobRow).toContain(`"Week 1","1","${maximum}"`);
  expect(csv.text.trimEnd().split('\r\n').slice(1)).toEqual([
    expect.stringMatching(/^"Ann Lee","S1".*"No work on.*"not started","","0","yes","no","0"(,"no"){7}$/),
    expect.stringMatching(/^"","","1.json","The file is damaged/),
    expect.stringMatching(/^"Bob".*"passed","","0","no","no","0"(,"no"){7}$/),
  ]);
});

test('a cut-off link says so, and a title without spaces fits a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`assignment/#v=2&title=${'W'.repeat(80)}&lessons=cap`);
  await expect(page.getByText('This link is damaged')).toBeVisible();
  const lesson = page.getByRole('link', { name: /Left to do: .* questions$/ });
  await expect(lesson).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await lesson.click();
  await expect(page.getByRole('link', { name: /^Back to your assignment/ })).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});

test('a picture is saved as an image, and embedded with a link back', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('learn/outbox/');
  await waitForPage(page);
  const picture = page.locator('[data-picture=saveFirst]');
  await picture.scrollIntoViewIfNeeded();
  await expect(picture).toHaveAttribute('data-awake');
  await picture.getByRole('slider').press('Home');
  const verdict = await picture.getByRole('status').textContent();
  await button(picture, 'Save or embed').click();
  expect(await download(page, 'Save as an image')).toMatchObject({
    name: 'faultline-outbox-saveFirst.png',
    text: expect.stringMatching(/^.PNG/),
  });
  await button(page, 'Copy the embed code').click();
  const code = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto(/src="([^"]+)"/.exec(code)?.[1] ?? '');
  await expect(page.locator('[data-part=verdict]')).toHaveText(verdict ?? '');
  await expect(page.getByRole('link', { name: /^From the lesson/ })).toHaveAttribute(
    'href',
    '../learn/outbox/',
  );
  await page.goto('picture/#outbox/constructor');
  await expect(page.getByText('This picture is no longer in the course.')).toBeVisible();
});
