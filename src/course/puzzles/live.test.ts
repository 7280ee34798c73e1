import { describe, expect, test } from 'vitest';
import { nodeId } from '#/engine/sim';
import { ms, run, say, sliderChoice, used } from '../author';
import type { DefendPuzzle, LivePuzzle, SimulatedPuzzle } from '../schema/puzzle';
import { verifyPuzzle } from '../verify/puzzle';
import { auditLive } from './audit-live';
import { computeSolution } from './compute-solution';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { judgeTry, parseTry, setUpTry } from './live';
import type { LiveMove } from './live-moves';

const loaded = await loadCoursePuzzle<LivePuzzle>('neither', 'pay-in-silence');
const { puzzle: dilemma } = await loadCoursePuzzle<DefendPuzzle>('neither', 'exactly-once');
const { puzzle: defend } = await loadCoursePuzzle<DefendPuzzle>('neither', 'get-a-receipt');
const { puzzle, module } = loaded;

const judge = (system: LivePuzzle, ...ids: string[]) =>
  judgeTry(system, module, parseTry(system, module, ids) as LiveMove[]);
const verify = (input: object) =>
  verifyPuzzle(input, module, computeSolution(input as SimulatedPuzzle, module)).detail;

describe('a try', () => {
  test.each([
    'crash nobody',
    'crash payment now',
    'cut browser browser',
    'delay browser payment 301ms',
    'delay browser payment NaNms',
    'drop receipt 0 payment>browser',
    'slider 401',
    'slider NaN',
    'slider 100, slider 200',
    'action',
    'moment late',
    'off retries',
    'crash payment from 90ms to 40ms',
    'crash payment from 40ms to 40ms',
    'crash payment from -1ms',
    'crash payment from 1.2.3ms',
    'crash payment from 0.0001ms',
    'crash payment from 40',
    'crash payment to 40ms',
    'crash payment from 99999999ms',
    'crash payment from 0ms to 50ms, crash payment from 50ms',
    'crash payment, crash payment from 50ms',
    'slider 100 from 40ms',
    'drop receipt 1 payment>browser from 40ms',
  ])('rejects “%s”', (ids) => {
    expect(parseTry(puzzle, module, ids.split(', '))).toBeNull();
  });

  test('is the same run in any order of its moves', () => {
    const moves = parseTry(puzzle, module, [
      'crash payment',
      'slider 90',
      'cut browser payment',
    ]) as LiveMove[];
    expect(setUpTry(puzzle, module, moves.toReversed())).toEqual(setUpTry(puzzle, module, moves));
  });

  test('never lowers the loss that a link starts with', () => {
    const rules = [{ from: nodeId('payment'), to: nodeId('browser'), rules: { loss: 0.8 } }];
    const lossy = { ...puzzle, variant: { ...puzzle.variant, rules }, faultDurationUs: 10 * ms };
    const { commands } = setUpTry(
      lossy,
      module,
      parseTry(lossy, module, ['lose browser payment']) as LiveMove[],
    );
    const losses = commands.map(({ command }) => command.verb === 'rule' && command.rules.loss);
    expect(losses).toEqual([0.5, 0.8, 0]);
  });

  test('drops a message however late it is sent', () => {
    const result = judge(puzzle, 'drop receipt 1 payment>browser', 'slider 400');
    expect(result.meets([{ count: { type: 'dropped', kind: 'receipt' }, is: 1 }])).toBe(true);
  });

  test('leaves out a drop that a delay has moved past the end of the run', () => {
    const shortRun = { ...puzzle, scenario: { ...puzzle.scenario, stop: { atUs: 500 * ms } } };
    const result = judge(shortRun, 'drop receipt 1 payment>browser', 'slider 400');
    expect(result.meets([{ count: { type: 'sent', kind: 'receipt' }, is: 1 }])).toBe(true);
    expect(result.meets([{ count: { type: 'dropped' }, is: 0 }])).toBe(true);
  });

  test('begins its faults at the chosen moment, and ends them after their duration', () => {
    const moments = [
      { id: 'early', label: 'early', atUs: 0 },
      { id: 'late', label: 'late', atUs: 70 * ms },
    ];
    const cut = 'cut browser payment';
    expect(judge({ ...puzzle, moments }, cut).meets([run.counts('charges', 0), used('moment early')])).toBe(
      true,
    );
    expect(judge({ ...puzzle, moments }, cut, 'moment late').meets(puzzle.goal)).toBe(true);
    expect(judge({ ...puzzle, faultDurationUs: 5 * ms }, cut).getResult().status).toBe('ok');
  });
});

test.each<[Partial<LivePuzzle>, string]>([
  [{ explanations: puzzle.explanations.slice(0, 1) }, 'none fits some wins'],
  [{ misses: [...puzzle.misses, { text: 'Never.', when: [] }] }, 'No play shows “Never.”'],
  [{ goal: [run.counts('charges', { atLeast: 0 })] }, 'Every fault wins'],
])('the audit rejects flawed puzzle %#', (change, problem) => {
  expect(auditLive({ ...loaded, puzzle: { ...puzzle, ...change } }).problems.join()).toContain(problem);
});

test('the audit keeps a recorded try under the sentence that it shows, and drops one that isn’t on offer', () => {
  const unsampled = 'crash payment from 1ms to 99ms';
  const { plays: fresh } = auditLive(loaded);
  expect(Object.values(fresh).join()).not.toContain(unsampled);
  const { plays } = auditLive(loaded, 'sample', { 'miss: an old sentence': `crash nobody | ${unsampled}` });
  expect(Object.keys(plays).sort()).toEqual(Object.keys(fresh).sort());
  expect(Object.values(plays).filter((tries) => tries.startsWith(unsampled))).toHaveLength(1);
  expect(Object.values(plays).join()).not.toContain('nobody');
  expect(auditLive(loaded, 'sample', plays).plays).toEqual(plays);
});

const createRetrySlider = (stops: number[]) =>
  sliderChoice('Retries', stops, 0, (count) => [`${count}`, { knobs: { retries: count } }]);
const answered = { title: 'Answered', failures: [say('Fails.')], success: 'Passes.' };

test.each([
  ['isn’t healthy', { ...puzzle, variant: {} }],
  ['untouched run meets the goal', { ...puzzle, goal: [run.counts('charges', 1)] }],
  ['solution misses the goal', { ...puzzle, solution: ['crash payment'] }],
  ['no slider called account', { ...puzzle, slider: 'account' }],
  ['to its end, 1, wins', { ...defend, choices: [createRetrySlider([0, 1])] }],
  ['the middle of “Retries”, 1, wins', { ...defend, choices: [createRetrySlider([0, 1, 2])] }],
  ['can tell the two worlds apart', { ...dilemma, trials: [dilemma.trials[0], answered] }],
])('verification reports: %s', (problem, input) => {
  expect(verify(input)).toContain(problem);
});
