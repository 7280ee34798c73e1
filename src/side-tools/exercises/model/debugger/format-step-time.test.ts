import { expect, it } from 'vitest';
import { formatStepTime } from './format-step-time';

it.each([
  [0, '0 ms'],
  [5_201_400, '5.201 s'],
  [59_999_700, '1 min'],
  [4_140_031_000, '1 h 9 min 0.031 s'],
])('formats %i µs as %s', (us, text) => expect(formatStepTime(us)).toBe(text));
