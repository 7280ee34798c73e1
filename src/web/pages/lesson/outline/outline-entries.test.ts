import { expect, it } from 'vitest';
import { estimateMinutesLeft } from './outline-entries';

const minutes = { reading: 10, practice: 11 };
const entries = [
  { kind: 'puzzle', status: 'open' },
  { kind: 'puzzle', status: 'open' },
  { kind: 'playground', status: 'open' },
  { kind: 'quiz', status: 'open' },
] as const;

it.each([
  { index: 0, pathShare: 0, openQuestions: [true, true, true, true], left: 21 },
  { index: 1, pathShare: 0.5, openQuestions: [true, true, true, true], left: 13 },
  { index: 3, pathShare: 0.99, openQuestions: [true, true, true, true], left: 5 },
  { index: 3, pathShare: 0.99, openQuestions: [false, false, true, true], left: 3 },
])('counts $left minutes in section $index', ({ openQuestions, left, ...position }) => {
  expect(estimateMinutesLeft(minutes, position, entries, openQuestions)).toBe(left);
});
