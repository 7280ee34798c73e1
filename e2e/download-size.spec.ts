// Download budgets, measured on what a browser really requests. Sizes are in kB (1,000 bytes) after gzip.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { routeFrameScripts, waitForPage, waitForShell } from './support/actions';
import { expect, test } from './support/fixtures';
import { lessonSlugs } from './support/lesson-slugs';

const BUDGET_KB = {
  /** What loads before the frame's scripts. */
  initialScripts: 160,
  allScripts: 412,
  fonts: 180,
  preloadedFonts: 90,
  /** A lesson adds its text for the search, and a scene. */
  offline: 1835 + 7 * lessonSlugs.length,
};

const dist = fileURLToPath(new URL('../dist/', import.meta.url));

function expectWithinBudget(budget: keyof typeof BUDGET_KB, paths: string[]): number {
  const sizeKb =
    paths.reduce((sum, path) => sum + gzipSync(readFileSync(join(dist, path)), { level: 9 }).length, 0) /
    1000;
  test.info().annotations.push({ type: budget, description: `${sizeKb} kB` });
  expect(sizeKb, `${budget} were measured`).toBeGreaterThan(0);
  expect.soft(sizeKb, budget).toBeLessThanOrEqual(BUDGET_KB[budget]);
  return sizeKb;
}

test.use({ viewport: { width: 390, height: 844 } });

for (const slug of [null, ...lessonSlugs]) {
  test(`${slug ? `lesson ${slug}` : 'home'}: downloads fit the budget`, { tag: '@size' }, async ({
    page,
    baseURL,
  }) => {
    const toPath = (url: string) => url.slice(baseURL?.length);
    const paths = new Set<string>();
    // Pictures load on demand, when they come near the window.
    page.on(
      'requestfinished',
      (request) => /[./]pictures\./.test(request.url()) || paths.add(toPath(request.url())),
    );
    const getDownloads = (extension: string) => [...paths].filter((path) => path.endsWith(extension));

    const path = slug ? `learn/${slug}/` : '';
    let releaseScripts = () => {};
    const released = new Promise<void>((resolve) => {
      releaseScripts = resolve;
    });
    await routeFrameScripts(page, path, (route) => released.then(() => route.continue()));
    await page.goto(path);
    await waitForShell(page);
    const initialKb = expectWithinBudget('initialScripts', getDownloads('.js'));
    releaseScripts();
    await waitForPage(page);
    await page.waitForLoadState('networkidle');
    expect(expectWithinBudget('allScripts', getDownloads('.js'))).toBeGreaterThan(initialKb);
    expectWithinBudget('fonts', getDownloads('.woff2'));
    const preloads = await page
      .locator('link[rel=preload][as=font]')
      .evaluateAll((links: HTMLLinkElement[]) => links.map(({ href }) => href));
    expectWithinBudget('preloadedFonts', preloads.map(toPath));
  });
}

test('the offline cache fits the budget', { tag: '@size' }, () => {
  const entries = [...readFileSync(join(dist, 'sw.js'), 'utf8').matchAll(/url:"([^"]+)"/g)];
  expectWithinBudget(
    'offline',
    entries.map(([, path = '']) => path),
  );
});

test('a protocol is bundled once for the page and once for workers', { tag: '@slow' }, () => {
  const assets = join(dist, 'assets');
  // The lesson says the same sentence, so its text and the search's are left out. So is the copy of the
  // playgrounds' worker, which only a learner who asks for curves downloads.
  const copies = readdirSync(assets).filter(
    (name) =>
      !/^(?:lesson\.|search-|online\.)/.test(name) &&
      readFileSync(join(assets, name)).includes('The lock service is a single server.'),
  );
  expect(copies).toHaveLength(2);
  const withScene = copies.filter((name) => readFileSync(join(assets, name)).includes('drawMessage'));
  expect(withScene, 'workers draw nothing').toHaveLength(1);
});
