// The site where teachers put it: on restrictive hosts, in a course platform's frame, and as a link in a chat.

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { button, getByPart, labFrame, openLabScenario, openLesson, waitForPage } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { startIsolatedSite } from './support/isolated-site';
import { openArticle } from './support/lesson-puzzles';
import { lessonSlugs, listArticlePuzzleIds } from './support/lesson-slugs';
import { openFramed } from './support/open-framed';
import { withPolicy } from './support/with-policy';

const dist = fileURLToPath(new URL('../dist/', import.meta.url));
const LOAD_FAILURE = 'Part of this page didn’t load';

async function search(page: Page): Promise<void> {
  await button(page, 'Search').click();
  await page.getByRole('searchbox').fill('thundering herd');
}

async function expectWorkingSite(page: Page): Promise<void> {
  await openArticle(page, 'neither');
  await getByPart(page, 'quiz').scrollIntoViewIfNeeded();
  await expect(getByPart(page, 'quiz').locator('[data-part=stage]').first()).toBeVisible();
  await search(page);
  await expect(
    page
      .getByRole('dialog')
      .getByRole('link', { name: /thundering herd/i })
      .first(),
  ).toBeVisible();
  await expect(page.getByText(/didn’t load/).filter({ visible: true })).toHaveCount(0);
  await page.goto('play/unpaid-pizza/');
  await waitForPage(page);
  await openLabScenario(page, 'neither');
}

test('works on a host that hides names with a leading underscore or dot', { tag: '@slow' }, async ({
  page,
  context,
}) => {
  const hiddenName = /(^|[\\/])[_.]/;
  expect(
    readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((file) => hiddenName.test(file)),
  ).toEqual([]);
  await context.route(hiddenName, (route) => route.fulfill({ status: 404 }));
  await expectWorkingSite(page);
});

withPolicy("script-src 'self'")('works without inline scripts', { tag: '@slow' }, async ({ page }) => {
  await expectWorkingSite(page);
});

test.describe('a script that fails to load', () => {
  test.beforeEach(({ monitor }) =>
    monitor.allow(/404|dynamically imported module/, 'a script is missing on purpose'),
  );
  const removeScript = (page: Page, name: string) =>
    page.route(`**/assets/${name}*.js`, (route) => route.fulfill({ status: 404 }));

  for (const [name, path] of [
    ['index-', 'learn/neither/'],
    ['start-', ''],
    ['lesson.neither.', 'learn/neither/'],
    ['lesson.idempotency-keys.puzzles', 'play/unpaid-pizza/'],
    ['LabPage', 'lab/'],
    ['LabRun', 'lab/#scenario=neither'],
    ['EmbedPage', 'embed/neither/'],
  ] as const) {
    test(`${name} on /${path} gets a message, whose button recovers`, async ({ page }) => {
      await removeScript(page, name);
      await page.goto(path);
      await expect(page.getByText(LOAD_FAILURE)).toBeInViewport();
      await page.unrouteAll();
      await Promise.all([page.waitForEvent('load'), button(page, 'Reload').press('Enter')]);
      await waitForPage(page);
      await expect(page.getByText(LOAD_FAILURE)).toHaveCount(0);
    });
  }

  test('the boot script leaves a message above the text', async ({ page }) => {
    await removeScript(page, 'boot-');
    await page.goto('learn/neither/');
    await expect(page.getByText('scripts are switched off or didn’t load')).toBeInViewport();
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  });

  test('the Lab, the quiz and the search each get a message', async ({ page, axe }) => {
    for (const name of ['LabRun', 'SavedQuestion', 'search-lessons']) await removeScript(page, name);
    await page.goto('lab/#scenario=neither');
    await expect(page.getByText(LOAD_FAILURE)).toBeInViewport();
    await axe('the message', '#load-failure');
    await button(page, 'Dismiss').click();
    await expect(page.getByText(LOAD_FAILURE)).toHaveCount(0);
    await openLesson(page, 'neither');
    await getByPart(page, 'quiz').scrollIntoViewIfNeeded();
    await expect(page.getByText('The quiz didn’t load')).toBeVisible();
    await search(page);
    await expect(page.getByText('The search didn’t load')).toBeVisible();
  });
});

test.describe('a filter that answers with its own page', () => {
  test.beforeEach(({ monitor }) =>
    monitor.allow(/MIME|module|Unexpected token/, 'a file is replaced on purpose'),
  );
  for (const [file, contentType, path] of [
    ['index-*.js', 'text/javascript', 'learn/neither/'],
    ['style-*.css', 'text/html', 'learn/neither/'],
    ['LabRun*.js', 'text/html', 'lab/#scenario=neither'],
  ] as const) {
    test(`in place of ${file} is reported as a file that didn’t load`, async ({ page }) => {
      await page.route(`**/assets/${file}`, (route) =>
        route.fulfill({ contentType, body: '<h1>Blocked</h1>' }),
      );
      await page.goto(path);
      await expect(page.getByText(LOAD_FAILURE)).toBeInViewport();
      if (path.startsWith('lab'))
        await expect(page.getByText('A file of this page didn’t load')).toBeVisible();
    });
  }

  test('is not cached as a lesson', async ({ browser }) => {
    const { context, page, cleanUp } = await startIsolatedSite(browser, undefined, 'course/');
    await context.route('**/assets/lesson.paxos.*', (route) =>
      route.fulfill({ contentType: 'text/html', body: '<h1>Blocked</h1>' }),
    );
    await page.getByRole('button', { name: /^Download the course/ }).click();
    await expect(page.getByText(/^The download stopped/)).toBeVisible();
    await cleanUp();
  });
});

test.describe('in a course platform’s frame', () => {
  const RUN = 'lab/#scenario=neither';
  const WARNING = 'This page is inside another site';
  test.beforeEach(({ monitor }) =>
    monitor.allow(/\/\/localhost|404/, 'the platform is another site, without an icon'),
  );

  test('a page warns, and links to itself in a tab', async ({ page, context, baseURL }) => {
    const frame = await openFramed(page, baseURL + RUN);
    await expect(frame.getByText(WARNING)).toBeVisible();
    const [tab] = await Promise.all([
      context.waitForEvent('page'),
      frame.getByRole('link', { name: 'in a new tab' }).click(),
    ]);
    await expect(tab).toHaveURL(baseURL + RUN);
    await expect(labFrame(tab)).toBeVisible();
    await expect(tab.getByText(WARNING)).toHaveCount(0);
  });

  test('a puzzle warns too, but an embed does not', async ({ page, baseURL }) => {
    await expect((await openFramed(page, `${baseURL}play/unpaid-pizza/`)).getByText(WARNING)).toBeVisible();
    const embed = await openFramed(page, `${baseURL}embed/neither/`);
    await expect(embed.locator('html')).toHaveAttribute('data-hydrated');
    await expect(embed.getByText(WARNING)).toHaveCount(0);
  });

  test('a sandbox that blocks modules gets a message with the address', async ({
    page,
    baseURL,
    monitor,
  }) => {
    monitor.allow(/CORS|ERR_FAILED|dynamically imported module/, 'the frame has no origin');
    const frame = await openFramed(page, baseURL + RUN, 'sandbox="allow-scripts"');
    await expect(frame.getByRole('alert').getByRole('link')).toHaveText(baseURL + RUN);
  });
});

test('every lesson and puzzle has a preview image of its own', { tag: '@slow' }, async ({ request }) => {
  const puzzleIds = lessonSlugs.flatMap(listArticlePuzzleIds);
  expect(puzzleIds).toContain('pay-twice');
  const paths = ['', ...lessonSlugs.map((slug) => `learn/${slug}/`), ...puzzleIds.map((id) => `play/${id}/`)];
  const images = new Set<string>();
  for (const path of paths) {
    const html = readFileSync(`${dist}${path}index.html`, 'utf8');
    expect(/"og:image" content="([^"]+)"/.exec(html)?.[1]).toContain(`/${path}preview.png`);
    const png = await (await request.get(`${path}preview.png`)).body();
    expect([png.readUInt32BE(16), png.readUInt32BE(20)], `the size of ${path}`).toEqual([1200, 630]);
    images.add(png.toString('base64'));
  }
  expect(images.size).toBe(paths.length);
  expect(readFileSync(`${dist}sw.js`, 'utf8')).not.toContain('preview.png');
});

test('a lesson links to a report, only if the build knows its repository', {
  tag: '@slow',
}, async ({ page }) => {
  const repository = /href="([^"]+)">the repository/.exec(
    readFileSync(`${dist}about/index.html`, 'utf8'),
  )?.[1];
  await openLesson(page, 'neither');
  const link = page.getByRole('link', { name: 'Report a mistake' });
  await expect(link).toHaveCount(repository ? 1 : 0);
  if (repository) await expect(link).toHaveAttribute('href', /\/issues\/new\?.*Unknown\+outcomes/);
});
