import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { bothWays, invoke, rule, set } from '#/engine/scenario/builders';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { testSpecCases } from '../spec-cases.fixture';
import { sharding } from '.';
import viralVideo from './scenarios/sharding';

const split = { parts: 3 };
const calm = { hot: 20 };

await testSpecCases(viralVideo, [
  ['names the hot shard', {}, [], 'degraded: Shard B rejected 61 comments. 9 videos moved.'],
  [
    'moves fewer videos on a ring',
    { placement: 'ring' },
    [],
    'degraded: Shard B rejected 66 comments. 3 videos moved.',
  ],
  ['accepts even keys', { hot: 0 }, [], 'ok: 400 comments saved'],
  ['accepts a split key', split, [], 'ok: 400 comments saved'],
  [
    'counts a duplicate once',
    { hot: 0 },
    [[0, rule(bothWays('app', 'shard3'), { duplicate: 0.3 })]],
    'ok: 400 comments saved, and none rejected. 9 videos moved.',
  ],
  ['reports a lost disk', calm, [[4500, 'wipe', 'shard1']], 'violated: wrong:'],
  [
    'loses writes in a move without a fence',
    { hot: 0 },
    [[0, set('fencesOldShard', false)]],
    'violated: wrong:',
  ],
  [
    'doesn’t switch to a shard without the copy',
    calm,
    [[0, 'crash', 'shard3']],
    'degraded: The move is unfinished.',
  ],
  // A move that had stopped would be reported before the comments that the crash interrupted.
  [
    'resumes a move after a restart',
    calm,
    [[2300, 'restart', 'app']],
    'degraded: 50 of 400 comments got no answer.',
  ],
  [
    'reports a move by hand that is never completed',
    calm,
    [[3900, invoke('app', 'copy')]],
    'violated: stuck: The move stopped halfway.',
  ],
]);

const scenario = schema.parse(viralVideo);

it.each([
  [0, 3, 33],
  [60, 1, 100],
  [60, 2, 80],
  [60, 3, 73],
  [60, 4, 70],
])('a key with %i percent of the requests and %i shards gives the busiest %i', (hot, shards, percent) => {
  const run = runToEnd(scenario, sharding, { knobs: { hot }, params: { shards }, workload: [] });
  expect(getResult(scenario, sharding, run).numbers.busiestPercent).toBe(percent);
});
