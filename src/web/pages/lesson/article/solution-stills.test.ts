import { expect, it } from 'vitest';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { describeStage } from '#/web/stage/describe-stage';
import { createStageModel } from '#/web/stage/stage-model';
import { listSolutionStills } from './solution-stills';

it.each([
  ['the end of a Live puzzle’s solution', 'pay-in-silence', undefined, ['$10']],
  ['the end of a Break’s shortest win', 'pay-twice', undefined, ['$20']],
  ['the design that wins a Defend', 'get-a-receipt', undefined, ['$10']],
  ['a failure in each world of a dilemma', 'exactly-once', undefined, ['$0', '$20']],
  ['only the trial that is asked for', 'exactly-once', 'Receipt lost', ['$20']],
])('shows %s', async (_, id, trial, amounts) => {
  const loaded = await loadPuzzle({ lesson: 'neither', id });
  if (!loaded?.module) throw new Error(`There is no simulated puzzle called ${id}.`);
  const texts = listSolutionStills(loaded, trial).map(({ run }) =>
    describeStage(run, createStageModel(run, 'narrow'), false),
  );
  expect(texts).toEqual(amounts.map((amount) => expect.stringContaining(`${amount} charged`)));
});
