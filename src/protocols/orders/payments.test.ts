import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenarioProblems } from '#/course/catalogue/sense';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('payments');
const scenario = schema.parse(await scenarioLoaders['pizza-paid']()) as Scenario;

const crash = (id: string): Variant['script'] => {
  const { command, later = [] } = scenario.actions.find((action) => action.id === id) ?? {};
  if (!command) throw new Error(`There is no button ${id}.`);
  return [{ at: 0, command }, ...later.map((next) => ({ at: next.afterUs, command: next.command }))];
};
const says = (knobs: Variant['knobs'], script: Variant['script'] = []) => {
  const run = finish(scenario, module, { knobs, ...(script ? { script } : {}) });
  return resultAt(scenario, module, { ...run, metrics: null })?.says;
};

it('is well formed', () => expect(scenarioProblems(scenario, module)).toEqual([]));

it('charges again for a lost receipt, unless the key is known', () => {
  expect(says({})).toBe('Nora paid 20 dollars for a 10-dollar pizza.');
  expect(says({ 'no-receipts': 0.5 })).toBe('Nora paid 30 dollars for a 10-dollar pizza.');
  for (const memory of ['after the work', 'before the work', 'with the work'])
    expect(says({ 'saves-key': memory })).toBe('Nora paid 10 dollars for a 10-dollar pizza.');
});

it('charges twice or not at all if it crashes between two writes', () => {
  expect(says({ 'saves-key': 'after the work' }, crash('crash-after'))).toBe(
    'Nora paid 20 dollars for a 10-dollar pizza.',
  );
  expect(says({ 'saves-key': 'before the work' }, crash('crash-before'))).toBe(
    'Nora has a receipt, but she paid nothing.',
  );
  for (const button of ['crash-before', 'crash-after'])
    expect(says({ 'saves-key': 'with the work' }, crash(button))).toBe(
      'Nora paid 10 dollars for a 10-dollar pizza.',
    );
});

it('keeps both promises in every schedule only if it saves the key with the charge', () => {
  const broken = (memory: string) => {
    const bounds = { ...scenario.explore, params: { ...scenario.explore?.params, memory } };
    const found = exploreScenario({ ...scenario, explore: bounds as Scenario['explore'] }, module, {
      properties: Object.keys(module.properties),
    });
    expect(found.complete).toBe(true);
    return Object.keys(found.violations).sort();
  };
  const [receipt, once] = ['a receipt means a charge', 'charged at most once'];
  expect(broken('never')).toEqual([once]);
  expect(broken('after the work')).toEqual([once]);
  expect(broken('before the work')).toEqual([receipt]);
  expect(broken('with the work')).toEqual([]);
});
