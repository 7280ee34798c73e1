import { expect, it } from 'vitest';
import { lessons } from '#/course/results/lesson-results.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { checkStage } from './check-stage.fixture';

it.each(lessons.filter(([, { scene }]) => !scene))(
  'the cards of %s fit at extreme settings and under random faults',
  async (_, scenario) => {
    const module = await loadProtocol(scenario.protocol);
    expect(checkStage(scenario, module, module.meter ? 3 : 15)).toEqual([]);
  },
);
