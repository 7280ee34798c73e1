import { expect, it } from 'vitest';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { getNodeLinks } from '#/engine/scenario/faults';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { testSpecCases } from '../spec-cases.fixture';
import { apply, crash, restart, runWithFaults } from '../time/run-faults.fixture';
import splitBrain from './scenarios/split-brain';

const majority = { majority: true };
const serverLinksOfA = ['B', 'C'].flatMap((peer) =>
  getNodeLinks(schema.parse(splitBrain), nodeId('A'), nodeId(peer)),
);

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
  ['Servers A and B each acted as leader, with a copy that said “free”.', {}, []],
  ['Server A couldn’t get Nora’s booking stored by a majority.', majority, []],
  ['Server B wasn’t the leader, and no leader’s answer came through in time.', { takeover: 5 }, []],
  ['Nora can only ask A, which was down.', {}, [crash('A', 1500)]],
  ['Neither guest’s server reached a majority in time.', majority, [crash('C', 500), restart('C', 5000)]],
  [
    'A delay alone made two leaders: B took over while A still led.',
    { partition: 0 },
    [apply(500, { verb: 'rule', links: serverLinksOfA, rules: { delayUs: 1_000_000 } })],
  ],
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
