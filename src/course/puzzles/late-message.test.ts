import { describe, expect, test } from 'vitest';
import { disturbed, ms, used } from '../author';
import type { HarderGoal, LivePuzzle } from '../schema/puzzle';
import { auditHarderGoal } from './audit-live';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { describeTry } from './describe-try';
import { listMoveBars } from './fault-bars';
import { isWithinBudget, toGoalPuzzle } from './harder-goal';
import { judgeTry, parseTry } from './live';
import type { LiveMove } from './live-moves';
import { isSolvedBy } from './solution';

const loaded = await loadCoursePuzzle<LivePuzzle>('neither', 'pay-in-silence');
const { puzzle, module } = loaded;
const RECEIPT = 'receipt 1 payment>browser';
const runMs = puzzle.scenario.stop.atUs / ms;

const parse = (...ids: string[]) => parseTry(puzzle, module, ids) as LiveMove[];
const judge = (...ids: string[]) => judgeTry(puzzle, module, parse(...ids));
const findArrivalUs = (...ids: string[]) =>
  judge(...ids).run.trace.find((entry) => entry.type === 'delivered' && entry.kind === 'receipt')?.at ?? 0;
const listLabels = (...ids: string[]) =>
  listMoveBars(puzzle, module, parse(...ids), judge(...ids).run.trace).map(({ label }) => label);

test.each([
  `late ${RECEIPT} 0ms`,
  `late ${RECEIPT} -5ms`,
  `late ${RECEIPT} NaNms`,
  `late ${RECEIPT} ${runMs + 1}ms`,
  'late postcard 1 payment>browser 20ms',
  'late receipt 0 payment>browser 20ms',
  'late receipt 1 payment>nobody 20ms',
  `late ${RECEIPT} 20ms, late ${RECEIPT} 30ms`,
  `late ${RECEIPT} 20ms, drop ${RECEIPT}`,
])('rejects “%s”', (ids) => expect(parse(...ids.split(', '))).toBeNull());

test.each([20, runMs])('a message arrives %i ms late', (delayMs) => {
  expect(findArrivalUs(`late ${RECEIPT} ${delayMs}ms`) - findArrivalUs()).toBe(delayMs * ms);
});

test('the run waits for a late answer to a late request', () => {
  const ids = [`late charge 1 browser>payment ${runMs}ms`, `late ${RECEIPT} ${runMs}ms`];
  expect(findArrivalUs(...ids) - findArrivalUs()).toBe(2 * runMs * ms);
});

test('conditions see a delay of only that message', () => {
  const result = judge(`late ${RECEIPT} 20ms`);
  expect(result.meets([used('late receipt'), used('delay'), disturbed('receipt')])).toBe(true);
  expect(result.meets([{ any: [used('drop'), disturbed('charge')] }])).toBe(false);
});

test('is described, and keeps its bar if the message is never sent', () => {
  const id = `late ${RECEIPT} 20ms`;
  expect(describeTry(puzzle, module, parse(id))).toMatch(/^Delayed by 20\sms: the receipt to /);
  expect(listLabels(id)[0]).toMatch(/^Receipt to .* 20\sms late$/);
  expect(listLabels(id, 'crash payment')[0]).toMatch(/^No receipt to .* to delay$/);
});

test('a hand-in wins with it, but not with a delay out of range or a message that is never sent', () => {
  const ids = [`${RECEIPT} 200ms`, `${RECEIPT} ${runMs + 1}ms`, 'receipt 9 payment>browser 200ms'];
  expect(ids.map((id) => isSolvedBy(loaded, [`late ${id}`]))).toEqual([true, false, false]);
});

test('a system without lanes doesn’t offer it', () => {
  expect(parseTry({ ...puzzle, timeline: undefined }, module, [`late ${RECEIPT} 20ms`])).toBeNull();
});

describe('a harder goal', () => {
  const usual = puzzle.harderGoal as HarderGoal;
  const lateGoal = {
    ...usual,
    when: puzzle.goal,
    system: {},
    start: [`late ${RECEIPT} 20ms`],
    solution: [`late ${RECEIPT} 120ms`],
  };

  test.each([
    [usual, [...usual.start, `late ${RECEIPT} 20ms`], false],
    [lateGoal, lateGoal.solution, true],
    [lateGoal, ['late charge 1 browser>payment 20ms'], false],
  ])('allows only the late messages of its start (%#)', (goal, ids, isAllowed) => {
    const system = toGoalPuzzle(puzzle, goal);
    expect([parseTry(system, module, ids) !== null, isWithinBudget(system, module, ids)]).toEqual([
      isAllowed,
      isAllowed,
    ]);
  });

  test('is audited with the head as a handle', () => {
    expect(auditHarderGoal(puzzle, lateGoal, module).problems).toContain(
      `A blind move wins: late ${RECEIPT} 140ms.`,
    );
  });
});
