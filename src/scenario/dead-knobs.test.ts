import { expect, it } from 'vitest';
import { loadProtocol } from '#/protocols';
import { allScenarios, findDeadKnobs } from './dead-knobs.fixture';
import type { Knob } from './schema/scenario';

it('finds no dead knob in any scenario without load', async () => {
  const dead: string[] = [];
  for (const scenario of allScenarios) {
    if ((await loadProtocol(scenario.protocol)).meter) continue;
    for (const label of await findDeadKnobs(scenario)) dead.push(`${scenario.name}: ${label}`);
  }
  expect(dead).toEqual([]);
});

it('detects a dead knob', async () => {
  const call = allScenarios.find(({ name }) => name === 'call');
  if (!call) throw new Error('There is no scenario called call.');
  const dead: Knob = {
    id: 'dead',
    label: 'Longest pause',
    bind: { param: 'retryCapUs', scale: 1000 },
    kind: { unit: 'ms', min: 0, max: 2000, step: 1 },
    default: 1000,
  };
  const noRetries = call.knobs.filter(({ id }) => id !== 'retries');
  expect(await findDeadKnobs({ ...call, knobs: [...noRetries, dead] })).toEqual(['Longest pause']);
});
