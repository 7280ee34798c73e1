import { describe, expect, it } from 'vitest';
import { cellsOf } from '#/course/verify/challenge';
import { lesson01 } from '../lesson-01.fixture';
import { heard, type OutcomeTarget, standingOf } from './outcome-table';

const target = lesson01.challenge.target as OutcomeTarget;
const run = { run: { steps: [] }, hints: 0 };
const seen = (...cells: string[]) => Object.fromEntries(cells.map((cell) => [cell, run]));
const reachable = cellsOf(target).filter((cell) => cell !== 'receipt, 0 charges');

describe('the outcome table', () => {
  it('is met by runs alone, and full once the rest is ruled out', () => {
    expect(standingOf(target, { cells: seen(...reachable.slice(1)), ruledOut: [] })).toEqual({
      met: false,
      words: '7 of 9 cells are settled.',
    });
    expect(standingOf(target, { cells: seen(...reachable), ruledOut: [] })).toMatchObject({
      met: true,
      words: expect.stringMatching(/Press “Never/),
    });
    const full = { cells: seen(...reachable), ruledOut: ['receipt, 0 charges'] };
    expect(standingOf(target, full)).toEqual({ met: true, words: 'The table is full.' });
  });

  it('takes a cell once, and nothing from outside', () => {
    const empty = { cells: {}, ruledOut: [] };
    const lost = 'time-out, 0 charges';
    expect(heard(target, empty, [lost]).fills).toEqual([lost]);
    expect(heard(target, { ...empty, cells: seen(lost) }, [lost])).toMatchObject({
      fills: [],
      words: expect.stringMatching(/before/),
    });
    expect(heard(target, empty, ['no answer yet, 0 charges']).fills).toEqual([]);
    expect(heard(target, empty, []).fills).toEqual([]);
  });

  it('takes all cells that one run fills, but for those it has', () => {
    const [a, b, c] = reachable as [string, string, string];
    const one = { cells: seen(a), ruledOut: [] };
    expect(heard(target, one, [a, b, c])).toMatchObject({
      fills: [b, c],
      words: expect.stringMatching(/2 new/),
    });
  });
});
