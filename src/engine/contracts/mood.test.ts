import { expect, it } from 'vitest';
import { getMood } from './mood';

it.each([
  ['write', 'open', 'waiting'],
  ['write', 'unknown', 'waiting'],
  ['write', 'ok', 'pleased'],
  ['write', 'failed', 'calm'],
  ['read', 'ok', 'calm'],
] as const)('shows a %s whose outcome is %s as %s', (f, outcome, mood) => {
  expect(getMood({ f, outcome, observation: null })).toBe(mood);
});
