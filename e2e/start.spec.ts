// Runs `npm start` on a copy of the project, as a learner does over several days.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROXY_PREFIX, startProxy } from '../src/tooling/scripts/proxy.fixture';
import { button, waitForPage } from './support/actions';
import { expect } from './support/fixtures';
import { projectCopyTest as test } from './support/project-copy';
import { startLocalSite } from './support/servers';

test('npm start builds once, works offline, avoids a busy port, works behind a proxy, and offers an update after an edit', {
  tag: '@slow',
}, async ({ browser, copy }) => {
  // Use an unmonitored page, because this test stops its server.
  const page = await browser.newPage();
  let server = await startLocalSite(copy);
  try {
    const { origin, port } = new URL(server.url);
    expect(server.getOutput()).toContain('Building the course');
    await page.goto(`${origin}/learn/neither/#the-quiz`);
    await expect(page).toHaveURL(`${origin}/faultline/learn/neither/#the-quiz`);
    await expect(page.locator('#the-quiz')).toBeInViewport();
    await expect(page.getByRole('contentinfo')).toContainText('works offline');
    expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(server.url);

    const second = await startLocalSite(copy, port);
    await second.stop();
    expect(second.url).not.toBe(server.url);
    expect(second.getOutput()).toContain(`Port ${port} is busy`);
    expect(second.getOutput()).not.toContain('Building');

    for (const stripsPrefix of [true, false]) {
      const hosted = await startLocalSite(copy, '0', stripsPrefix ? [] : ['--prefix', `${PROXY_PREFIX}/`]);
      const proxy = await startProxy(hosted.url, stripsPrefix);
      const tab = await browser.newPage();
      try {
        await tab.goto(`${proxy.url}learn/Neither.html#the-quiz).`);
        await expect(tab, 'behind a proxy').toHaveURL(`${proxy.url}faultline/learn/neither/#the-quiz`);
        await expect(tab.locator('#the-quiz')).toBeInViewport();
      } finally {
        await tab.close();
        proxy.close();
        await hosted.stop();
      }
    }

    await server.stop();
    const sources = page.getByRole('heading', { name: 'Sources' });
    await sources.scrollIntoViewIfNeeded();
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await page.reload();
    await expect(sources, 'a reload keeps the reader’s place').toBeInViewport();

    const article = join(copy, 'lessons/neither/lesson.mdx');
    writeFileSync(article, readFileSync(article, 'utf8').replace('Inside one process,', 'In a toaster,'));
    server = await startLocalSite(copy, port);
    await page.reload();
    await Promise.all([page.waitForEvent('load'), button(page, 'Update').click()]);
    await waitForPage(page);
    await server.stop();
    await page.reload();
    await expect(page.locator('main')).toContainText('In a toaster,');
  } finally {
    await page.close();
    await server.stop();
  }
});
