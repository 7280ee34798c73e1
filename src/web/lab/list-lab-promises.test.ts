import { expect, test } from 'vitest';
import { getSpec } from '#/engine/results/snapshot';
import { listLabPromises } from './list-lab-promises';
import { openLab } from './test-lab.fixture';

async function readPromises(name: string, action?: string): Promise<string[]> {
  const lab = await openLab(name);
  if (action) lab.pick(action);
  const items = listLabPromises(getSpec(lab.scenario, lab.module), lab.player.finalResult());
  return items.map(({ state, text }) => `${state}: ${text}`);
}

test('says what happened first, and ticks only what the run has checked', async () => {
  expect(await readPromises('neither')).toEqual([
    'given up: The card was charged. The browser doesn’t know.',
    'kept: The card is charged at most once',
    ...Array(3).fill(expect.stringMatching(/^skipped: Not checked: /)),
  ]);
});

test('leaves out the sentence of a second failure, which would deny the first', async () => {
  const [first, ...others] = await readPromises('network-is-secure', 'Crash Router');
  expect(first).toContain('Nora gets no pizza');
  expect(others).toContain('given up: Not true that Nora gets a confirmation');
  expect(others.join()).not.toContain('Sam baked the pizza');
});

test('neither ticks nor crosses an anomaly that the model allows', async () => {
  expect((await readPromises('spectrum'))[0]).toBe('skipped: Not promised: the chat is causally consistent');
});

test('crosses failed requests that no property names, without a tick that denies them', async () => {
  const promises = await readPromises('service');
  expect(promises[0]).toMatch(/^given up: Of \d+ calls, \d+ got no answer/);
  expect(promises).toContain('skipped: Not checked: every call is answered');
});

test('does not say that a crashed caller has learned the value', async () => {
  expect(await readPromises('paxos-crash')).toContain('skipped: Not checked: every caller learns the value');
});
