import { describe, expect, it } from 'vitest';
import { listCells } from '#/course/grading/outcome-table';
import { outcomeChallenge } from './outcome-challenge.fixture';
import { evaluateOutcome, getTableStatus, type OutcomeTarget } from './outcomes';

const target = outcomeChallenge.target as OutcomeTarget;
const filledCell = { run: { steps: [] }, hints: 0 };
const createFilledCells = (...cells: string[]) => Object.fromEntries(cells.map((cell) => [cell, filledCell]));
const reachable = listCells(target).filter((cell) => cell !== 'receipt, 0 charges');

describe('outcome table', () => {
  it('is solved by runs alone, and full once the other cells are ruled out', () => {
    expect(getTableStatus(target, { cells: createFilledCells(...reachable.slice(1)), ruledOut: [] })).toEqual(
      {
        isSolved: false,
        message: '2 of 4 cells are settled.',
      },
    );
    expect(getTableStatus(target, { cells: createFilledCells(...reachable), ruledOut: [] })).toMatchObject({
      isSolved: true,
      message: expect.stringMatching(/Press “Never/),
    });
    const full = { cells: createFilledCells(...reachable), ruledOut: ['receipt, 0 charges'] };
    expect(getTableStatus(target, full)).toEqual({ isSolved: true, message: 'The table is full.' });
  });

  it('fills each cell once and ignores outcomes outside the table', () => {
    const empty = { cells: {}, ruledOut: [] };
    const timeoutCell = 'timeout, 0 charges';
    expect(evaluateOutcome(empty, timeoutCell).newCell).toBe(timeoutCell);
    expect(evaluateOutcome({ ...empty, cells: createFilledCells(timeoutCell) }, timeoutCell)).toMatchObject({
      newCell: null,
      message: expect.stringMatching(/before/),
    });
    expect(evaluateOutcome(empty, null).newCell).toBeNull();
  });
});
