import { expect, test } from 'vitest';
import { runToEnd } from '#/engine/runs/finished-run';
import type { DefendPuzzle, LivePuzzle, Trial } from '../schema/puzzle';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { getTrialVariant, listDefences } from './defend';
import type { LaneDiagram } from './lane-diagram';
import { getLiveResult, judgeTry, parseTry, readTryDiagram } from './live';
import type { LiveMove } from './live-moves';
import { isSoundDefence } from './solution';

const { puzzle, module } = await loadCoursePuzzle<LivePuzzle>('raft', 'stop-every-election');

function play(...ids: string[]) {
  const moves = parseTry(puzzle, module, ids) as LiveMove[];
  const { bars, marks } = readTryDiagram(puzzle, module, moves) as LaneDiagram;
  return {
    ...getLiveResult(puzzle, judgeTry(puzzle, module, moves)),
    leaders: bars.map(({ lane, label, from, to }) => [`S${lane + 1} ${label}`, from / 1000, to / 1000]),
    stepDowns: marks.filter(({ label }) => label === 'steps down').map(({ lane, at }) => [lane, at / 1000]),
  };
}

test('an old leader steps down after the repair, and never leads term 1 again', () => {
  expect(play('cut S1 S2', 'cut S1 S3').outcome.text).toBe('More than one crown');
  const { outcome, reason, leaders, stepDowns } = play(
    'cut S1 S2 from 1970ms to 5700ms',
    'cut S1 S3 from 1970ms to 5700ms',
  );
  expect(outcome.text).toBe('S2 leads term 2');
  expect(reason).toMatch(/^S1 heard of term 2, and stepped down\./);
  const [[lane, stepDownMs] = []] = stepDowns;
  expect(lane).toBe(0);
  expect(stepDownMs).toBeGreaterThan(5700);
  expect(leaders).toEqual([
    ['S1 leads term 1', 1659, stepDownMs],
    ['S2 leads term 2', 4014, Infinity],
  ]);
});

// 3.7 s is 3700 ms in a move, and 5670 ms on the axis, which starts with the try.
test.each([3600, 3700, 3800, 5600, 5670, 5800])('a leader that restarts at %i ms is a follower', (toMs) => {
  const { reason, leaders, stepDowns } = play(`crash S1 from 1970ms to ${toMs}ms`);
  expect(leaders).toEqual([
    ['S1 leads term 1', 1659, 1970],
    ['S2 leads term 2', 4014, Infinity],
  ]);
  expect(stepDowns).toEqual([]);
  expect(reason).toMatch(/^S1 came back as a follower, without its crown\. Two votes were enough for S2\./);
});

test.each([3300, 4900, 6500, 8900])('the solution no longer wins if one fault ends at %i ms', (toMs) => {
  expect(play(`crash S1 from 1970ms to ${toMs}ms`, 'cut S2 S3').isWon).toBe(false);
  expect(play('crash S1', `cut S2 S3 from 1970ms to ${toMs}ms`).isWon).toBe(false);
});

test.each([2716, 4208, 5700])(
  'a single cut from %i ms doesn’t win in a gap between two leaders',
  (fromMs) => {
    expect(play(`cut S1 S2 from ${fromMs}ms`).isWon).toBe(false);
  },
);

test.each([7100, 7500, 8000])(
  'one lossy link from %i ms doesn’t win by a few unlucky elections',
  (fromMs) => {
    const { isWon, outcome, reason } = play(`lose S1 S2 from ${fromMs}ms`);
    expect([isWon, outcome.text]).toEqual([false, 'No leader']);
    expect(reason).toMatch(/^But the next election may still have a winner/);
  },
);

test('every winning range of timeouts ends on a split vote', async () => {
  const { puzzle: defend, solution } = await loadCoursePuzzle<DefendPuzzle>('raft', 'tune-the-election');
  const winners = listDefences(defend).filter(({ id }) => isSoundDefence(solution, id));
  expect(winners).toHaveLength(14);
  for (const defence of winners) {
    const variant = getTrialVariant(defend, defence, defend.trials.at(-1) as Trial);
    const votes = runToEnd(defend.scenario, module, variant).trace.flatMap((entry) =>
      entry.type === 'sent' && entry.kind === 'Vote' ? entry.body : [],
    );
    expect(votes).toEqual([
      { term: 1, voteGranted: false },
      { term: 1, voteGranted: false },
      { term: 2, voteGranted: true },
    ]);
  }
});
