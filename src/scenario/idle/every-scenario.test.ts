/** Each slider, switch and list of each scenario changes something, or says what to do first. Load takes long: see the long test. */
import { expect, it } from 'vitest';
import { loadProtocol } from '#/protocols';
import type { Knob } from '../schema/scenario';
import { deadIn, everyScenario } from './every-scenario.fixture';

it('no setting is dead in any scenario without load', async () => {
  const dead: string[] = [];
  for (const scenario of everyScenario) {
    if ((await loadProtocol(scenario.protocol)).meter) continue;
    for (const label of await deadIn(scenario)) dead.push(`${scenario.name}: ${label}`);
  }
  expect(dead).toEqual([]);
});

it('a dead slider is found', async () => {
  const call = everyScenario.find(({ name }) => name === 'call');
  if (!call) throw new Error('There is no scenario called call.');
  const dead: Knob = {
    id: 'dead',
    label: 'Longest pause',
    bind: { param: 'retryCapUs', scale: 1000 },
    kind: { unit: 'ms', min: 0, max: 2000, step: 1 },
    default: 1000,
  };
  const noRetries = call.knobs.filter(({ id }) => id !== 'retries');
  expect(await deadIn({ ...call, knobs: [...noRetries, dead] })).toEqual(['Longest pause']);
});
