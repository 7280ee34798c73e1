// The labs, and lessons that were opened or downloaded, work offline, also after an update.

import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SIDE_TOOLS } from '../src/course/side-tools';
import { button, labFrame, openLesson, waitForPage, watchClipboard } from './support/actions';
import { expect, type Page, test } from './support/fixtures';
import { puzzleSlider } from './support/frame';
import { pointerDriver } from './support/input-driver';
import { startIsolatedSite } from './support/isolated-site';
import { openArticle } from './support/lesson-puzzles';
import { completeLesson, copyRunLink, expectLinkOpens, expectProgressRestored } from './support/user-journey';

test('a new user completes the first lesson offline after one visit', { tag: '@firefox' }, async ({
  browser,
}) => {
  let readClipboard = async () => '';
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser, async (newPage) => {
    readClipboard = await watchClipboard(newPage);
  });
  await server.close();
  monitor.allow(
    /learn\/neither\/ \(|ERR_CONNECTION_REFUSED$/,
    'lesson pages try the network before the cache',
  );
  monitor.allow(
    /A ServiceWorker intercepted the request and encountered an unexpected error/,
    'Firefox says this when a navigation cancels a request. A missing file gets another error',
  );
  const input = pointerDriver(page);
  await completeLesson(page, input);
  await expectProgressRestored(page);
  const { link, snapshot } = await copyRunLink(page, input, readClipboard);
  await expectLinkOpens(page, link, snapshot);
  await page.getByRole('main').getByRole('link', { name: 'Lab', exact: true }).click();
  await page.getByRole('link', { name: 'Paxos cluster' }).click();
  await expect(labFrame(page)).toContainText('3 acceptors');
  monitor.allow(/teach\/ \(/, 'the teachers’ page tries the network before the cache');
  for (const { address, name } of SIDE_TOOLS) {
    await page.goto(`.${address}`);
    await waitForPage(page);
    await expect(page).toHaveTitle(`${name} · Faultline`);
  }
  await cleanUp();
});

test('long pages and drills open offline', async ({ browser }) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser);
  await server.close();
  monitor.allow(/ERR_CONNECTION_REFUSED/, 'long pages try the network before the cache');
  await page.goto('course/');
  await expect(page.getByRole('list', { name: 'Three lengths' })).toBeVisible();
  await page.goto('practice/?topic=clocks');
  await expect(page.locator('main details[open] a[href*="play/"]').first()).toBeVisible();
  await page.goto('glossary/#quorum');
  await expect(page.locator('#quorum')).toBeInViewport();
  await page.goto('practice/strongest-model/');
  await button(page, 'Try one yourself').click();
  await expect(button(page, 'Causal')).toBeVisible();
  await cleanUp();
});

const OFFLINE_ERRORS = /learn\/|assets\/lesson\.|REFUSED|ERR_FAILED/;
const downloadButton = (page: Page) => button(page, /^Download the course \(\d(\.\d)? MB\)$/);

async function expectLessonWorks(page: Page, slug: string): Promise<void> {
  const frame = await openArticle(page, slug);
  await puzzleSlider(frame).press('End');
  await expect(frame).toHaveAttribute('data-tone');
}

async function expectLessonMissing(page: Page, slug: string): Promise<void> {
  await page.goto(`learn/${slug}/`);
  await expect(page.locator('h1')).toHaveText('This lesson isn’t downloaded yet');
}

/** Simulates a release by renaming every lesson's script. */
function simulateRelease(root: string): void {
  const renameScripts = (text: string) => text.replace(/(lesson\.[a-z-]+\.)([\w-]+\.js)/g, '$1new$2');
  let worker = renameScripts(readFileSync(join(root, 'sw.js'), 'utf8'));
  for (const name of readdirSync(join(root, 'assets')).filter((item) => item.endsWith('.js'))) {
    const file = join(root, 'assets', name);
    const text = readFileSync(file, 'utf8');
    if (renameScripts(text) !== text) {
      writeFileSync(file, renameScripts(text));
      worker = worker.replace(`${name}",revision:null`, `${name}",revision:"new"`);
    }
    renameSync(file, renameScripts(file));
  }
  writeFileSync(join(root, 'sw.js'), worker);
}

test('opened lessons work offline; other lessons and failed downloads show instructions', {
  tag: '@slow',
}, async ({ browser }) => {
  const { server, monitor, page, cleanUp } = await startIsolatedSite(browser, undefined, 'learn/cap/');
  await expect(downloadButton(page)).toBeVisible();
  await openLesson(page, 'sagas');
  await expect(downloadButton(page)).toBeVisible();
  await server.close();
  monitor.allow(OFFLINE_ERRORS, 'the server is gone');
  for (const slug of ['cap', 'sagas']) await expectLessonWorks(page, slug);
  await page.goto('course/summary/');
  await waitForPage(page);
  await button(page, 'Start the test').click();
  await expect(page.locator('[data-part=panel]')).toBeVisible();
  await button(page, 'Stop').click();
  await expect(page.getByText(/lessons aren’t downloaded yet/)).toBeVisible();
  await expectLessonMissing(page, 'paxos');
  await downloadButton(page).click();
  await expect(page.getByText(/^The download stopped/)).toBeVisible();
  await cleanUp();
});

for (const cachedContent of ['one lesson', 'the course', 'an old version that precached all lessons']) {
  test(`an update first downloads the previously cached lessons: ${cachedContent}`, async ({ browser }) => {
    const { root, server, monitor, page, cleanUp } = await startIsolatedSite(
      browser,
      undefined,
      'learn/cap/',
    );
    await expect(downloadButton(page)).toBeVisible();
    await page.goto('course/');
    await expect(downloadButton(page)).toBeVisible();
    if (cachedContent === 'the course') {
      await downloadButton(page).click();
      await expect(page.getByText('The whole course works offline.')).toBeVisible();
    } else if (cachedContent !== 'one lesson')
      await page.evaluate((url) => caches.delete(`lessons of ${url}`), server.url);
    simulateRelease(root);
    await page.evaluate(async () => void (await navigator.serviceWorker.ready).update());
    await expect(button(page, 'Update')).toBeVisible({ timeout: 60_000 });
    await server.close();
    monitor.allow(OFFLINE_ERRORS, 'the server is gone');
    await Promise.all([page.waitForEvent('load'), button(page, 'Update').click()]);
    await waitForPage(page);
    await Promise.all([page.waitForRequest(/lesson\.cap\.new/), expectLessonWorks(page, 'cap')]);
    await (cachedContent === 'one lesson' ? expectLessonMissing : expectLessonWorks)(page, 'paxos');
    await cleanUp();
  });
}
