// The simulator's golden runs must have the same digests in every browser as in Node.

import { GOLDEN } from '../src/engine/sim/testing/golden.fixture';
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

test('detects a JavaScript engine that occasionally multiplies wrongly', { tag: '@firefox' }, async ({
  page,
}) => {
  const code = await bundleGoldenRuns();
  // A single wrong bit can go unnoticed, because a random draw may not use its lowest bit.
  const faultyImul =
    'const { imul } = Math; let n = 0; Math.imul = (a, b) => imul(a, b) ^ (++n % 5000 === 0 ? 1 : 0);';
  expect(await computeDigests(page, `{ ${faultyImul} }\n${code}`)).not.toEqual(GOLDEN);
});
