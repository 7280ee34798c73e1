import { describe, expect, it } from 'vitest';
import { LearnerTrials } from '#/course/results/learner-trials.fixture';
import { lessons } from '#/course/results/lesson-results.fixture';
import { listPuzzleRuns, listPuzzleSystems, loadArticlePuzzles } from '#/course/results/puzzle-runs.fixture';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import retries from '#/protocols/service/scenarios/retries';
import { checkTrial, findUnwatchableMessages } from './check-scene.fixture';

/** Nodes whose messages are too quick to watch on purpose, because the contrast is the lesson. */
const INSTANT_NODES: Readonly<Record<string, string>> = { 'network-is-homogeneous': 'office' };

describe.each(lessons)('the scene of %s', (slug, scenario) => {
  it('fits both layouts in every frame of its own run', async () => {
    expect(scenario.scene).toBeDefined();
    const module = await loadProtocol(scenario.protocol);
    expect(checkTrial(scenario, module, { variant: {}, commands: [] }, module.meter ? 12 : 80)).toEqual([]);
  });

  it('fits both layouts under faults and extreme settings', async () => {
    const module = await loadProtocol(scenario.protocol);
    const generator = new LearnerTrials(scenario, module);
    const trials = [
      ...generator.extremeSettings(),
      ...Array.from({ length: 20 }, (_, i) => generator.randomTrial(i)),
    ];
    const problems = sample(trials, module.meter ? 18 : 3).flatMap((trial) =>
      checkTrial(scenario, module, trial, 4).map((problem) => `${problem} with ${JSON.stringify(trial)}`),
    );
    expect(problems.slice(0, 5)).toEqual([]);
  });

  it('fits in its puzzles: at their start, with their fixes and in a sample of tries', async () => {
    const problems = new Map<string, string>();
    for (const loaded of await loadArticlePuzzles(slug)) {
      const { module } = loaded;
      for (const run of [...listPuzzleSystems([loaded]), ...listPuzzleRuns(loaded, module.meter ? 3 : 12)])
        for (const problem of checkTrial(run.scenario, module, run, module.meter ? 4 : 12))
          problems.set(problem, `${problem} in ${run.name}`);
    }
    expect([...problems.values()]).toEqual([]);
  });

  it('lets the messages of its Live puzzles be watched', async () => {
    const problems = (await loadArticlePuzzles(slug)).flatMap(({ puzzle, module }) =>
      puzzle.kind === 'live' ? findUnwatchableMessages(puzzle.scenario, module, puzzle.variant) : [],
    );
    expect(problems).toEqual([]);
  });

  it('lets every message that matters fly long and far enough to be watched', async () => {
    const problems = findUnwatchableMessages(scenario, await loadProtocol(scenario.protocol));
    expect(problems.filter((text) => !text.split(' ').includes(INSTANT_NODES[scenario.name] ?? ''))).toEqual(
      [],
    );
  });
});

it('draws the fans of the live scores for a plain client too, as the quiz of retries does', async () => {
  const scenario = schema.parse({ ...retries, scene: 'live-scores' });
  const module = await loadProtocol(scenario.protocol);
  expect(checkTrial(scenario, module, { variant: {}, commands: [] }, 12)).toEqual([]);
});
