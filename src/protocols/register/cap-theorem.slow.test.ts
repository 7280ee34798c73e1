/** Model-checks each replication policy for availability and linearizability, with and without a partition. */

import { expect, it } from 'vitest';
import { type ExploreScenarioOptions, exploreScenario } from '#/engine/analysis/explore';
import { type Scenario, scenario as schema, variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import capData, { withdrawal } from './scenarios/cap';
import registerData from './scenarios/register';

const ANSWERED = 'every request is answered';

/** Returns the properties that some schedule violates. */
async function listViolated(scenario: Scenario, options: ExploreScenarioOptions): Promise<readonly string[]> {
  const module = await loadProtocol(scenario.protocol);
  const { complete, terminalStates, violations } = exploreScenario(scenario, module, options);
  expect(complete).toBe(true);
  expect(terminalStates).toBeGreaterThan(0);
  return Object.keys(violations).sort();
}

it.each([
  ['majority', []],
  // A round that is overtaken isn't retried.
  ['paxos', ['available']],
  ['unanimous', ['available']],
  ['available', ['linearizable']],
])('without a partition, two withdrawals under the policy %s violate %j', async (policy, violated) => {
  const workload = ['alice', 'bob'].map((node) => ({ at: 0, node, op: withdrawal }));
  expect(
    await listViolated(schema.parse(capData), {
      properties: ['available', 'linearizable'],
      variant: variant.parse({ params: { policy }, workload }),
    }),
  ).toEqual(violated);
});

it.each([
  [{ policy: 'leader', followerReads: false }, [ANSWERED]],
  [{ policy: 'leader', followerReads: true }, [ANSWERED, 'linearizable']],
  [{ policy: 'majority' }, [ANSWERED]],
  [{ policy: 'majority', writeBack: false }, [ANSWERED]],
  [{ policy: 'available' }, ['linearizable']],
  [{ policy: 'available', merge: 'siblings' }, ['linearizable']],
])('while Alice’s replica is cut off, %j violates %j', async (params, violated) => {
  const workload = [
    { at: 0, node: 'alice', op: { f: 'write', value: 1 } },
    { at: 1, node: 'alice', op: { f: 'read' } },
    { at: 0, node: 'bob', op: { f: 'read' } },
    { at: 1, node: 'bob', op: { f: 'write', value: 2 } },
    { at: 2, node: 'bob', op: { f: 'read' } },
  ];
  const cut = [nodeId('B'), nodeId('C')].flatMap((node) => [
    { from: nodeId('A'), to: node },
    { from: node, to: nodeId('A') },
  ]);
  expect(
    await listViolated(schema.parse(registerData), {
      properties: [ANSWERED, 'linearizable'],
      variant: variant.parse({ params, workload }),
      bounds: { cut },
    }),
  ).toEqual(violated);
});
