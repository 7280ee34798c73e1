import { expect, it } from 'vitest';
import { bestOf, busy, choices, gridWith, module, spec } from './busy-shop.fixture';
import { scenarioProblems } from './catalogue/sense';

it('is well formed', () => expect(scenarioProblems(busy, module)).toEqual([]));

it('each storm wants habits of its own', () => {
  const grid = gridWith();
  const smallest = (storm: string) => {
    const enough = choices.filter((choice) => grid.cell(choice, storm).broken.length === 0);
    const isSmallest = (choice: readonly string[]) =>
      !enough.some((other) => other.length < choice.length && other.every((habit) => choice.includes(habit)));
    return enough.filter(isSmallest).map((choice) => choice.join(' '));
  };
  expect(Object.fromEntries(spec.worlds.values.map((storm) => [storm, smallest(storm)]))).toEqual({
    'replies lost': ['timeouts retries'],
    'slow charges': ['timeouts retries breaker'],
    'full link': ['timeouts retries outbox'],
    'fake amounts': [],
    'new address': ['timeouts breaker review'],
    restarts: ['retries outbox'],
    'no payments': ['breaker'],
    'slow phones': ['retries'],
  });
  expect([0, 1, 2, 3, 4, 5].map((size) => bestOf(grid, size).storms)).toEqual([0, 1, 2, 4, 6, 7]);
  expect(grid.runs).toBeLessThan(45);
});

it('survives calm weather without any habit', () => {
  expect(gridWith().cell([], 'none').broken).toEqual([]);
});

it.each([
  ['timeouts', 'replies lost', 'the shop is open'],
  ['retries', 'replies lost', 'everybody pays once'],
  ['breaker', 'no payments', 'no needless calls'],
  ['outbox', 'full link', 'one parcel per payment'],
  ['review', 'new address', 'the shop is open'],
])('without %s alone, the storm “%s” does what the checklist says', (habit, storm, broken) => {
  const others = spec.switches.filter((other) => other !== habit);
  expect(gridWith().cell(others, storm).broken).toContain(broken);
});
