import { expect, it } from 'vitest';
import { sample } from './sample.fixture';

const createItems = (length: number) => Array.from({ length }, (_item, i) => i);

it.each([1, 3, 10, 95])('selects each of %i items within ten consecutive seeds, and never none', (length) => {
  const items = createItems(length);
  const samples = createItems(10).map((i) => sample(items, 10, 47 + i));
  expect(new Set(samples.flat())).toEqual(new Set(items));
  for (const selected of samples) {
    expect(selected.length).toBeGreaterThan(0);
    expect(selected.length).toBeLessThanOrEqual(Math.ceil(length / 10));
  }
});

it('selects every position of a list that repeats with the stride', () => {
  expect(new Set(sample(createItems(100), 10, 1).map((item) => item % 10)).size).toBe(10);
});
