// The addresses of the coding exercises, the design editor, the fuzzer's page and replaced puzzles, and the work that learners have left.

import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { button, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';

const readRelease = (name: string, release = 'v1-0-0') =>
  readFileSync(new URL(`../src/web/pages/releases/${release}/${name}`, import.meta.url), 'utf8');

async function download(page: Page, name: string, scope: Page | Locator = page): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(scope, name).click()]);
  expect(file.suggestedFilename()).toMatch(/\.txt$/);
  return readFileSync(await file.path(), 'utf8');
}

for (const [path, target] of [
  ['exercises/', 'course/'],
  ['exercises/raft-replication/', 'learn/raft-log/'],
  ['exercises/design/', 'learn/correct/'],
  ['design/', 'learn/correct/'],
  ['chaos/', 'learn/correct/'],
] as const)
  test(`/${path} says that it is retired, and leads to /${target}`, async ({ page, baseURL }) => {
    expect((await page.goto(path))?.status()).toBe(200);
    await waitForPage(page);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('retired');
    await expect(page.getByRole('button', { name: /^Download/ })).toHaveCount(0);
    await page.getByRole('main').getByRole('link').last().click();
    await expect(page).toHaveURL(baseURL + target);
  });

for (const [retired, successor] of [
  ['close-the-fence', 'build-the-fence'],
  ['distrust-the-lock', 'repeat-a-token'],
])
  test(`the Lab and the embed of ${retired} lead to ${successor}`, async ({ page, baseURL }) => {
    await page.goto(`lab/#scenario=puzzle-${retired}`);
    const link = page.getByText('The new puzzle is').getByRole('link');
    const title = await link.innerText();
    await link.click();
    await expect(page).toHaveURL(`${baseURL}play/${successor}/`);
    expect((await page.goto(`embed/puzzle-${retired}/#s=v2.old`))?.status()).toBe(200);
    await expect(page.getByRole('heading', { level: 1 })).toContainText(title);
  });

test('code from 1.0.0 can be downloaded on its page and in the footer', async ({ page, axe }) => {
  const text = readRelease('progress.json');
  const { exercises } = JSON.parse(text) as { exercises: Record<string, { drafts: { source: string }[] }> };
  const [slug, { drafts = [] } = {}] = Object.entries(exercises)[0] ?? [];
  expect(drafts).not.toEqual([]);
  await page.goto(`exercises/${slug}/`);
  await waitForPage(page);
  await page
    .getByLabel('A file with progress')
    .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  await expect(page.getByText('Added from progress.json')).toBeVisible();
  await page.reload();
  await expect(button(page, 'Download your drafts')).toBeVisible();
  await axe('a retired exercise');
  for (const name of ['Download your drafts', 'Download your code']) {
    const code = await download(page, name);
    for (const { source } of drafts) expect(code).toContain(source);
  }
});

test('the code in a link from 1.0.0 can be downloaded', async ({ page }) => {
  await page.goto(/^exercises.*/m.exec(readRelease('links.txt'))?.[0] ?? '');
  expect(await download(page, 'Download the link’s code')).toContain('node.on');
});

test('a design from 2.0.0 shows as text, and saved designs can be downloaded', async ({ page, axe }) => {
  await page.goto(/^design.*/m.exec(readRelease('links.txt', 'v2-0-0'))?.[0] ?? '');
  await expect(page.getByRole('region', { name: 'The design in your link' })).toContainText('Reply “ok”');
  const buffer = Buffer.from(readRelease('progress.json', 'v2-0-0'));
  await page
    .getByLabel('A file with progress')
    .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
  await expect(page.getByText('Added from progress.json')).toBeVisible();
  await page.reload();
  await expect(button(page.getByRole('main'), 'Download your designs')).toBeVisible();
  await axe('the retired design editor');
  for (const role of ['main', 'contentinfo'] as const)
    expect(await download(page, 'Download your designs', page.getByRole(role))).toContain('- Reply “ok”');
});
