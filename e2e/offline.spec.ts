// With the network off: the lab and the lessons that were opened or downloaded work, also after a new version.
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Page, test } from './support/fixtures';
import { pointer } from './support/hands';
import { ownServer } from './support/own-server';
import { button, openLesson, ready, result, watchClipboard } from './support/steps';
import { copyTheLink, findTheProgress, sees, walkTheLesson } from './support/walk';

test('a stranger learns lesson 01 with the network off after one visit', { tag: '@firefox' }, async ({
  browser,
}) => {
  let copied = async () => '';
  const { server, watch, page, end } = await ownServer(browser, async (fresh) => {
    copied = await watchClipboard(fresh);
  });
  await server.close();
  watch.allow(
    /learn\/neither\/ \(|ERR_CONNECTION_REFUSED$/,
    'a lesson is asked for first, and drawn here without an answer',
  );
  const hands = pointer(page);
  await walkTheLesson(page, hands);
  await findTheProgress(page);
  const { link, told } = await copyTheLink(page, hands, copied);
  await sees(page, link, told);
  await page.getByLabel('Scenario', { exact: true }).selectOption({ label: 'Are you there?' });
  await expect(page.getByRole('figure', { name: 'Are you there?' })).toBeVisible();
  await page.goto('gallery/');
  await ready(page);
  await end();
});

const OFFLINE = /learn\/|assets\/lesson\.|REFUSED|ERR_FAILED/;
const download = (page: Page) => button(page, /^Download the course \(\d\.\d MB\)$/);
const works = async (page: Page, slug: string) =>
  expect(result(await openLesson(page, slug))).not.toBeEmpty();

async function isMissing(page: Page, slug: string): Promise<void> {
  await page.goto(`learn/${slug}/`);
  await expect(page.locator('h1')).toHaveText('This lesson isn’t downloaded yet');
}

/** Gives the script of every lesson a new name, as a new version does. */
function release(root: string): void {
  const renamed = (text: string) => text.replace(/(lesson\.[a-z-]+\.)([\w-]+\.js)/g, '$1new$2');
  let worker = renamed(readFileSync(join(root, 'sw.js'), 'utf8'));
  for (const name of readdirSync(join(root, 'assets')).filter((each) => each.endsWith('.js'))) {
    const file = join(root, 'assets', name);
    const text = readFileSync(file, 'utf8');
    if (renamed(text) !== text) {
      writeFileSync(file, renamed(text));
      worker = worker.replace(`${name}",revision:null`, `${name}",revision:"new"`);
    }
    renameSync(file, renamed(file));
  }
  writeFileSync(join(root, 'sw.js'), worker);
}

test('opened lessons work offline; the others say what to do, and so does a failed download', {
  tag: '@smoke',
}, async ({ browser }) => {
  const { server, watch, page, end } = await ownServer(browser, undefined, 'learn/cap/');
  await expect(download(page)).toBeVisible();
  await openLesson(page, 'sagas');
  await expect(download(page)).toBeVisible();
  await server.close();
  watch.allow(OFFLINE, 'the server is gone');
  for (const slug of ['cap', 'sagas']) await works(page, slug);
  await isMissing(page, 'paxos');
  await download(page).click();
  await expect(page.getByText(/^The download stopped/)).toBeFocused();
  await end();
});

for (const had of ['one lesson', 'the course', 'a version that kept everything']) {
  test(`a new version first fetches what you had: ${had}`, async ({ browser }) => {
    const { root, server, watch, page, end } = await ownServer(browser, undefined, 'learn/cap/');
    await expect(download(page)).toBeVisible();
    await page.goto('course/');
    await expect(download(page)).toBeVisible();
    if (had === 'the course') {
      await download(page).click();
      await expect(page.getByText('The whole course works offline.')).toBeVisible();
    } else if (had !== 'one lesson')
      await page.evaluate((url) => caches.delete(`lessons of ${url}`), server.url);
    release(root);
    await page.evaluate(async () => void (await navigator.serviceWorker.ready).update());
    await expect(button(page, 'Take it')).toBeVisible({ timeout: 60_000 });
    await server.close();
    watch.allow(OFFLINE, 'the server is gone');
    await Promise.all([page.waitForEvent('load'), button(page, 'Take it').click()]);
    await ready(page);
    await Promise.all([page.waitForRequest(/lesson\.cap\.new/), works(page, 'cap')]);
    await (had === 'one lesson' ? isMissing : works)(page, 'paxos');
    await end();
  });
}
