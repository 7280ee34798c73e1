import { expect, it } from 'vitest';
import { shuffle } from './shuffle';

const SEED_COUNT = 12_000;
const seeds = Array.from({ length: SEED_COUNT }, (_, i) => i.toString(36));
const getOrder = (question: string, ids: readonly string[], seed: string) =>
  shuffle(ids, (id) => `lesson/${question}/${id}`, seed).join();

/** Pearson's statistic for the hypothesis that `outcomeCount` outcomes are equally likely. */
function getChiSquare(outcomes: readonly string[], outcomeCount: number): number {
  const counts = new Map<string, number>();
  for (const outcome of outcomes) counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
  expect(counts.size).toBe(outcomeCount);
  const expected = outcomes.length / outcomeCount;
  return [...counts.values()].reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
}

it.each([[['a', 'b', 'c', 'd']], [['none', 'once', 'twice', 'request-lost']]])(
  'makes all orders of %j equally likely',
  (ids) => {
    const orders = seeds.map((seed) => getOrder('bet', ids, seed));
    // The critical value for 23 degrees of freedom at p = 0.001.
    expect(getChiSquare(orders, 24)).toBeLessThan(49.7);
  },
);

it('orders two questions independently, even if their options have the same ids', () => {
  const pairs = seeds.map((seed) => ['q1', 'q2'].map((id) => getOrder(id, ['a', 'b', 'c'], seed)).join('|'));
  // The critical value for 35 degrees of freedom at p = 0.001.
  expect(getChiSquare(pairs, 36)).toBeLessThan(66.6);
});

it('does not depend on the author’s order', () => {
  for (const seed of seeds.slice(0, 20))
    expect(getOrder('bet', ['a', 'b', 'c'], seed)).toBe(getOrder('bet', ['c', 'a', 'b'], seed));
});
