// The golden runs of the kernel end in the same digests in every browser as in Node. They are bundled into an
// empty page, so that nothing but the engine's own arithmetic and text can make the difference.

import { GOLDEN } from '../src/sim/testing/golden';
import { expect, type Page, test } from './support/fixtures';
import { bundleGoldenRuns } from './support/golden-bundle';

async function digestsIn(page: Page, code: string): Promise<Record<string, string>> {
  await page.goto('about:blank');
  await page.addScriptTag({ content: code });
  return page.evaluate('golden.goldenDigests()');
}

test('the golden runs end here as they do in Node', { tag: '@firefox' }, async ({ page }) => {
  expect(await digestsIn(page, await bundleGoldenRuns())).toEqual(GOLDEN);
});

test('an engine that rounds one multiplication otherwise is caught', { tag: '@firefox' }, async ({
  page,
}) => {
  const code = await bundleGoldenRuns();
  const odd = 'const { imul } = Math; let n = 0; Math.imul = (a, b) => imul(a, b) ^ (++n === 5000 ? 1 : 0);';
  expect(await digestsIn(page, `{ ${odd} }\n${code}`)).not.toEqual(GOLDEN);
});
