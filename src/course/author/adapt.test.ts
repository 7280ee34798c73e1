import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenario } from '#/scenario/schema/scenario';
import { adapt } from './index';

const base = scenario.parse(await scenarioLoaders.call?.());

it('updates only the named knob', () => {
  const { knobs, nodes } = adapt(base, { knobs: { timeout: { label: 'Patience' } } });
  const timeout = base.knobs.find(({ id }) => id === 'timeout');
  expect(knobs.filter(({ label }) => label === 'Patience')).toEqual([{ ...timeout, label: 'Patience' }]);
  expect(knobs.map(({ id }) => id)).toEqual(base.knobs.map(({ id }) => id));
  expect(timeout?.label).not.toBe('Patience');
  expect(nodes).toEqual(base.nodes);
});

it('replaces the list when given an array, even an empty one', () => {
  expect(adapt(base, { knobs: [] }).knobs).toEqual([]);
});

it('rejects an unknown id and lists the valid ones', () => {
  expect(() => adapt(base, { knobs: { timout: { default: 1 } } })).toThrow(
    /no timout .* There are: .*timeout/,
  );
});
