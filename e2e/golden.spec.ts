// The simulator's golden runs must have the same digests in every browser as in Node.

import { GOLDEN } from '../src/sim/testing/golden';
import { expect, type Page, test } from './support/fixtures';
import { bundleGoldenRuns } from './support/golden-bundle';

async function computeDigests(page: Page, code: string): Promise<Record<string, string>> {
  await page.goto('about:blank');
  await page.addScriptTag({ content: code });
  return page.evaluate('golden.goldenDigests()');
}

test('computes the same digests as Node', { tag: '@firefox' }, async ({ page }) => {
  expect(await computeDigests(page, await bundleGoldenRuns())).toEqual(GOLDEN);
});

test('detects a JavaScript engine that gets one multiplication wrong', { tag: '@firefox' }, async ({
  page,
}) => {
  const code = await bundleGoldenRuns();
  const faultyImul =
    'const { imul } = Math; let n = 0; Math.imul = (a, b) => imul(a, b) ^ (++n === 5000 ? 1 : 0);';
  expect(await computeDigests(page, `{ ${faultyImul} }\n${code}`)).not.toEqual(GOLDEN);
});
