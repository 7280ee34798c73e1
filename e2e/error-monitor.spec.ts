// Tests the error monitor that every other test relies on.
import { createErrorMonitor, expect, test } from './support/fixtures';

const FAILURES: Record<string, string> = {
  'an error on the console': "console.error('lost')",
  'an exception': "queueMicrotask(() => { throw new Error('lost'); })",
  'a file that is not there': "fetch('./nowhere.js')",
  'another host': "fetch('http://example.org/').catch(() => {})",
};

for (const [title, script] of Object.entries(FAILURES)) {
  test(`reports ${title}`, async ({ browser, baseURL }) => {
    if (!baseURL) throw new Error('baseURL is not set');
    const context = await browser.newContext({ baseURL });
    const monitor = createErrorMonitor(new URL(baseURL).origin);
    monitor.add(context);
    await context.route('**/failure.html', (route) =>
      route.fulfill({
        contentType: 'text/html',
        body: `<!doctype html><link rel="icon" href="data:,"><script>${script}</script>`,
      }),
    );
    const page = await context.newPage();
    await page.goto('failure.html');
    await expect.poll(() => monitor.errors).not.toEqual([]);
    await context.close();
  });
}

test('ignores errors that a test allows', async ({ page, monitor }) => {
  monitor.allow(/404/, 'it asks for a page that is not there');
  const response = await page.goto('nothing/here/');
  expect(response?.status(), 'the server has no fallback').toBe(404);
  expect(monitor.errors).toEqual([]);
});

test('axe rejects an image without a name', async ({ page, axe }) => {
  await page.route('**/broken.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: '<!doctype html><html lang="en"><title>x</title><link rel="icon" href="data:,"><main><h1>x</h1><img src="data:image/gif;base64,R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw=="></main></html>',
    }),
  );
  await page.goto('broken.html');
  await expect(axe('an image without a name')).rejects.toThrow('image-alt');
});
