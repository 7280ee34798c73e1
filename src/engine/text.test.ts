import { expect, it } from 'vitest';
import { formatCount, formatDuration, formatList, formatNamed, formatNumber, formatPercent } from './text';

it('joins a list without a comma before the conjunction', () => {
  expect([[], ['A'], ['A', 'B'], ['A', 'B', 'C']].map((items) => formatList(items))).toEqual([
    '',
    'A',
    'A and B',
    'A, B and C',
  ]);
  expect(formatList(['A', 'B', 'C'], 'or')).toBe('A, B or C');
});

it('puts a noun before letters, but not before other names', () => {
  expect([['A'], ['A', 'B'], ['Dublin']].map((names) => formatNamed('Server', ...names))).toEqual([
    'Server A',
    'Servers A and B',
    'Dublin',
  ]);
});

it('groups only the digits before the decimal point', () => {
  expect([999, -1000, 1234567.8912].map(formatNumber)).toEqual(['999', '-1,000', '1,234,567.8912']);
});

it('uses the singular only for one', () => {
  expect([0, 1, 2000].map((count) => formatCount(count, 'retry', 'retries'))).toEqual([
    '0 retries',
    '1 retry',
    '2,000 retries',
  ]);
});

it('drops trailing zeros from a percentage', () => {
  expect([formatPercent(0.126), formatPercent(0.126, 2), formatPercent(0.5, 2)]).toEqual([
    '13 %',
    '12.6 %',
    '50 %',
  ]);
});

it('switches to seconds where milliseconds would round to 1000', () => {
  expect([999_499, 999_500, 2_540_000].map(formatDuration)).toEqual(['999 ms', '1 s', '2.5 s']);
});
