// What an author gets from `npm start`, on a copy of the project: few files per page, each change at once, and live proofs.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { test as base, expect } from './support/fixtures';
import { button, part, ready } from './support/steps';

const project = fileURLToPath(new URL('../', import.meta.url));
const COPIED =
  'src public lessons/01-neither index.html package.json package-lock.json tsconfig.json vite.config.ts';
const SLOW = { timeout: 60_000 };

const makeLesson = (cwd: string) =>
  once(spawn(process.execPath, ['--import', 'tsx', 'src/cli/lesson-new.ts', '30'], { cwd }), 'exit');

const test = base.extend<{ copy: string }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from this pattern what a fixture needs.
  copy: async ({}, use) => {
    const copy = mkdtempSync(join(tmpdir(), 'faultline with spaces '));
    for (const path of COPIED.split(' ')) cpSync(join(project, path), join(copy, path), { recursive: true });
    symlinkSync(join(project, 'node_modules'), join(copy, 'node_modules'), 'junction');
    await use(copy);
    rmSync(copy, { recursive: true, maxRetries: 3 });
  },
  baseURL: async ({ copy }, use) => {
    // A test that builds leaves NODE_ENV at production in its process, and this one may come after it.
    const env = { ...process.env, NODE_ENV: 'development' };
    const server = spawn(process.execPath, ['src/tooling/scripts/vite.mjs', '--host', '127.0.0.1'], {
      cwd: copy,
      env,
    });
    const ended = once(server, 'exit');
    let said = '';
    for (const stream of [server.stdout, server.stderr]) {
      stream.on('data', (text) => {
        said += stripVTControlCharacters(String(text));
      });
    }
    try {
      await expect.poll(() => said, SLOW).toMatch(/http:\S+\//);
      await use(/http:\S+\//.exec(said)?.[0]);
    } finally {
      server.kill();
      await ended;
    }
  },
});

test('while you write, the page shows each change, and says which proofs fail', async ({ page, copy }) => {
  const save = (name: string, before: string, after: string) => {
    const file = join(copy, 'lessons/01-neither', name);
    writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
  };
  // Until the first bundle is there, Vite shows a page of its own.
  await expect.poll(async () => (await page.request.get('')).text(), SLOW).toContain('id="root"');
  // Workers are bundled apart from the pages.
  await page.goto('chaos/');
  await ready(page);
  await button(page, 'Search for a run that breaks it').click();
  await expect(part(page, 'found')).toBeVisible(SLOW);
  await expect(page.getByText(/^This browser runs no worker/)).toHaveCount(0);
  for (const route of ['', 'learn/neither/']) {
    await page.goto(route);
    await ready(page);
  }
  expect(await page.evaluate(() => performance.getEntriesByType('resource').length)).toBeLessThan(100);
  await expect(part(page, 'claims').first()).toContainText('Confirmed:', SLOW);
  await expect(part(page, 'proofs')).toHaveCount(0);

  save('lesson.mdx', 'A browser has just', 'WRITE A toaster has just');
  await expect(page.locator('main')).toContainText('A toaster has just');
  await expect(part(page, 'proofs')).toContainText('Still to write: A toaster', SLOW);
  save('lesson.mdx', 'title: Succeed', 'title: Return');
  await expect(page.locator('main h1')).toContainText('Return', SLOW);
  save('lesson.ts', '}, 0)', '}, 5)');
  await expect(part(page, 'proofs')).toContainText('claim too-late:', SLOW);

  await makeLesson(copy);
  await expect(page.locator('main')).toContainText('Lesson 1 of 2', SLOW);
  await page.goto('learn/idempotency-keys/');
  await expect(part(page, 'proofs')).toContainText('Still to write', SLOW);
  await page.close();
});

test('a lesson that is made while the server starts is found, and an error goes when you fix it', async ({
  browser,
  baseURL,
  copy,
}) => {
  // Not the watched page of the other tests: errors in the console are the point here.
  const page = await browser.newPage();
  await makeLesson(copy);
  await expect(async () => {
    await page.goto(`${baseURL}learn/idempotency-keys/`);
    await expect(page.locator('main')).toContainText('WRITE');
  }).toPass({ timeout: 90_000 });

  const file = join(copy, 'lessons/30-idempotency-keys/lesson.ts');
  const good = readFileSync(file, 'utf8');
  const error = page.locator('vite-error-overlay');
  writeFileSync(file, `${good} const = ;`);
  await expect(error).toBeAttached(SLOW);
  await page.reload();
  await expect(error).toBeAttached(SLOW);
  writeFileSync(file, good);
  await expect(error).toHaveCount(0, SLOW);
  await expect(page.locator('main')).toContainText('WRITE', SLOW);
  await page.close();
});
