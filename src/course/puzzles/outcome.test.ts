import { describe, expect, test } from 'vitest';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { countMatches } from '#/engine/sim';
import partialFailure from '#/protocols/failure-detector/scenarios/partial-failure';
import { loadProtocol } from '#/protocols/load-protocol';
import type { BreakPuzzle, DefendPuzzle, Trial } from '../schema/puzzle';
import { findMissedGoal, startBreak } from './break';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { findDecidingEvent } from './deciding-event';
import { type Defence, listDefences } from './defend';
import { getBreakOutcome } from './outcome';
import { getDayEnding, getQuestionEnding } from './timed-ending';

const payTwice = await loadCoursePuzzle<BreakPuzzle>('neither', 'pay-twice');
const freePizza = await loadCoursePuzzle<BreakPuzzle>('idempotency-keys', 'unpaid-pizza');
const waves = await loadCoursePuzzle<DefendPuzzle>('retries', 'break-up-the-waves');
const [first, retry] = ['deliver charge 1 browser>payment', 'deliver charge 2 browser>payment'];
const dropReceipt = 'drop receipt 1 payment>browser';
const start = startBreak(payTwice.puzzle, payTwice.module);

const oldLeader = await loadCoursePuzzle<BreakPuzzle>('raft', 'old-leader');
const loseAnOrder = await loadCoursePuzzle<BreakPuzzle>('failover', 'lose-an-order');

test.each([
  ['Payments crashes', freePizza],
  ['Move 2: S1 gives its vote for term 2 to S2', oldLeader],
  ['“I have 1” from B is stuck on its way to Shop.', loseAnOrder],
])('keeps the deciding event in sight: %s', (caption, { puzzle, module, solution }) => {
  const win = startBreak(puzzle, module).replay(solution.moves);
  expect(findDecidingEvent(win, getBreakOutcome(puzzle, win))?.caption).toContain(caption);
});

test('names no event unless the outcome does', () => {
  const { puzzle, module, solution } = freePizza;
  const win = startBreak(puzzle, module).replay(solution.moves);
  expect(findDecidingEvent(win, { ...getBreakOutcome(puzzle, win), decidedBy: undefined })).toBeUndefined();
});

test('tells a stuck message from a lost one, and calls no delivered message either', () => {
  const describeReceipt = (...moves: string[]) =>
    findDecidingEvent(start.replay([first, ...moves]), { decidedBy: [{ type: 'sent', kind: 'receipt' }] })
      ?.caption;
  expect(describeReceipt()).toContain('is stuck');
  expect(describeReceipt(dropReceipt)).toContain('was lost');
  expect(describeReceipt('deliver receipt 1 payment>browser')).toBeUndefined();
});

test('names the goal that was missed, and none that was met', () => {
  const { puzzle, module, solution } = oldLeader;
  const { path } = startBreak(puzzle, module).replay(solution.moves);
  expect(path.slice(-2).map((play) => findMissedGoal(puzzle, play.createJudge()))).toEqual([
    'S2 didn’t pay Alice',
    undefined,
  ]);
});

test('takes the spec’s sentence and status if no outcome fits', () => {
  expect(getBreakOutcome({ ...payTwice.puzzle, outcomes: [] }, start.replay([first, 'wait', retry]))).toEqual(
    {
      text: 'The card was charged twice for one payment.',
      when: [],
      status: 'violated',
    },
  );
});

describe('a scripted day', () => {
  const { puzzle, module } = waves;
  const findDefence = (id: string) => listDefences(puzzle).find((defence) => defence.id === id) as Defence;

  test('with a chart, stops soon after the last answer, and not while a request is open', () => {
    const getStop = (id: string) =>
      getDayEnding(puzzle, module, findDefence(id), puzzle.trials[0] as Trial).stopUs;
    expect(getStop('1 fixed')).toBeGreaterThan(10.5e6);
    expect(getStop('1 fixed')).toBeLessThan(12e6);
    expect(getStop('8 fixed')).toBeNull();
  });
});

test('stops a question’s run during a false alarm, before it is taken back', async () => {
  const scenario = partialFailure as Scenario;
  const module = await loadProtocol(scenario.protocol);
  const verdict = { type: 'persisted', key: 'verdicts', contains: 'B' } as const;
  const { stopUs } = getQuestionEnding({ scenario, module, variant: {} }, [{ count: verdict, atLeast: 1 }]);
  const { trace } = runToEnd(scenario, module);
  const seen = trace.filter(({ at }) => stopUs === null || at <= stopUs);
  expect([countMatches(verdict, seen), countMatches(verdict, trace)]).toEqual([1, 2]);
});
