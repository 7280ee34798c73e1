import { expect, it } from 'vitest';
import { type Command, nodeId } from '#/engine/sim';
import { getFaultFreeRun } from './exercise-run';
import { getExercise, host } from './exercises.fixture';
import { explainFaults } from './explain-faults';
import { loadProgram } from './program';

const { exercise, starter } = getExercise('neither');
const [shop, bank] = [nodeId('shop'), nodeId('bank')];
const links = [{ from: shop, to: bank }];
const delay: Command = { verb: 'rule', links, rules: { delayUs: 5_000_000 } };
const skew: Command = { verb: 'clock', node: bank, stepUs: 1_000 };

async function explain(commands: readonly Command[], source = starter.source): Promise<string> {
  const steps = commands.map((command) => ({ at: 0, command }));
  return explainFaults(await loadProgram(host, exercise, source), getFaultFreeRun(exercise), steps);
}

it('blames only the faults that matter, and doesn’t excuse one that the task allows', async () => {
  expect(await explain([skew, delay])).toMatchInlineSnapshot(
    `"Cause: the link Shop→Bank was delayed by 5 s."`,
  );
});

it('says when a fault goes beyond the task', async () => {
  expect(await explain([{ verb: 'rule', links, rules: { duplicate: 1 } }])).toMatchInlineSnapshot(
    `"Cause: the link Shop→Bank duplicated messages. The exercise assumes that no message is duplicated."`,
  );
});

it('blames only one of two faults that are each enough', async () => {
  expect(await explain([delay, { verb: 'rule', links, rules: { delayUs: 5_000_001 } }])).toBe(
    await explain([delay]),
  );
});

it('blames no fault for code that fails without one', async () => {
  expect(await explain([skew], '')).toBe('This happens even without a fault.');
});

it('says nothing about a run that ends well', async () => {
  expect(await explain([skew])).toBe('');
});

it('takes no repair for a fault', async () => {
  const repairs: Command[] = [
    { verb: 'clock', node: bank, offsetUs: 0, driftPpm: 0 },
    { verb: 'slow', node: bank, factor: 1 },
    { verb: 'rule', links, rules: { loss: 0 } },
  ];
  expect(await explain(repairs, '')).toBe('');
});
