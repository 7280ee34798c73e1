// Runs `npm start` on a copy of the project and tests hot updates and live verification.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { button, part, waitForPage } from './support/actions';
import { startDevServer, waitForFirstBundle } from './support/dev-server';
import { test as base, expect } from './support/fixtures';

const project = fileURLToPath(new URL('../', import.meta.url));
const COPIED =
  'src public lessons/01-neither index.html package.json package-lock.json tsconfig.json vite.config.ts';
const SLOW = { timeout: 60_000 };

const createLesson = (cwd: string) =>
  once(spawn(process.execPath, ['--import', 'tsx', 'src/cli/lesson-new.ts', '30'], { cwd }), 'exit');

const test = base.extend<{ copy: string }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  copy: async ({}, use) => {
    const copy = mkdtempSync(join(tmpdir(), 'faultline with spaces '));
    for (const path of COPIED.split(' ')) cpSync(join(project, path), join(copy, path), { recursive: true });
    symlinkSync(join(project, 'node_modules'), join(copy, 'node_modules'), 'junction');
    await use(copy);
    rmSync(copy, { recursive: true, maxRetries: 3 });
  },
  baseURL: async ({ copy }, use) => {
    const server = await startDevServer(copy);
    await use(server.url);
    await server.stop();
  },
});

test('shows each saved change and reports failed verification', async ({ page, copy }) => {
  const save = (name: string, before: string, after: string) => {
    const file = join(copy, 'lessons/01-neither', name);
    writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
  };
  await waitForFirstBundle(page.request);
  // Workers are bundled separately.
  await page.goto('chaos/');
  await waitForPage(page);
  await button(page, 'Search for a run that breaks it').click();
  await expect(part(page, 'found')).toBeVisible(SLOW);
  await expect(page.getByText(/^This browser runs no worker/)).toHaveCount(0);
  for (const route of ['', 'learn/neither/']) {
    await page.goto(route);
    await waitForPage(page);
  }
  expect(await page.evaluate(() => performance.getEntriesByType('resource').length)).toBeLessThan(100);
  await expect(part(page, 'claims').first()).toContainText('Confirmed:', SLOW);
  await expect(part(page, 'verification')).toHaveCount(0);

  save('lesson.mdx', 'A browser has just', 'WRITE A toaster has just');
  await expect(page.locator('main')).toContainText('A toaster has just');
  await expect(part(page, 'verification')).toContainText('Still to write: A toaster', SLOW);
  save('lesson.mdx', 'title: Succeed', 'title: Return');
  await expect(page.locator('main h1')).toContainText('Return', SLOW);
  save('lesson.ts', '}, 0)', '}, 5)');
  await expect(part(page, 'verification')).toContainText('claim too-late:', SLOW);

  await createLesson(copy);
  await expect(page.locator('main')).toContainText('Lesson 1 of 2', SLOW);
  await page.goto('learn/idempotency-keys/');
  await expect(part(page, 'verification')).toContainText('Still to write', SLOW);
  await page.close();
});

test('finds a lesson created during startup, and clears a build error once it is fixed', async ({
  browser,
  baseURL,
  copy,
}) => {
  // Use an unmonitored page, because this test causes console errors.
  const page = await browser.newPage();
  await createLesson(copy);
  await expect(async () => {
    await page.goto(`${baseURL}learn/idempotency-keys/`);
    await expect(page.locator('main')).toContainText('WRITE');
  }).toPass({ timeout: 90_000 });

  const file = join(copy, 'lessons/30-idempotency-keys/lesson.ts');
  const original = readFileSync(file, 'utf8');
  const error = page.locator('vite-error-overlay');
  writeFileSync(file, `${original} const = ;`);
  await expect(error).toBeAttached(SLOW);
  await page.reload();
  await expect(error).toBeAttached(SLOW);
  writeFileSync(file, original);
  await expect(error).toHaveCount(0, SLOW);
  await expect(page.locator('main')).toContainText('WRITE', SLOW);
  await page.close();
});
