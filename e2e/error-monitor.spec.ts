// Tests the error monitor that every other test relies on.
import { createErrorMonitor, expect, test } from './support/fixtures';

const FAILURES: Record<string, string> = {
  'an error on the console': "console.error('lost')",
  'an exception': "queueMicrotask(() => { throw new Error('lost'); })",
  'a 404 response': "fetch('./nowhere.js')",
  'a third-party request': "fetch('http://example.org/').catch(() => {})",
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
  monitor.allow(/404/, 'the test requests a missing page');
  const response = await page.goto('nothing/here/');
  expect(response?.status(), 'the server has no fallback').toBe(404);
  expect(monitor.errors).toEqual([]);
});
