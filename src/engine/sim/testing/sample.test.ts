import { afterEach, expect, it, vi } from 'vitest';
import { selectBySeed } from './sample.fixture';

const createItems = (length: number) => Array.from({ length }, (_item, i) => i);

it.each([1, 3, 10, 95])('selects each of %i items within ten consecutive seeds, and never none', (length) => {
  const items = createItems(length);
  const samples = createItems(10).map((i) => selectBySeed(items, 10, 47 + i));
  expect(new Set(samples.flat())).toEqual(new Set(items));
  for (const selected of samples) {
    expect(selected.length).toBeGreaterThan(0);
    expect(selected.length).toBeLessThanOrEqual(Math.ceil(length / 10));
  }
});

it('selects every position of a list that repeats with the stride', () => {
  expect(new Set(selectBySeed(createItems(100), 10, 1).map((item) => item % 10)).size).toBe(10);
});

afterEach(() => {
  vi.unstubAllEnvs();
});

it.each([
  ['quick', 3],
  ['release', 3],
  ['exhaustive', 9],
  [undefined, 9],
])('in the scope %s, a sample with stride 3 has %i of 9 items', async (scope, count) => {
  vi.stubEnv('FAULTLINE_SCOPE', scope);
  // The query gives a new copy of the module, and leaves the one that other test files share.
  const { sample } = await import(/* @vite-ignore */ `./sample.fixture.ts?${scope}`);
  expect(sample(createItems(9), 3)).toHaveLength(count);
});
