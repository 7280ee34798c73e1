import { expect, it } from 'vitest';
import { bestOf, choices, gridWith, spec } from './busy-shop.fixture';

it.each([true, false])(
  'a run for each of the 256 cells says the same as the shared ones; metrics: %s',
  (metrics) => {
    const [shared, whole] = [gridWith({ metrics }), gridWith({ metrics }, true)];
    for (const storm of spec.worlds.values)
      for (const choice of choices) expect(shared.cell(choice, storm)).toEqual(whole.cell(choice, storm));
    expect(whole.runs).toBe(256);
  },
);

const s = 1_000_000;
const settings = {
  'as it is': {},
  'repairs in 4 s': { measuredRepairUs: 4 * s, blindRepairUs: 12 * s },
  'repairs in 6 s': { measuredRepairUs: 6 * s },
  'timeout 0.5 s': { timeoutUs: 0.5 * s },
  'timeout 2 s': { timeoutUs: 2 * s },
  '3 tries': { tries: 3 },
  '1 try': { tries: 1 },
  '3 workers': { workers: 3 },
  '8 workers': { workers: 8 },
  'breaker after 3': { openAfter: 3 },
  'breaker after 10': { openAfter: 10 },
  'breaker open for 2 s': { openUs: 2 * s },
  'customers wait for 8 s': { tapAgainUs: 8 * s },
  'pages take 50 ms': { pageUs: 50_000 },
  'payments takes 200 ms': { chargeUs: 200_000 },
  'outbox waits for 1 s': { againUs: s },
} as const;

it.each(Object.entries(settings))('the best four habits stay the same: %s', (_, params) => {
  expect(bestOf(gridWith(params), 4).choices).toContain('timeouts retries breaker outbox');
});
