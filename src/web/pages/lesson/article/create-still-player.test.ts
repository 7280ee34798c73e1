import { expect, it } from 'vitest';
import { now } from '#/course/author';
import { listSolutionStills } from '#/course/puzzles/solution-stills';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { describeStage } from '#/web/stage/model/describe-stage';
import { createStageModel } from '#/web/stage/model/stage-model';
import { createStillPlayer } from './create-still-player';

it.each([
  ['the end of a Live puzzle’s solution', 'pay-in-silence', undefined, ['$10']],
  ['the end of a Break’s shortest win', 'pay-twice', undefined, ['$20']],
  ['the design that wins a Defend', 'get-a-receipt', undefined, ['$10']],
  ['a failure in each world of a dilemma', 'exactly-once', undefined, ['$0', '$20']],
  ['only the trial that is asked for', 'exactly-once', 'Receipt lost', ['$20']],
])('shows %s', async (_, id, trial, amounts) => {
  const loaded = await loadPuzzle({ lesson: 'neither', id });
  if (!loaded?.module) throw new Error(`There is no simulated puzzle called ${id}.`);
  const texts = listSolutionStills(loaded, { trial }).map((still) => {
    const run = createStillPlayer(still, loaded.module);
    return describeStage(run, createStageModel(run, 'narrow'), false);
  });
  expect(texts).toEqual(amounts.map((amount) => expect.stringContaining(`${amount} charged`)));
});

it.each([
  ['a run whose routine messages go on', 'two-phase-commit', 'lock-the-last-seat'],
  ['a Break', 'neither', 'pay-twice'],
  ['a trial that ends in mid-traffic', 'raft-log', 'compare-the-logs'],
  ['a dilemma', 'neither', 'exactly-once'],
])('draws the nodes as the checks see them, for %s', async (_, lesson, id) => {
  const loaded = await loadPuzzle({ lesson, id });
  if (!loaded?.module) throw new Error(`There is no simulated puzzle called ${id}.`);
  const agreements = listSolutionStills(loaded).map((still) => {
    const { nodes } = createStageModel(createStillPlayer(still, loaded.module), 'narrow').view;
    return still.judge.meets(
      nodes.map(({ id: node, status, state, durable }) => now.node(node, { status, state, durable })),
    );
  });
  expect(new Set(agreements)).toEqual(new Set([true]));
});
