/** Checks that the protocols’ scenarios are valid and have the expected results. */

import { expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { runToEnd } from '#/engine/runs/finished-run';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { isQuickRun } from '#/engine/sim/testing/sample.fixture';
import home from '../failure-detector/scenarios/home';
import { loadProtocol } from '../load-protocol';
import bank from '../register/scenarios/bank';
import register from '../register/scenarios/register';
import call from '../rpc/scenarios/call';
import { loadScenario, scenarioNames } from '../scenarios.fixture';

const parse = (data: unknown): Scenario => schema.parse(data);

// Validating a scenario simulates it, and these runs are the longest.
const selectedNames = scenarioNames.filter((name) => !isQuickRun || !name.startsWith('cascading'));

it.each(selectedNames)('%s is valid, and named as its file', async (name) => {
  const scenario = await loadScenario(name);
  expect(scenario.name).toBe(name);
  expect(validateScenario(scenario, await loadProtocol(scenario.protocol))).toEqual([]);
});

it.each(['cut', 'crash', 'slow'])(
  'home: node A observes the same events under the fault %s as under a cut link',
  async (id) => {
    const scenario = parse(home);
    const module = await loadProtocol('failure-detector');
    const observeFromA = (variant: Parameters<typeof runToEnd>[2]) => {
      const { trace, view } = runToEnd(scenario, module, variant);
      const events = trace.flatMap((e) =>
        e.node === 'A' && e.type !== 'command' ? [`${e.at} ${e.type}`] : [],
      );
      return { label: view.nodes[0]?.label, events };
    };
    const observeWithAction = (name: string) => {
      const command = scenario.actions.find((action) => action.id === name)?.command as never;
      return observeFromA({ script: [{ at: 40_000, command }] });
    };
    expect(observeFromA({}).label).toBe('heard “yes”');
    expect(observeWithAction(id).label).toBe('hears nothing');
    expect(observeWithAction(id)).toEqual(observeWithAction('cut'));
  },
);

it('call: is explored completely within its bounds', async () => {
  const result = exploreScenario(parse(call), await loadProtocol('rpc'), { properties: call.checks });
  expect(result.complete).toBe(true);
  expect(result.violations).toEqual({});
});

it.each([
  ['register', register, 'linearizable'],
  ['bank', bank, 'nobody overdraws'],
])('%s: is explored completely and violates the expected property', async (_, data, property) => {
  const scenario = parse(data);
  const result = exploreScenario(scenario, await loadProtocol(scenario.protocol), {
    properties: [property],
    variant: { params: { followerReads: true, policy: scenario.name === 'bank' ? 'available' : 'leader' } },
  });
  expect(result.complete).toBe(true);
  expect(result.states).toBeLessThan(10_000);
  expect(Object.keys(result.violations)).toEqual([property]);
});
