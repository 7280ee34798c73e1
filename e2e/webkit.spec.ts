// A smoke test in Safari's engine. The shared fixtures need a Playwright page, which WebKitGTK cannot provide.
import { expect, test } from '@playwright/test';
import { GOLDEN } from '../src/engine/sim/testing/golden';
import { bundleGoldenRuns } from './support/golden-bundle';
import { type WebKitPage, withWebKitPage } from './support/webkit-page';

const OPENING = '[data-part=opening]';
const LAB = '[data-part=lab]';

const expectText = (page: WebKitPage, selector: string) =>
  expect.poll(() => page.evaluate(`document.querySelector('${selector}')?.textContent ?? ''`), {
    timeout: 60_000,
  });

test.describe('WebKit', { tag: '@webkit' }, () => {
  test('plays a Live puzzle, and a slider wins it', ({ baseURL }) =>
    withWebKitPage(async (page) => {
      await page.goto(`${baseURL}learn/neither/`);
      await expectText(page, `${OPENING} [data-part=feedback]`).toContain('All is well');
      await page.press(`${OPENING} [data-target=payment]`, 'Enter');
      await expectText(page, `${OPENING} [data-part=feedback]`).toContain('Not yet');
      await page.press(`${OPENING} [aria-label=Undo]`, 'Enter');
      await page.press(`${OPENING} [data-part=controls] input[type=range]`, 'End');
      await expectText(page, `${OPENING} [data-part=feedback]`).toContain('You win');
    }));

  test('a slider changes an embed’s result', ({ baseURL }) =>
    withWebKitPage(async (page) => {
      await page.goto(`${baseURL}embed/network-is-reliable/`);
      await expectText(page, `${LAB} [data-part=headline]`).toMatch(/8\spizzas/);
      await page.press(`${LAB} [data-part=controls] input[type=range]`, 'Home');
      await expectText(page, `${LAB} [data-part=headline]`).toMatch(/6\spizzas/);
    }));

  test('computes the same digests as Node', () =>
    withWebKitPage(async (page) => {
      const code = await bundleGoldenRuns();
      expect(await page.evaluate(`(() => { ${code}\nreturn golden.goldenDigests(); })()`)).toEqual(GOLDEN);
    }));
});
