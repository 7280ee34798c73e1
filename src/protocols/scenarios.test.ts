/** The scenarios that belong to no lesson: each is well formed, and runs to what it is there to show. */

import { expect, it } from 'vitest';
import cascading from '#/catalogue/cascade/scenarios/cascading';
import home from '#/catalogue/failure-detector/scenarios/home';
import { scenarioLoaders } from '#/catalogue/loaders';
import bank from '#/catalogue/register/scenarios/bank';
import register from '#/catalogue/register/scenarios/register';
import call from '#/catalogue/rpc/scenarios/call';
import service from '#/catalogue/service/scenarios/service';
import { scenarioProblems } from '#/course/catalogue/sense';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';

const read = (data: unknown): Scenario => schema.parse(data);

it('hands each out under its own name', async () => {
  for (const [name, load] of Object.entries(scenarioLoaders)) {
    expect(read(await load()).name).toBe(name);
  }
});

it.each([
  ['home', home],
  ['call', call],
  ['register', register],
  ['bank', bank],
  ['service', service],
  ['cascading', cascading],
])('%s is well formed', async (name, data) => {
  const scenario = read(data);
  expect(scenario.name).toBe(name);
  expect(scenarioProblems(scenario, await loadProtocol(scenario.protocol))).toEqual([]);
});

it.each([
  ['register', register],
  ['bank', bank],
])('%s says how to show every message of every policy', async (_, data) => {
  const scenario = read(data);
  const module = await loadProtocol(scenario.protocol);
  for (const policy of module.choices.policy ?? []) {
    const { trace } = finish(scenario, module, { knobs: { policy } });
    const sent = new Set(trace.flatMap((entry) => (entry.type === 'sent' ? [entry.kind] : [])));
    expect([...sent].filter((kind) => !Object.hasOwn(scenario.kinds, kind))).toEqual([]);
  }
});

it.each(['cut', 'crash', 'slow'])('home: A sees the same silence, whatever broke: %s', async (id) => {
  const scenario = read(home);
  const module = await loadProtocol('ask');
  const seenByA = (variant: Parameters<typeof finish>[2]) => {
    const { trace, view } = finish(scenario, module, variant);
    const events = trace.flatMap((e) =>
      e.node === 'A' && e.type !== 'command' ? [`${e.at} ${e.type}`] : [],
    );
    return { words: view.nodes[0]?.words, events };
  };
  const with_ = (name: string) => {
    const command = scenario.actions.find((action) => action.id === name)?.command as never;
    return seenByA({ script: [{ at: 40_000, command }] });
  };
  expect(seenByA({}).words).toBe('heard “yes”');
  expect(with_(id).words).toBe('hears nothing');
  expect(with_(id)).toEqual(with_('cut'));
});

it('call: its bounds are wide enough to explore it all', async () => {
  const found = exploreScenario(read(call), await loadProtocol('rpc'), { properties: call.checks });
  expect(found.complete).toBe(true);
  expect(found.violations).toEqual({});
});

it.each([
  ['register', register, 'linearizable'],
  ['bank', bank, 'nobody overdraws'],
])('%s: its bounds are wide enough, and what it is there to show is found', async (_, data, property) => {
  const scenario = read(data);
  const found = exploreScenario(scenario, await loadProtocol(scenario.protocol), {
    properties: [property],
    variant: { params: { followerReads: true, policy: scenario.name === 'bank' ? 'available' : 'leader' } },
  });
  expect(found.complete).toBe(true);
  expect(found.states).toBeLessThan(5000);
  expect(Object.keys(found.violations)).toEqual([property]);
});
