import { expect, it } from 'vitest';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { testSpecCases } from '../spec-cases.fixture';
import { crash, runWithFaults } from '../time/run-faults.fixture';
import splitBrain from './scenarios/split-brain';

const majority = { majority: true };

await testSpecCases(splitBrain, [
  [
    'books on both sides of a partition',
    {},
    [],
    'violated: wrong: The last table is booked for Nora and Bob.',
  ],
  ['books once without a partition', { partition: 0 }, [], 'ok: The table is booked once, for Nora.'],
  [
    'books only on the side with a majority',
    majority,
    [],
    'degraded: Nora got no answer. The table is booked once, for Bob.',
  ],
  [
    'books for nobody if no side has a majority',
    majority,
    [[500, 'crash', 'C']],
    'degraded: Nora and Bob got no answer.',
  ],
]);

it.each([
  ['A and B each acted as leader, with a copy that said “free”.', {}, []],
  ['A couldn’t get Nora’s booking stored by a majority.', majority, []],
  ['B wasn’t the leader, and no leader’s answer came through in time.', { takeover: 5 }, []],
  ['Nora can only ask A, which was down.', {}, [crash('A', 1500)]],
] as const)('explains: %s', async (why, knobs, faults) => {
  expect((await runWithFaults(splitBrain, knobs, faults)).why).toBe(why);
});

it('never books twice under random faults if a majority is required', async () => {
  const module = await loadProtocol('lease');
  const variant = { knobs: { ...majority, partition: 0 } };
  const search = fuzzScenario(schema.parse(splitBrain), module, {
    variant,
    schedules: 300,
    properties: ['the table is booked at most once'],
  });
  let next = search.next();
  while (!next.done) next = search.next();
  expect(next.value).toMatchObject({ counterexample: null, schedules: 300 });
});
