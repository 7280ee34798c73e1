import { expect, test } from 'vitest';
import { findLaneErrors } from '../results/lane-oracle.fixture';
import type { LivePuzzle } from '../schema/puzzle';
import { loadCoursePuzzle, loadSandboxes } from './course-puzzles.fixture';
import { findKeyMoment } from './key-moment';
import { judgeTry, parseTry, readRunDiagram, setUpTry } from './live';
import { getSandboxResult } from './sandbox';

async function play(lesson: string, ...ids: string[]) {
  const [loaded] = await loadSandboxes([lesson]);
  const moves = loaded && parseTry(loaded.sandbox, loaded.module, ids);
  if (!loaded || !moves) throw new Error(`The sandbox of ${lesson} doesn’t offer ${ids.join(', ')}.`);
  const { sandbox, module } = loaded;
  const judge = judgeTry(sandbox, module, moves);
  const result = getSandboxResult(sandbox, judge);
  const { lanes = [], bars = [], marks = [] } = readRunDiagram(sandbox, judge) ?? {};
  const moment = result.source?.keyMoment;
  return {
    result,
    marks,
    keyMoment: moment && findKeyMoment(moment, setUpTry(sandbox, module, moves), judge),
    lastBars: Object.fromEntries(
      bars.filter(({ to }) => to === Infinity).map(({ lane, label }) => [lanes[lane], label]),
    ),
  };
}

test('a paid order that is stuck for ever breaks the shop, whichever message was lost', async () => {
  const cuts = ['customers shop', 'shop payments', 'shop warehouse'].map(
    (link) => `cut ${link} from 1000ms to 10000ms`,
  );
  const stuck = await play('starting-small', 'off timeout', ...cuts);
  expect(stuck.result.promises[0]?.text).toBe('A paid order got stuck for ever');
  expect(stuck.keyMoment).toBeTruthy();
  expect((await play('starting-small', ...cuts)).result.isBroken).toBe(false);
});

test('a lane names every plan that its phone keeps', async () => {
  const cuts = ['A C', 'B C'].map((link) => `cut ${link} from 190ms to 550ms`);
  const { lastBars } = await play('vector-clocks', 'slider 150', ...cuts);
  expect(Object.values(lastBars)).toEqual(Array(3).fill('has sushi, tacos'));
});

test('the lane oracle finds a bar that the stage contradicts', async () => {
  const { puzzle, module } = await loadCoursePuzzle<LivePuzzle>('linearizability', 'expose-the-copy');
  const judge = judgeTry(puzzle, module, []);
  const timeline = puzzle.timeline && {
    ...puzzle.timeline,
    bars: puzzle.timeline.bars.filter(({ label }) => label === 'off'),
  };
  expect(findLaneErrors('linearizability', puzzle, judge)).toEqual([]);
  expect(findLaneErrors('linearizability', { ...puzzle, timeline }, judge)).toContain(
    'The lane of B ends with “off”, which the stage contradicts.',
  );
});

test('a refused message leaves the bar before it', async () => {
  const { lastBars } = await play('caches', 'late set 1 web>cache 1005ms', 'off ttl');
  expect(lastBars.Cache).toBe('has $12');
});

test('an answer that a restarted client ignores begins no bar', async () => {
  const { lastBars } = await play(
    'isolation',
    'crash ann from 660ms to 710ms',
    'delay ann database 600ms',
    'off atomic',
  );
  expect(lastBars).toEqual({ Ben: 'done' });
});

test('a status that goes back is marked, and playback holds there', async () => {
  const moves = ['off conditional', 'late change 1 tracker>phone 47000ms'];
  const back = await play('transport-is-free', ...moves, 'off numbers');
  expect(back.result.promises[0]?.text).toBe('An old status came back');
  expect(back.marks.filter(({ tone }) => tone === 'harm').map(({ label }) => label)).toEqual([
    'old status is back',
  ]);
  expect(back.keyMoment).toBeTruthy();
  expect((await play('transport-is-free', ...moves)).marks.map(({ tone }) => tone)).not.toContain('harm');
});

test('the lanes show the old status that a restarted phone accepts', async () => {
  const { result, marks } = await play(
    'transport-is-free',
    'late change 1 tracker>phone 26000ms',
    'crash phone from 33000ms to 34000ms',
  );
  expect(result.reason).toContain('The restarted phone had forgotten');
  expect(marks.map(({ label }) => label).join(' ')).toMatch(/“nearby”.*“on its way”/);
});
