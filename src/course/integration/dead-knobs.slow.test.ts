import { expect, it } from 'vitest';
import type { Knob } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { allScenarios, findDeadKnobs } from './dead-knobs.fixture';

it("finds no knob without effect in the scenarios that don't measure load", async () => {
  const deadKnobs: string[] = [];
  for (const scenario of allScenarios) {
    if ((await loadProtocol(scenario.protocol)).meter) continue;
    for (const label of await findDeadKnobs(scenario)) deadKnobs.push(`${scenario.name}: ${label}`);
  }
  expect(deadKnobs).toEqual([]);
});

it('detects a knob without effect', async () => {
  const call = allScenarios.find(({ name }) => name === 'call');
  if (!call) throw new Error('There is no scenario called call.');
  const deadKnob: Knob = {
    id: 'dead',
    label: 'Longest pause',
    bind: { param: 'backoffCapUs', scale: 1000 },
    kind: { unit: 'ms', min: 0, max: 2000, step: 1 },
    default: 1000,
  };
  const noRetries = call.knobs.filter(({ id }) => id !== 'retries');
  expect(await findDeadKnobs({ ...call, knobs: [...noRetries, deadKnob] })).toEqual(['Longest pause']);
});
