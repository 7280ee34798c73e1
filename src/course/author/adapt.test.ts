import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenario } from '#/scenario/schema/scenario';
import { adapt } from './index';

const base = scenario.parse(await scenarioLoaders.call?.());

it('changes the knob that you name, and nothing else', () => {
  const { knobs, nodes } = adapt(base, { knobs: { timeout: { label: 'Patience' } } });
  const timeout = base.knobs.find(({ id }) => id === 'timeout');
  expect(knobs.filter(({ label }) => label === 'Patience')).toEqual([{ ...timeout, label: 'Patience' }]);
  expect(knobs.map(({ id }) => id)).toEqual(base.knobs.map(({ id }) => id));
  expect(timeout?.label).not.toBe('Patience');
  expect(nodes).toEqual(base.nodes);
});

it('takes a list instead of the old one, even an empty list', () => {
  expect(adapt(base, { knobs: [] }).knobs).toEqual([]);
});

it('refuses a misspelled id, and says which ids there are', () => {
  expect(() => adapt(base, { knobs: { timout: { default: 1 } } })).toThrow(
    /no timout .* There are: .*timeout/,
  );
});
