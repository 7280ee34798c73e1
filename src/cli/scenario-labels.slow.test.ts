/** Types can't tell whether operations and timers have labels, so this runs every scenario. */

import { expect, it } from 'vitest';
import { loadRawContent } from '#/course/node/load-content';
import { parseContent } from '#/course/parse-content';
import { LearnerTrials } from '#/course/results/learner-trials.fixture';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { assertLabelled } from '#/engine/presentation/labels';
import { buildConfig } from '#/engine/scenario/build-config';
import { Simulation } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';

const RANDOM_TRIALS = 5;
const MAX_EVENTS = 1_000;

const rawContent = await loadRawContent();
const { content } = parseContent(rawContent);

it.each(Object.entries(content.scenarios))('%s has a label for everything in its runs', async (_, full) => {
  const scenario = { ...full, stop: { ...full.stop, events: MAX_EVENTS } };
  const module = await loadProtocol(scenario.protocol);
  expect(validateScenario(scenario, module)).toEqual([]);
  const generator = new LearnerTrials(scenario, module);
  const randomTrials = Array.from({ length: RANDOM_TRIALS }, (_, seed) => generator.randomTrial(seed));
  for (const { variant, commands } of [...generator.extremeSettings(), ...randomTrials]) {
    const config = buildConfig(scenario, module, variant);
    new Simulation({ ...config, script: [...(config.script ?? []), ...commands] }, module.protocol, {
      trace: null,
      sink: (entry) => assertLabelled(entry, module.labels),
    }).run();
  }
});

it.each(content.lessons)('the variants of $slug invoke only labelled operations', async ({ data }) => {
  const { operationNames } = (await loadProtocol(data.scenario.protocol)).labels;
  const invoked = [...JSON.stringify(data).matchAll(/"op":\{"f":"([^"]+)"/g)].map(([, f]) => f as string);
  expect(invoked.filter((f) => !operationNames.includes(f))).toEqual([]);
});
