import { expect, test } from 'vitest';
import { runToEnd } from '#/engine/runs/finished-run';
import type { NodeId } from '#/engine/sim';
import { getLessonScenario } from '../results/lesson-results.fixture';
import type { Chart, DefendPuzzle } from '../schema/puzzle';
import type { QuestionOf } from '../schema/quiz';
import { auditDefend } from './audit-defend';
import { getChartData } from './chart-data';
import { loadCoursePuzzle } from './course-puzzles.fixture';

const loaded = await loadCoursePuzzle<DefendPuzzle>('retries', 'break-up-the-waves');
const { puzzle, module } = loaded;
const chart = { ...(puzzle.chart as Chart), line: { label: 'online', node: 'phones', clients: 100 } };
const { history } = runToEnd(puzzle.scenario, module);

test('counts each wave by what became of its calls', () => {
  const { bars, line, bands } = getChartData(chart, history, 0);
  expect(bars.map(({ counts }) => counts.join())).toEqual([
    '0,0,100',
    '25,75,0',
    '25,50,0',
    '25,25,0',
    '25,0,0',
  ]);
  expect(line.at(-1)).toEqual([10_500_000, 100]);
  expect(bands).toEqual([{ label: 'down', fromUs: 0, toUs: 2_000_000 }]);
});

test('shades an outage that a question’s run begins with', async () => {
  const { quiz } = await import('../../../lessons/retries/lesson');
  const { stops } = quiz.find(({ kind }) => kind === 'breaking-point') as QuestionOf<'breaking-point'>;
  const run = runToEnd(getLessonScenario('retries'), module, stops.find(({ value }) => value === 6)?.variant);
  expect(getChartData(chart, run.history, 0).bands).toEqual([{ label: 'down', fromUs: 0, toUs: 6_000_000 }]);
});

test('leaves the band and the requests open in the middle of a run', () => {
  const firstSecond = history.filter(({ at }) => at < 1_000_000);
  expect(getChartData(chart, firstSecond, 0)).toMatchObject({
    bars: [{ total: 100 }],
    line: [[0, 0]],
    bands: [{ toUs: null }],
  });
});

test('counts every client while none has asked, and none while their node is down', () => {
  expect(getChartData(chart, [], 0).line).toEqual([[0, 100]]);
  const command = { verb: 'crash', node: 'phones' as NodeId, disk: 'kept' } as const;
  const run = runToEnd(puzzle.scenario, module, {}, [{ at: 6_000_000, command }]);
  expect(getChartData(chart, run.history, 0).line.at(-1)).toEqual([6_000_000, 0]);
});

test('keeps a band’s label and ends when a fault overlaps it', () => {
  const crash = {
    at: 1_000_000,
    command: { verb: 'crash', node: 'service' as NodeId, disk: 'kept' },
  } as const;
  const run = runToEnd(puzzle.scenario, module, {}, [crash]);
  expect(getChartData(chart, run.history, 0).bands).toEqual([
    { label: '', fromUs: 2_000_000, toUs: null },
    { label: 'down', fromUs: 0, toUs: 2_000_000 },
  ]);
});

test('the audit rejects a limit that the failures don’t enforce', () => {
  const limits = [{ number: 'calls', label: 'Calls', atMost: 10 }];
  const trials = puzzle.trials.map((trial) => ({ ...trial, limits }));
  expect(auditDefend({ ...loaded, puzzle: { ...puzzle, trials } })).toContain(
    'The limits and the failures of “Short outage” disagree on “2 jitter”.',
  );
});

test('counts requests when they end, by their outcome and their node', () => {
  const look = { label: 'Requests', tone: 'plain' } as const;
  const series: Chart['series'] = [
    { ...look, outcomes: ['ok'] },
    { ...look, outcomes: ['failed', 'unknown'] },
    { ...look, outcomes: ['ok'], node: 'service' },
  ];
  const { bars } = getChartData({ ...chart, series, stepUs: 6_000_000 }, history, 0);
  expect(bars.map(({ counts }) => counts.join())).toEqual(['45,0,0', '56,0,0']);
});

test('draws the requests that reach a node as a line', async () => {
  const storm = await loadCoursePuzzle<DefendPuzzle>('cascading', 'recover-without-help');
  const run = runToEnd(storm.puzzle.scenario, storm.module);
  const { line } = getChartData(storm.puzzle.chart as Chart, run.history, 0, run.records, run.metrics);
  expect(line).toHaveLength(10);
  expect(line[0]?.[1]).toBeLessThanOrEqual(10);
  expect(line[9]?.[1]).toBeGreaterThan(17);
});

test('the chart of the question on retries has one bar for each wave that its text counts', async () => {
  const scenario = getLessonScenario('retries');
  const { quiz } = await import('../../../lessons/retries/lesson');
  const question = quiz[0] as QuestionOf<'predict'>;
  const waves = [question, question.twin].map((asked) => {
    const run = runToEnd(scenario, module, asked?.variant);
    return getChartData(question.chart as Chart, run.history, 0).bars.map(({ total }) => total);
  });
  expect(waves).toEqual([
    [100, 75, 50, 25],
    [60, 40, 20],
  ]);
});
