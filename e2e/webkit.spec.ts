// A smoke test in Safari's engine. The shared fixtures need a Playwright page, which WebKitGTK cannot provide.
import { expect, test } from '@playwright/test';
import { GOLDEN } from '../src/engine/sim/testing/golden';
import { bundleGoldenRuns } from './support/golden-bundle';
import { type WebKitPage, withWebKitPage } from './support/webkit-page';

const FIGURE = '[data-lesson-figure]';
const PLAY = `${FIGURE} [data-part=start]`;
const PREDICTION = `${FIGURE} [aria-label="Your prediction"]`;

const expectText = (page: WebKitPage, selector: string) =>
  expect.poll(() => page.evaluate(`document.querySelector('${selector}')?.textContent ?? ''`), {
    timeout: 60_000,
  });

test.describe('WebKit', { tag: '@webkit' }, () => {
  test('plays a lesson, and a slider changes the result', ({ baseURL }) =>
    withWebKitPage(async (page) => {
      await page.goto(`${baseURL}learn/neither/`);
      await page.press(PLAY, 'Enter');
      await expectText(page, PREDICTION).toContain('Not at all');
      await page.press(`${PREDICTION} button`, 'Enter');
      await expectText(page, `${FIGURE} [data-part=prediction-feedback]`).toContain('The answer: Once');
      await page.press(`${FIGURE} [aria-label=Time]`, 'End');
      await expectText(page, `${FIGURE} [data-part=result] p`).toContain('The card was charged');
      await page.press(`${FIGURE} [data-control=Retries] input[type=range]`, 'End');
      await page.press(`${FIGURE} [aria-label=Time]`, 'End');
      await expectText(page, `${FIGURE} [data-part=result] p`).toContain('charged 4 times');
    }));

  test('computes the same digests as Node', () =>
    withWebKitPage(async (page) => {
      const code = await bundleGoldenRuns();
      expect(await page.evaluate(`(() => { ${code}\nreturn golden.goldenDigests(); })()`)).toEqual(GOLDEN);
    }));
});
