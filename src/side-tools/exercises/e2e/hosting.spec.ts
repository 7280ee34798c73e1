// The exercises on hosts that restrict or lose their scripts.
import { button, getByPart } from '#e2e/support/actions';
import { expect, type Page, test } from '#e2e/support/fixtures';
import { withPolicy } from '#e2e/support/with-policy';

async function testStarterCode(page: Page): Promise<void> {
  await page.goto('exercises/neither/');
  await button(page, 'Test').click();
}

withPolicy("script-src 'self'")(
  'an exercise asks for WebAssembly if the host forbids it',
  { tag: '@slow' },
  async ({ page }) => {
    await testStarterCode(page);
    await expect(page.getByText("add 'wasm-unsafe-eval'").filter({ visible: true }).first()).toBeVisible();
    await expect(page.getByText('Check your connection')).toHaveCount(0);
  },
);

withPolicy("worker-src 'none'")(
  'an exercise asks for workers if the host forbids them',
  async ({ page, monitor }) => {
    monitor.allow(/worker/i, 'the policy forbids workers');
    await testStarterCode(page);
    await expect(page.getByText("allow worker-src 'self'").filter({ visible: true }).first()).toBeVisible();
  },
);

withPolicy("default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' data:")(
  'runs code under the policy that the guide recommends',
  async ({ page }) => {
    await testStarterCode(page);
    await expect(getByPart(page, 'step')).toBeVisible();
  },
);

test('an editor that fails to load gets a message, whose button recovers', async ({ page, monitor }) => {
  monitor.allow(/404|dynamically imported module/, 'a script is missing on purpose');
  const message = page.getByText('Part of this page didn’t load');
  await page.route('**/assets/*.Workbench*.js', (route) => route.fulfill({ status: 404 }));
  await page.goto('exercises/neither/');
  await expect(message).toBeInViewport();
  await page.unrouteAll();
  await button(page, 'Reload').press('Enter');
  await expect(button(page, 'Test')).toBeVisible();
  await expect(message).toHaveCount(0);
});
